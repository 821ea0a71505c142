"""What incidents wait for, and the callers to ask whether their merged report is fixed, as to-dos."""

from collections.abc import Iterator
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import Query, inline, json_at
from chassis.features import ListedTodos, SelectedTodos
from chassis.principal import Principal
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.intake.case.access.conditions import may_read_original
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.lists.desks import build_listing
from services.intake.case.lists.filters import Filters
from services.intake.case.model.expressions import IS_WITHHELD
from services.intake.case.model.tables import cases, merged_answer
from services.intake.case.queries.todos import select_cases
from services.intake.incident.answers.queries import HAS_CALLER
from services.intake.incident.answers.repository import UNANSWERED
from services.intake.incident.waits import LIMITS, Wait, list_waits
from services.todos import NOW, build_todo
from services.visibility import get_visibility

# Staff who take a report without a caller are its reporter themselves.
_CAN_BE_RUNG = cases.c.reporter_id.is_not(None) & json_at(cases.c.interests, "reporter_roles", 0).is_(None)
_FOR_LEAD = {TodoKind.INCIDENT_UPDATE, TodoKind.INCIDENT_END, TodoKind.INCIDENT_OBJECTION}
_ASKED = (
    UNANSWERED.add_columns(merged_answer.c.asked_at, merged_answer.c.attempts)
    .where(merged_answer.c.asked_at > NOW - REOPENING_PERIOD)
    .subquery("asked")
)


def _select(principal: Principal) -> Iterator[Query]:
    """Select the callers whom the reader may ring; for a dispatcher, only those of restricted reports."""
    query = select_cases(
        TodoKind.CALL_BACK,
        build_listing(get_visibility(principal), Filters()),
        since=_ASKED.c.asked_at,
        due_at=_ASKED.c.asked_at + REOPENING_PERIOD,
        count=sa.func.nullif(sa.func.jsonb_array_length(_ASKED.c.attempts), inline(0)),
    )
    query = query.join(_ASKED, _ASKED.c.case_id == cases.c.case_id)
    query = query.where(HAS_CALLER, _CAN_BE_RUNG, may_read_original(get_visibility(principal)))
    yield query if principal.has(Role.HOTLINE, Role.CLERK) else query.where(IS_WITHHELD)


def _find_waits(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    for wait in list_waits(connection, now):
        if _concerns(principal, wait, now):
            incident = wait.incident
            yield build_todo(
                wait.kind,
                incident.incident_id,
                wait.since,
                # An incident has the id of its main case, which may be a to-do of its own.
                key=f"incident:{incident.incident_id}",
                title=incident.title,
                number=incident.number or None,
                state=incident.state,
                department=incident.lead,
                due_at=wait.due_at,
            )


def _concerns(principal: Principal, wait: Wait, now: datetime) -> bool:
    """Return whether the caller can take the step, or is the district head and the step is overdue."""
    if principal.has(Role.DISPATCHER) or (principal.has(Role.INSPECTOR) and wait.due_at <= now):
        return True
    is_lead = principal.department_at(min(wait.incident.communities, default=None)) == wait.incident.lead
    return is_lead and wait.kind in _FOR_LEAD


TODOS = (
    SelectedTodos((TodoKind.CALL_BACK,), (Role.DISPATCHER, Role.HOTLINE, Role.CLERK), _select),
    ListedTodos(
        tuple(LIMITS),
        (Role.DISPATCHER, Role.INSPECTOR, Role.DEPARTMENT, Role.CLERK, Role.COMMITTEE),
        _find_waits,
    ),
)
