import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import pytest

from gateway.caches.shared import SharedResults


class Clock:
    def __init__(self) -> None:
        self.now = 0.0

    def __call__(self) -> float:
        return self.now


def counting(made: list[int]) -> Callable[[], int]:
    def make() -> int:
        made.append(len(made) + 1)
        return made[-1]

    return make


def test_whoever_asks_within_its_age_shares_an_answer() -> None:
    clock, made = Clock(), list[int]()
    shared = SharedResults[int](age_s=0.25, monotonic=clock)
    assert [shared.get("key", counting(made)) for _ in range(3)] == [1, 1, 1]
    clock.now = 0.25
    assert shared.get("key", counting(made)) == 2


def test_five_hundred_who_ask_at_once_cost_one_answer() -> None:
    clock, made, begun = Clock(), list[int](), threading.Event()
    shared = SharedResults[int](age_s=0.25, monotonic=clock)

    def slowly() -> int:
        begun.wait(5)
        return counting(made)()

    with ThreadPoolExecutor(50) as people:
        answers = [people.submit(shared.get, "key", slowly) for _ in range(500)]
        begun.set()
        assert {each.result(10) for each in answers} == {1}
    assert made == [1]


def test_a_failure_is_for_everybody_who_waited_and_is_not_kept() -> None:
    clock = Clock()
    shared = SharedResults[int](age_s=0.25, monotonic=clock)
    tries: list[int] = []

    def fail() -> int:
        tries.append(1)
        raise TimeoutError

    for _ in range(2):
        with pytest.raises(TimeoutError):
            shared.get("key", fail)
    assert tries == [1]
    clock.now = 1.0
    assert shared.get("key", lambda: 7) == 7
