from types import SimpleNamespace

import pytest

from chassis import yielding
from chassis.yielding import YieldingList


@pytest.mark.parametrize(("step_s", "expected"), [(0.002, 100), (0.0003, 25), (0.0, 1)])
def test_a_long_loop_lets_others_go_on_every_millisecond(monkeypatch, step_s, expected):
    pauses, seen = [], []
    clock = SimpleNamespace(sleep=pauses.append, monotonic=lambda: len(seen) * step_s)
    monkeypatch.setattr(yielding, "time", clock)
    for each in YieldingList(range(100)):
        seen.append(each)  # noqa: PERF402 - each step moves the clock
    assert (seen, pauses) == ([*range(100)], [0] * expected)
