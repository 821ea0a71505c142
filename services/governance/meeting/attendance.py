"""The attendance of a conference, and its quorum. Pure."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.governance.commands.conference import CorrectAttendance, TakeAttendance
from services.governance.errors import QuorumMissed
from services.governance.meeting.errors import InvalidAttendance
from services.governance.meeting.meeting import Meeting

MAX_MEMBERS = 1_000


class Attendance(msgspec.Struct, frozen=True, kw_only=True):
    """The number of members present at a meeting, and the departments and committees represented."""

    meeting_id: UUID
    members: int
    present: int
    departments: tuple[str, ...]
    recorded_at: datetime
    recorded_by: str
    communities: tuple[str, ...] = ()


def record_attendance(
    meeting: Meeting, command: TakeAttendance | CorrectAttendance, *, by: str, now: datetime
) -> Attendance:
    """登记到会: record a meeting's attendance. Raises: InvalidAttendance."""
    if not 1 <= command.members <= MAX_MEMBERS:
        raise InvalidAttendance(f"from 1 to {MAX_MEMBERS} members", field="members")
    if not 0 <= command.present <= command.members:
        raise InvalidAttendance("more people present than there are members", field="present")
    if len(set(command.departments)) < len(command.departments):
        raise InvalidAttendance("each once", field="departments")
    return Attendance(
        meeting_id=meeting.id,
        members=command.members,
        present=command.present,
        departments=command.departments,
        communities=tuple(dict.fromkeys(command.communities)),
        recorded_at=now,
        recorded_by=by,
    )


def has_quorum(attendance: Attendance) -> bool:
    """Return whether more than half of the members are present (this product's own rule)."""
    return 2 * attendance.present > attendance.members


def check_quorum(attendance: Attendance | None) -> None:
    """Check the quorum, if attendance was recorded. Raises: QuorumMissed."""
    if attendance is not None and not has_quorum(attendance):
        raise QuorumMissed(present=attendance.present, members=attendance.members)
