import pytest

from chassis import yielding
from chassis.yielding import YieldingList


def test_a_long_loop_lets_others_go_on_every_few_steps(monkeypatch: pytest.MonkeyPatch) -> None:
    pauses: list[float] = []
    monkeypatch.setattr(yielding.time, "sleep", pauses.append)
    everything = YieldingList(range(1_000))
    assert list(everything) == [each for each in everything] == [*range(1_000)]  # noqa: C416 - the loop is meant
    assert pauses == [0] * 80
