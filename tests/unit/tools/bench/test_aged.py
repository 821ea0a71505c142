"""The benchmark of an old cell: which ids a copy changes, and what counts as a miss."""

from tools.bench.aged.__main__ import Reading, list_misses
from tools.bench.aged.copies import blank_ids
from tools.bench.aged.reports import ReportCost
from tools.bench.aged.timing import Timing, time_work

CASE, CLERK = "dbaa9550-04ed-5c69-8eff-825593adc75a", "c704cd84-1fff-5f1c-9174-2d25a49eb31e"
BACKUP = Timing("the first backup", 100.0)


def a_reading(*, relative: float = 4.0, erasure_s: float = 1.0, error: str = "") -> Reading:
    cost = ReportCost(cpu_ms=100, postgres_ms=30, relative=relative)
    return Reading(cost, [Timing("intake: escalate", 0.1, error)], [], [Timing("a file", erasure_s)], 1.0)


def test_a_copy_has_its_own_ids_and_files_but_the_same_staff_and_hashes() -> None:
    digest, file = "f" * 64, "e7" * 16
    text = f"{CASE} {CLERK} {digest} original/{file}"
    assert blank_ids(text, {CLERK}) == f"@@@@@@@@{CASE[8:]} {CLERK} {digest} original/@@@@@@@@{file[8:]}"


def test_each_goal_is_judged_and_a_failure_at_either_size_is_a_miss() -> None:
    assert list_misses(a_reading(), a_reading(relative=4.7, erasure_s=59), BACKUP) == []
    failed = time_work("", lambda: 1 / 0).error
    assert list_misses(a_reading(error=failed), a_reading(relative=5, erasure_s=61), BACKUP) == [
        "Failed: intake: escalate: ZeroDivisionError: division by zero",
        "Too slow: erasing a file.",
        "Too costly: a report takes 1.25 times the CPU.",
    ]
