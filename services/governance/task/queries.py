"""Queries on tasks and the entry list."""

from datetime import date, datetime, timedelta
from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import fetch_values, inline, json_at, text_at
from chassis.principal import Principal, require_account_id
from chassis.processing.queries import answer, answer_anyone
from chassis.refusal import Forbidden, NotFound
from contracts.governance.queries import (
    CheckTaskRelease,
    GetEntryList,
    GetOwnTask,
    GetTaskBurden,
    ListDisputedTasks,
    ListOwnTasks,
    ListTasks,
)
from contracts.governance.views.tasks import (
    EntryList,
    EntryView,
    OwnTask,
    OwnTasks,
    TaskBurden,
    TaskBurdens,
    TaskPage,
    TaskView,
)
from contracts.procedures import GUIDANCE_CENTRE
from contracts.vocabulary import Role
from services.governance import paging
from services.governance.authority import authorize, require_community
from services.governance.paging import CURSORS, Cursor
from services.governance.task.repository import Tasks, committee_task
from services.governance.task.task import ENTRY_LIST, release_names

# The same period as for released names, because a file can contain names too.
_FILES_OPEN_FOR = timedelta(days=30)
# A meeting has to be convened first.
_RULING_DAYS, _CONFERENCE_DAYS = 7, 30
_MAX_LISTED = 500
_task = committee_task.c
_PUBLIC = sa.select(
    _task.id.label("task_id"),
    *_task["department", "community", "item", "text", "due_on", "funding_fen"],
    *_task["proposed_at", "paused", "done_at", "disputed_at", "withdrawn_at"],
)
_DISPUTED_ON = sa.cast(sa.func.timezone("Asia/Shanghai", _task.disputed_at), sa.Date)
_IS_REFERRED = text_at(json_at(_task.disputes, -1), "meeting_id").is_not(None)
RULE_BY = _DISPUTED_ON + sa.case((_IS_REFERRED, inline(_CONFERENCE_DAYS)), else_=inline(_RULING_DAYS))
_DETAILED = _PUBLIC.add_columns(
    *_task["request", "canvass_id", "disputes", "releases"], RULE_BY.label("rule_by")
).limit(_MAX_LISTED)
_OWN = _DETAILED.add_columns(_task.reports).order_by(
    sa.func.coalesce(_task.done_at, _task.withdrawn_at).desc().nulls_first(), _task.due_on, _task.id
)
_EMPTY_LIST = sa.func.jsonb_build_array(type_=JSONB)
_DISPUTED = (
    _DETAILED.add_columns(_EMPTY_LIST.label("reports"))
    .where(_task.disputes != _EMPTY_LIST)
    .order_by(_task.disputed_at.nulls_last(), text_at(json_at(_task.disputes, -1), "at").desc())
)
IS_OPEN = sa.and_(
    _task.done_at.is_(None), ~_task.paused, _task.disputed_at.is_(None), _task.withdrawn_at.is_(None)
)
_BURDEN = sa.text("""
SELECT department, count(*) AS tasks, count(DISTINCT community) AS communities,
    coalesce(sum(funding_fen) FILTER (WHERE withdrawn_at IS NULL), 0)::bigint AS funding_fen,
    coalesce(sum(arrived) FILTER (WHERE withdrawn_at IS NULL), 0)::bigint AS arrived_fen,
    count(*) FILTER (WHERE disputes @> '[{"retracted_at": null}]') AS disputed,
    count(withdrawn_at) AS withdrawn
FROM committee_task task, LATERAL (
    SELECT sum(amount_fen) AS arrived FROM posting
    WHERE task_id = task.id AND kind = 'arrival' AND holder NOT LIKE '%:%'
) money
WHERE (proposed_at AT TIME ZONE 'Asia/Shanghai')::date
    BETWEEN CAST(:since AS date) AND CAST(:until AS date) - 1
GROUP BY department ORDER BY tasks DESC, department
""")


def get_entry_list(_database: Database, _query: GetEntryList) -> EntryList:
    """Return the tasks that committees may be given, and the departments that may assign them."""
    return EntryList(
        items=tuple(
            EntryView(
                code=each.code,
                name_zh=each.name_zh,
                name_en=each.name_en,
                departments=tuple(sorted(each.departments)),
                basis=each.basis,
            )
            for each in ENTRY_LIST.values()
        )
    )


