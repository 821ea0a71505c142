"""Read-only queries about the agenda of the joint conference."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.sql import equals_any, fetch_values, inline
from chassis.local_time import to_local_day
from contracts.governance.views.conference import (
    Agenda,
    AgendaItem,
    AgendaTask,
    Assignment,
    CertifiedView,
    MeetingResult,
    MeetingView,
    TaskResult,
)
from contracts.governance.views.tasks import TaskDispute, TaskOutcome
from services.governance.decided_work import reads as work_reads
from services.governance.meeting.attendance import Attendance, has_quorum
from services.governance.meeting.lifecycle import State
from services.governance.meeting.meeting import Meeting
from services.governance.meeting.models import agenda_item, meeting, resolution
from services.governance.meeting.repository import Attendances, Meetings
from services.governance.task.disputes import list_referred
from services.governance.task.repository import list_for_meetings
from services.governance.task.task import Task

_ITEMS = (
    sa.select(
        agenda_item.c.id.label("item_id"),
        *agenda_item.c["case_id", "number", "category", "community", "escalated_at"],
        *agenda_item.c["meeting_id", "resolution_id", "is_complaint"],
        *resolution.c["outcome", "lead", "due_on", "text"],
    )
    .outerjoin(resolution, resolution.c.id == agenda_item.c.resolution_id)
    .order_by(agenda_item.c.escalated_at, agenda_item.c.id)
)
# Inline, so that the partial index `agenda_item_waiting` is used.
_WAITING = _ITEMS.where(agenda_item.c.state == inline("waiting"))
_ITEMS_OF_MEETINGS = _ITEMS.where(equals_any(agenda_item.c.meeting_id, "meetings"))
_MEETINGS = Meetings.select().order_by(meeting.c.held_on.desc(), meeting.c.convened_at.desc())
_TEXTS = sa.text("SELECT id, text FROM resolution WHERE id = ANY(:ids)")
_CERTIFIED = sa.text(
    "SELECT meeting_id, id AS resolution_id, case_id, grid, category, text, recorded_at, due_on, lead "
    "FROM certification WHERE meeting_id = ANY(:meetings) ORDER BY recorded_at, id"
)
_OPEN = sa.text(
    "SELECT state, count(*) AS number FROM agenda_item WHERE state IN ('waiting', 'on_agenda') GROUP BY state"
)


def read_agenda(connection: Connection, *, items: int, meetings: int) -> Agenda:
    """Return the waiting items, oldest first, and the meetings, newest first.

    `items` and `meetings` are the maximum numbers to return.
    """
    waiting = fetch_values(connection, AgendaItem, _WAITING.limit(items))
    found = Meetings.fetch(connection, _MEETINGS.limit(meetings))
    return Agenda(waiting=tuple(waiting), meetings=_build_views(connection, found))


def read_agenda_for_communities(
    connection: Connection, communities: Sequence[str], *, items: int, meetings: int
) -> Agenda:
    """Return the agenda as a committee sees it: without other communities' items and replies."""
    waiting = fetch_values(connection, AgendaItem, _WAITING.limit(items))
    is_invited = meeting.c.communities.has_any(sa.literal(list(communities), sa.ARRAY(sa.Text)))
    found = Meetings.fetch(connection, _MEETINGS.where(is_invited).limit(meetings))
    return Agenda(
        waiting=tuple(each for each in waiting if each.community in communities),
        meetings=tuple(
            replace(
                view,
                items=tuple(each for each in view.items if each.community in communities),
                tasks=tuple(each for each in view.tasks if each.community in communities),
                notes=tuple(each for each in view.notes if each.community in (None, *communities)),
            )
            for view in _build_views(connection, found)
        ),
    )


