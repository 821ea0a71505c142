"""Read-only queries about the agenda of the joint conference."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any, TypeVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data import direct
from contracts.governance.views.conference import (
    Agenda,
    AgendaItem,
    CertifiedView,
    MeetingResult,
    MeetingView,
)
from services.governance.decided_work import reads as work_reads
from services.governance.meeting.attendance import Attendance, has_quorum
from services.governance.meeting.lifecycle import State
from services.governance.meeting.meeting import Meeting
from services.governance.meeting.repository import Attendances, Meetings

V = TypeVar("V")
_ITEM = """
SELECT i.id AS item_id, i.case_id, i.number, i.category, i.community, i.escalated_at, i.meeting_id,
       r.outcome, i.resolution_id, r.lead, r.due_on, r.text
FROM agenda_item i LEFT JOIN resolution r ON r.id = i.resolution_id
"""
_TEXTS = sa.text("SELECT id, text FROM resolution WHERE id = ANY(:ids)")
_WAITING = f"{_ITEM} WHERE i.state = 'waiting' ORDER BY i.escalated_at, i.id LIMIT %(limit)s"
_NEWEST = "ORDER BY held_on DESC, convened_at DESC LIMIT %(limit)s"
_MEETINGS = f"WHERE %(of)s::text[] IS NULL OR communities ?| %(of)s::text[] {_NEWEST}"
_CLOSED = f"WHERE closed_at IS NOT NULL {_NEWEST}"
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
    found = Meetings.read(connection, _MEETINGS, {"of": None, "limit": meetings})
    return Agenda(waiting=tuple(waiting), meetings=_views(connection, found))


def agenda_of(connection: Connection, communities: Sequence[str], *, items: int, meetings: int) -> Agenda:
    """Return the agenda as a committee sees it: without other communities' items and replies."""
    waiting = direct.values(connection, AgendaItem, _WAITING, {"limit": items})
    found = Meetings.read(connection, _MEETINGS, {"of": list(communities), "limit": meetings})
    return Agenda(
        waiting=tuple(each for each in waiting if each.community in communities),
        meetings=tuple(
            replace(
                view,
                items=tuple(each for each in view.items if each.community in communities),
                notes=tuple(each for each in view.notes if each.community in (None, *communities)),
            )
            for view in _views(connection, found)
        ),
    )


def results(connection: Connection, *, meetings: int) -> tuple[MeetingResult, ...]:
    """Return what is public of the latest meetings that were held and closed."""
    views = _views(connection, Meetings.read(connection, _CLOSED, {"limit": meetings}))
    work = work_reads.for_decisions(connection, [each.meeting_id for each in views])
    alike = ("meeting_id", "held_on", "title", "members", "present", "departments", "communities", "deferred")
    return tuple(
        MeetingResult(
            adopted=sum(item.outcome == State.ADOPTED for item in view.items),
            declined=sum(item.outcome == State.DECLINED for item in view.items),
            work=tuple(each for each in work if each.origin_id == view.meeting_id),
            **{name: getattr(view, name) for name in alike},
        )
        for view in views
        if view.members or view.items or view.certified
    )


def _views(connection: Connection, found: Sequence[Meeting]) -> tuple[MeetingView, ...]:
    ids = [row.id for row in found]
    by_meeting = _views_by_meeting(connection, _ITEMS, AgendaItem, ids)
    certified = _views_by_meeting(connection, _CERTIFIED, CertifiedView, ids)
    attended = Attendances.find(connection, ids)
    return tuple(
        MeetingView(
            meeting_id=row.id,
            held_on=row.held_on,
            title=row.title,
            items=tuple(by_meeting[row.id]),
            certified=tuple(certified[row.id]),
            invited=row.communities,
            venue=row.venue,
            notes=row.notes,
            closed_at=row.closed_at,
            deferred=row.deferred,
            **_attendance_fields(attended.get(row.id)),
        )
        for row in found
    )


def _attendance_fields(attendance: Attendance | None) -> dict[str, Any]:
    if attendance is None:
        return {}
    return {
        "members": attendance.members,
        "present": attendance.present,
        "quorum": has_quorum(attendance),
        "departments": attendance.departments,
        "communities": attendance.communities,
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
