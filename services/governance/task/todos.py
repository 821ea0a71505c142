"""Delegated tasks and their disputes, as to-dos."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.sql import (
    Expression,
    Query,
    equals,
    inline,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.limits import EXCERPT_CHARACTERS
from contracts.procedures import GUIDANCE_CENTRE
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.governance.task.queries import IS_OPEN, RULE_BY
from services.governance.task.repository import committee_task
from services.todos import end_of_day, select_todos

_task = committee_task.c


def _select_tasks(kind: TodoKind, *, since: Expression, due_on: Expression) -> Query:
    return select_todos(
        kind,
        subject_id=_task.id,
        title=sa.func.left(_task.text, inline(EXCERPT_CHARACTERS)),
        community=_task.community,
        department=_task.department,
        since=since,
        due_at=end_of_day(due_on),
    )


def _select_open(principal: Principal) -> Iterator[Query]:
    """Select the community's open tasks; for the service centre, those that ask for a check or a list."""
    query = _select_tasks(TodoKind.TASK, since=_task.proposed_at, due_on=_task.due_on)
    query = query.where(equals(_task.community, principal.scope.get("community")), IS_OPEN)
    has_request = sa.func.jsonb_typeof(_task.request) == inline("object")
    yield query if principal.has(Role.COMMITTEE) else query.where(has_request)


def _select_disputed(principal: Principal) -> Iterator[Query]:
    query = _select_tasks(TodoKind.TASK_DISPUTE, since=_task.disputed_at, due_on=RULE_BY)
    query = query.where(_task.disputed_at.is_not(None), _task.withdrawn_at.is_(None))
    yield query if principal.has(Role.INSPECTOR) else query.where(_task.department != GUIDANCE_CENTRE)


TODOS = (
    SelectedTodos((TodoKind.TASK,), (Role.COMMITTEE, Role.CLERK), _select_open),
    SelectedTodos((TodoKind.TASK_DISPUTE,), (Role.DISPATCHER, Role.INSPECTOR), _select_disputed),
)
