"""One question for all cockpits that are open."""

import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

import msgspec
import pytest

from chassis.principal import Principal
from chassis.rpc_client import NoAnswer
from contracts.intake.queries import GetOverview
from gateway.live import overviews as module
from gateway.live.overviews import Overviews

INSPECTOR = Principal(subject="i", roles=frozenset({"inspector"}))


class Cockpits:
    """Those who watch, and a service that answers with how often it was asked."""

    def __init__(self) -> None:
        self.somebody: Principal | None = INSPECTOR
        self.shown: list[bytes] = []
        self.asked: list[Principal | None] = []
        self.fault: Exception | None = None

    def watcher(self) -> Principal | None:
        return self.somebody

    def show(self, overview: bytes) -> None:
        self.shown.append(overview)

    def query(self, query: GetOverview, *, context: Any) -> int:
        assert query == GetOverview()
        self.asked.append(context.principal)
        if self.fault is not None:
            raise self.fault
        return len(self.asked)


@pytest.fixture
def cockpits() -> Cockpits:
    return Cockpits()


@pytest.fixture
def change(cockpits: Cockpits, monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[[], None]]:
    monkeypatch.setattr(module, "_EVERY_S", 0.2)
    monkeypatch.setattr(module, "_AFTER_A_FAILURE_S", 0.01)
    changed = threading.Event()
    overviews = Overviews(cockpits, cockpits, changed)  # type: ignore[arg-type]
    overviews.start()
    yield changed.set
    overviews.stop()
    overviews.join(5)
    assert not overviews.is_alive()


def until(check: Callable[[], bool]) -> None:
    end = time.monotonic() + 10
    while not check():
        assert time.monotonic() < end
        time.sleep(0.005)


def test_many_changes_at_once_are_one_question_in_the_name_of_a_watcher(
    cockpits: Cockpits, change: Callable[[], None]
) -> None:
    began = time.monotonic()
    while time.monotonic() - began < 0.5:
        change()
        time.sleep(0.001)
    until(lambda: len(cockpits.shown) >= 2)
    assert len(cockpits.asked) <= 5
    assert all(each == INSPECTOR for each in cockpits.asked)
    assert cockpits.shown[0] == b"event: overview\ndata: 1\n\n"


def test_nobody_is_asked_while_nobody_watches(cockpits: Cockpits, change: Callable[[], None]) -> None:
    cockpits.somebody = None
    change()
    time.sleep(0.3)
    assert cockpits.asked == []


@pytest.mark.parametrize("fault", [NoAnswer(), msgspec.ValidationError("another release")])
def test_after_a_failure_it_asks_again_without_a_new_change(
    cockpits: Cockpits, change: Callable[[], None], fault: Exception
) -> None:
    cockpits.fault = fault
    change()
    until(lambda: len(cockpits.asked) >= 2)
    cockpits.fault = None
    until(lambda: bool(cockpits.shown))


def test_a_change_is_asked_for_twice_since_the_first_answer_may_lack_it(
    cockpits: Cockpits, change: Callable[[], None]
) -> None:
    change()
    until(lambda: len(cockpits.shown) == 2)
    time.sleep(0.5)
    assert len(cockpits.shown) == 2
