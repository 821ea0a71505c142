"""What the record of access knows, and where it has gaps."""

from datetime import UTC, datetime, timedelta

import pytest

from chassis.crypto.access_record import AccessRecord


def at(hour: int) -> datetime:
    return datetime(2027, 3, 2, tzinfo=UTC) + timedelta(hours=hour)


def see(record: AccessRecord, grants: str, hour: int, *, epoch: int = 1) -> AccessRecord:
    return record.observe(dict.fromkeys(grants), {}, epoch=epoch, at=at(hour))


FIRST = see(AccessRecord(), "abc", 2)
LATER = see(FIRST, "bcd", 6)


def test_a_grant_has_ended_until_it_is_given_again() -> None:
    assert (LATER.ended, see(LATER, "abcd", 7).ended) == ({"a"}, set())


def test_what_a_restore_has_lost_can_come_back_with_a_younger_backup() -> None:
    assert see(LATER, "bc", 8, epoch=2).ended == {"a"}


def test_the_later_of_a_key_file_and_the_cells_own_record_counts() -> None:
    assert FIRST.merge(LATER) == LATER.merge(FIRST) == AccessRecord().merge(LATER) == LATER


def test_a_copy_that_is_replaced_does_not_outvote_the_live_cell() -> None:
    merged = LATER.merge(see(FIRST, "abc", 9, epoch=2))
    assert (merged.ended, merged.until) == ({"a"}, at(6))


@pytest.mark.parametrize(
    ("record", "backup", "gaps"),
    [
        (LATER, at(4), [(at(6), at(10))]),
        (LATER, at(7), [(at(7), at(10))]),
        (LATER, at(1), [(at(1), at(2)), (at(6), at(10))]),
        (LATER, None, [(None, at(2)), (at(6), at(10))]),
        (AccessRecord(), at(4), [(at(4), at(10))]),
    ],
    ids=["later keys", "keys of the backup", "upgraded since", "foreign tools", "earlier release"],
)
def test_the_missing_periods(record: AccessRecord, backup: datetime | None, gaps: list[object]) -> None:
    assert record.list_gaps(backup, at(10)) == gaps