def list_tasks(database: Database, query: ListTasks) -> TaskPage:
    """Return a page of the tasks assigned to committees, newest first. Raises: Invalid, MalformedCursor."""
    behind = paging.decode(query.cursor)
    limit = paging.validate_limit(query.limit)
    page = paging.select_page(
        _PUBLIC, _task.proposed_at, community=query.community, behind=behind, limit=limit
    )
    if query.department is not None:
        page = page.where(_task.department == query.department)
    with database.reading() as connection:
        found = fetch_values(connection, TaskView, page)
    items, next_cursor = CURSORS.page(found, limit, lambda last: Cursor(last.proposed_at, last.task_id))
    return TaskPage(items=items, next_cursor=next_cursor)


def list_own_tasks(database: Database, principal: Principal, _query: ListOwnTasks) -> OwnTasks:
    """Return the tasks of the caller's department or community. Raises: Forbidden."""
    return OwnTasks(items=_read_own(database, principal, only=None))


def get_own_task(database: Database, principal: Principal, query: GetOwnTask) -> OwnTask:
    """Return a task of the caller's department or community. Raises: Forbidden, NotFound."""
    found = _read_own(database, principal, only=query.task_id)
    if not found:
        raise NotFound
    return found[0]


def _read_own(database: Database, principal: Principal, *, only: UUID | None) -> tuple[OwnTask, ...]:
    department = principal.scope.get("department") if principal.has(Role.DEPARTMENT) else None
    if department:
        query = _OWN.where(_task.department == department)
    else:
        query = _OWN.where(_task.community == require_community(principal, Role.COMMITTEE, Role.CLERK))
    if only is not None:
        query = query.where(_task.id == only)
    with database.reading() as connection:
        found = fetch_values(connection, OwnTask, query)
        now = cell_now(connection)
    return tuple(_hide_earlier_files(each, now) if department else each for each in found)


def _hide_earlier_files(task: OwnTask, now: datetime) -> OwnTask:
    """Remove the files from all of a task's reports except the latest, and from the latest once it is old.

    A committee can therefore withdraw a wrong file by reopening the task.
    """
    reports = (
        each if each is task.reports[-1] and now < each.at + _FILES_OPEN_FOR else replace(each, evidence=())
        for each in task.reports
    )
    return replace(task, reports=tuple(reports))


def list_disputed_tasks(database: Database, principal: Principal, _query: ListDisputedTasks) -> OwnTasks:
    """Return the disputed tasks that the caller's role rules on. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    query = (
        _DISPUTED if principal.has(Role.INSPECTOR) else _DISPUTED.where(_task.department != GUIDANCE_CENTRE)
    )
    with database.reading() as connection:
        return OwnTasks(items=tuple(fetch_values(connection, OwnTask, query)))


def get_task_burden(database: Database, principal: Principal, query: GetTaskBurden) -> TaskBurdens:
    """Return, for each department, the numbers and the funding of the tasks that it has given to communities.

    Raises: Forbidden.
    """
    if not principal.has(Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR):
        raise Forbidden
    params = {"since": query.since or date.min, "until": query.until or date.max}
    with database.reading() as connection:
        return TaskBurdens(items=tuple(fetch_values(connection, TaskBurden, _BURDEN, params)))


def check_release(database: Database, principal: Principal, query: CheckTaskRelease) -> None:
    """Check that a list of names may be released for a task, without releasing it.

    Raises: NotFound, Forbidden, Conflict, a text's length.
    """
    with database.reading() as connection:
        task = Tasks.find(connection, [query.release.task_id]).get(query.release.task_id)
        now = cell_now(connection)
    if task is None:
        raise NotFound
    authorize(principal, task.community, Role.CLERK)
    release_names(task, query.release, by=require_account_id(principal), now=now)


QUERIES = (
    answer(CheckTaskRelease, check_release),
    answer(ListOwnTasks, list_own_tasks),
    answer(GetOwnTask, get_own_task),
    answer(ListDisputedTasks, list_disputed_tasks),
    answer(GetTaskBurden, get_task_burden),
    answer_anyone(GetEntryList, get_entry_list),
    answer_anyone(ListTasks, list_tasks),
)
