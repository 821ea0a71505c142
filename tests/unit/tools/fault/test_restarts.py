"""Repeated messages are counted across restarts, although each process counts from zero."""

from types import SimpleNamespace
from typing import Any, cast

from ops.cell import SERVICES
from tools.fault.restarts import Restarts
from tools.fault.target import Target
from tools.fault.traffic import Traffic


class FakeCounters:
    """The counters of a cell; those of a process begin at zero when it starts."""

    def __init__(self) -> None:
        self.by_service = dict.fromkeys(SERVICES, 0)
        self.delivered = 7
        self.started: list[str] = []

    def duplicates(self, service: str) -> int:
        return self.by_service[service]

    def redelivered(self) -> int:
        return self.delivered

    def stop(self, _names: list[str]) -> None:
        """Stop at once."""

    def launch(self, names: list[str]) -> None:
        self.started += names
        self.by_service.update(dict.fromkeys(set(names) & self.by_service.keys(), 0))


def make_restarts() -> tuple[Restarts, FakeCounters]:
    counters = FakeCounters()
    counters.by_service["notify"] = 40
    target: Any = SimpleNamespace(supervisor=counters)
    return Restarts(cast("Target", target), cast("Traffic", counters)), counters


def test_repeats_before_the_first_restart_do_not_count() -> None:
    restarts, _ = make_restarts()
    restarts.stop_and_start("notify")
    assert restarts.count_executed_twice() == 0


def test_repeats_before_and_after_a_restart_are_added_up() -> None:
    restarts, counters = make_restarts()
    counters.by_service["notify"] += 2
    restarts.stop_and_start("notify")
    counters.by_service["notify"] += 3
    counters.by_service["intake"] += 4
    restarts.stop_and_start("notify")
    restarts.stop_and_start("relay")
    assert restarts.count_executed_twice() == 2 + 3 + 4
    assert (restarts.count, counters.started) == (3, ["notify", "notify", "relay"])


def test_a_crash_does_not_reduce_the_count() -> None:
    restarts, counters = make_restarts()
    counters.by_service["notify"] = 0
    assert restarts.count_executed_twice() == 0
    counters.by_service["notify"] = 5
    assert restarts.count_executed_twice() == 5


def test_redeliveries_are_counted_by_restarted_process() -> None:
    restarts, counters = make_restarts()
    for name, more in (("intake", 0), ("notify", 5), ("intake", 2), ("notify", 1)):
        restarts.stop_and_start(name)
        counters.delivered += more
        restarts.count_redeliveries(name)
    assert dict(restarts.delivered_again) == {"intake": 2, "notify": 6}
