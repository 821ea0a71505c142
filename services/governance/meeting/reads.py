"""Read-only queries about the agenda of the joint conference."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any, TypeVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from contracts.governance.views.conference import Agenda, AgendaItem, CertifiedView, MeetingView
from services.governance.meeting.attendance import Attendance, has_quorum
from services.governance.meeting.repository import Attendances

V = TypeVar("V")
_ITEM = """
SELECT i.id AS item_id, i.case_id, i.number, i.category, i.community, i.escalated_at, i.meeting_id,
       r.outcome, i.resolution_id, r.lead, r.due_on, r.text
FROM agenda_item i LEFT JOIN resolution r ON r.id = i.resolution_id
"""
_TEXTS = sa.text("SELECT id, text FROM resolution WHERE id = ANY(:ids)")
_WAITING = f"{_ITEM} WHERE i.state = 'waiting' ORDER BY i.escalated_at, i.id LIMIT %(limit)s"
_MEETINGS = sa.text(
    "SELECT id, held_on, title FROM meeting ORDER BY held_on DESC, convened_at DESC LIMIT :limit"
)
_ITEMS = f"{_ITEM} WHERE i.meeting_id = ANY(%(meetings)s) ORDER BY i.escalated_at, i.id"
_CERTIFIED = (
    "SELECT meeting_id, id AS resolution_id, case_id, grid, category, text, recorded_at, due_on "
    "FROM certification WHERE meeting_id = ANY(%(meetings)s) ORDER BY recorded_at, id"
)
_OPEN = sa.text(
    "SELECT state, count(*) AS number FROM agenda_item WHERE state IN ('waiting', 'on_agenda') GROUP BY state"
)


def agenda(connection: Connection, *, items: int, meetings: int) -> Agenda:
    """Return the waiting items, oldest first, and the meetings, newest first.

    `items` and `meetings` are the maximum numbers to return.
    """
    waiting = direct.values(connection, AgendaItem, _WAITING, {"limit": items})
    found = connection.execute(_MEETINGS, {"limit": meetings}).all()
    ids = [row.id for row in found]
    by_meeting = _views_by_meeting(connection, _ITEMS, AgendaItem, ids)
    certified = _views_by_meeting(connection, _CERTIFIED, CertifiedView, ids)
    attended = Attendances.find(connection, ids)
    return Agenda(
        waiting=tuple(waiting),
        meetings=tuple(
            MeetingView(
                meeting_id=row.id,
                held_on=row.held_on,
                title=row.title,
                items=tuple(by_meeting[row.id]),
                certified=tuple(certified[row.id]),
                **_attendance_fields(attended.get(row.id)),
            )
            for row in found
        ),
    )


def _attendance_fields(attendance: Attendance | None) -> dict[str, Any]:
    if attendance is None:
        return {}
    return {
        "members": attendance.members,
        "present": attendance.present,
        "quorum": has_quorum(attendance),
        "departments": attendance.departments,
    }


def texts_of(connection: Connection, resolution_ids: Sequence[UUID]) -> dict[UUID, str]:
    """Return the words of resolutions by their ids."""
    return {row.id: row.text for row in connection.execute(_TEXTS, {"ids": list(resolution_ids)})}


def count_open(connection: Connection) -> dict[str, int]:
    """Return the number of items in each open state."""
    return {row.state: row.number for row in connection.execute(_OPEN)}


def _views_by_meeting(
    connection: Connection, sql: str, view: type[V], meetings: list[UUID]
) -> dict[UUID, list[V]]:
    """Run a query for these meetings, and return its rows as views, grouped by meeting id."""
    found: dict[UUID, list[V]] = defaultdict(list)
    for row in direct.records(connection, sql, {"meetings": meetings}):
        found[row["meeting_id"]].append(msgspec.convert(row, view))
    return found
