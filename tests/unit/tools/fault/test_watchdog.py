"""The watchdog counts slow answers, except those of processes that are suspended on purpose."""

import math
import time
from types import SimpleNamespace
from typing import Any, cast

import pytest

from tools.fault import watchdog
from tools.fault.target import Target
from tools.fault.watchdog import Watchdog

ANSWER_S = 0.05


@pytest.fixture
def frozen_until(monkeypatch: pytest.MonkeyPatch) -> dict[str, float]:
    monkeypatch.setattr(watchdog, "EVERY_S", 0.01)
    return {}


def longest_of(frozen_until: dict[str, float], during: Any) -> float:
    """Return the longest wait that is recorded for one process that answers after `ANSWER_S`."""
    target: Any = SimpleNamespace(cell=None, frozen_until=frozen_until)
    dog = Watchdog(cast("Target", target), "token")
    requests = []

    def request(_name: str) -> None:
        requests.append(1)
        during()
        time.sleep(ANSWER_S)
        dog._stopped.set()

    dog._probe = request  # type: ignore[method-assign]
    dog._watch("notify")
    assert requests
    return dog.longest.seconds


def test_a_slow_answer_is_recorded(frozen_until: dict[str, float]) -> None:
    assert longest_of(frozen_until, lambda: None) >= ANSWER_S


def test_a_process_suspended_before_the_request_does_not_count(frozen_until: dict[str, float]) -> None:
    frozen_until["notify"] = math.inf
    assert longest_of(frozen_until, lambda: None) == 0.0


def test_a_process_resumed_before_its_answer_does_not_count(frozen_until: dict[str, float]) -> None:
    def resume() -> None:
        frozen_until["notify"] = time.monotonic()

    frozen_until["notify"] = math.inf
    assert longest_of(frozen_until, resume) == 0.0


def test_another_suspended_process_is_no_excuse(frozen_until: dict[str, float]) -> None:
    frozen_until["intake"] = math.inf
    assert longest_of(frozen_until, lambda: None) >= ANSWER_S


def test_an_earlier_suspension_is_no_excuse(frozen_until: dict[str, float]) -> None:
    frozen_until["notify"] = time.monotonic() - 1.0
    assert longest_of(frozen_until, lambda: None) >= ANSWER_S