def list_results(connection: Connection, *, meetings: int) -> tuple[MeetingResult, ...]:
    """Return the public results of the latest meetings that were held and closed."""
    # A stored meeting may have been closed before its day.
    is_past = meeting.c.held_on <= to_local_day(cell_now(connection))
    closed = _MEETINGS.where(meeting.c.closed_at.is_not(None), is_past).limit(meetings)
    views = _build_views(connection, Meetings.fetch(connection, closed))
    work = work_reads.list_for_decisions(connection, [each.meeting_id for each in views])
    copied_fields = (
        "meeting_id",
        "held_on",
        "title",
        "members",
        "present",
        "departments",
        "communities",
        "deferred",
    )
    return tuple(
        MeetingResult(
            adopted=tuple(
                Assignment(owner=item.lead, due_on=item.due_on)
                for item in view.items
                if item.lead and item.due_on
            ),
            leads={each.case_id: each.lead for each in view.certified if each.lead},
            tasks=tuple(
                TaskResult(
                    owner=each.assignment.owner,
                    due_on=each.assignment.due_on,
                    text=each.text,
                    ruling=each.dispute.rulings[-1].ruling,
                )
                for each in view.tasks
                if each.assignment
            ),
            declined=sum(item.outcome == State.DECLINED for item in view.items),
            work=tuple(each for each in work if each.origin_id == view.meeting_id),
            **{name: getattr(view, name) for name in copied_fields},
        )
        for view in views
        if view.members or view.items or view.certified
    )


def _build_views(connection: Connection, found: Sequence[Meeting]) -> tuple[MeetingView, ...]:
    ids = [row.id for row in found]
    by_meeting = _read_views_by_meeting(connection, _ITEMS_OF_MEETINGS, AgendaItem, ids)
    certified = _read_views_by_meeting(connection, _CERTIFIED, CertifiedView, ids)
    attended = Attendances.find(connection, ids)
    tasks = list_for_meetings(connection, ids)
    return tuple(
        MeetingView(
            meeting_id=row.id,
            held_on=row.held_on,
            title=row.title,
            items=tuple(by_meeting[row.id]),
            certified=tuple(certified[row.id]),
            tasks=tuple(
                _build_task_view(task, each) for task in tasks for each in list_referred(task, row.id)
            ),
            invited=row.communities,
            venue=row.venue,
            notes=row.notes,
            closed_at=row.closed_at,
            deferred=row.deferred,
            **_get_attendance_fields(attended.get(row.id)),
        )
        for row in found
    )


def _build_task_view(task: Task, dispute: TaskDispute) -> AgendaTask:
    """Return a disputed task as an item on an agenda.

    If the latest ruling has a due date, the item names who must act: the community if the task was confirmed,
    and otherwise the department, which has to withdraw or fund it.
    """
    assignment = None
    if dispute.rulings and (resolved := dispute.rulings[-1]).due_on:
        owner = task.community if resolved.ruling is TaskOutcome.CONFIRMED else task.department
        assignment = Assignment(owner=owner, due_on=resolved.due_on)
    return AgendaTask(
        task_id=task.id,
        department=task.department,
        community=task.community,
        text=task.text,
        dispute=dispute,
        assignment=assignment,
    )


def _get_attendance_fields(attendance: Attendance | None) -> dict[str, Any]:
    if attendance is None:
        return {}
    return {
        "members": attendance.members,
        "present": attendance.present,
        "quorum": has_quorum(attendance),
        "departments": attendance.departments,
        "communities": attendance.communities,
    }


def read_resolution_texts(connection: Connection, resolution_ids: Sequence[UUID]) -> dict[UUID, str]:
    """Return the texts of resolutions by their ids."""
    return {row.id: row.text for row in connection.execute(_TEXTS, {"ids": list(resolution_ids)})}


def count_open(connection: Connection) -> dict[str, int]:
    """Return the number of items in each open state."""
    return {row.state: row.number for row in connection.execute(_OPEN)}


def _read_views_by_meeting[V](
    connection: Connection, query: sa.Executable, view: type[V], meetings: list[UUID]
) -> dict[UUID, list[V]]:
    """Run a query for these meetings, and return its rows as views, grouped by meeting id."""
    found: dict[UUID, list[V]] = defaultdict(list)
    for row in connection.execute(query, {"meetings": meetings}).mappings():
        found[row["meeting_id"]].append(msgspec.convert(row, view))
    return found
