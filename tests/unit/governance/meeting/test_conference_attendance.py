from typing import Any

import pytest

from services.governance.errors import QuorumMissed
from services.governance.meeting.attendance import Attendance, check_quorum, has_quorum, record_attendance
from services.governance.meeting.errors import InvalidAttendance
from tests.unit.governance.builders import NOW, a_meeting, taking_attendance


def taken(**changes: Any) -> Attendance:
    return record_attendance(a_meeting(), taking_attendance(**changes), by="dispatcher", now=NOW)


@pytest.mark.parametrize(
    ("members", "present", "enough"),
    [(15, 8, True), (15, 7, False), (16, 8, False), (1, 1, True), (1, 0, False)],
)
def test_more_than_half_of_the_members_are_a_quorum(members: int, present: int, *, enough: bool) -> None:
    attendance = taken(members=members, present=present)
    assert has_quorum(attendance) == enough
    if enough:
        check_quorum(attendance)
    else:
        with pytest.raises(QuorumMissed):
            check_quorum(attendance)


def test_a_meeting_whose_attendance_nobody_recorded_decides_as_it_did() -> None:
    check_quorum(None)


@pytest.mark.parametrize(
    "change",
    [
        {"members": 0, "present": 0},
        {"members": 1_001},
        {"present": 16},
        {"present": -1},
        {"departments": ("CGJ", "CGJ")},
    ],
)
def test_an_attendance_that_cannot_be_is_not_taken(change: dict[str, Any]) -> None:
    with pytest.raises(InvalidAttendance):
        taken(**change)
