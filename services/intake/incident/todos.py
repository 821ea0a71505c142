"""The callers to ask whether their merged report is fixed, as to-dos."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.sql import (
    Query,
    inline,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.intake.case.authority import get_visibility
from services.intake.case.guards import REOPENING_PERIOD
from services.intake.case.lists.conditions import is_read_by
from services.intake.case.lists.desks import build_listing
from services.intake.case.lists.expressions import IS_WITHHELD
from services.intake.case.lists.filters import Filters
from services.intake.case.models import cases
from services.intake.case.outcome.models import merged_answer
from services.intake.case.outcome.repository import UNANSWERED
from services.intake.case.todos import select_cases
from services.intake.incident.answers.queries import HAS_CALLER, may_call
from services.todos import NOW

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
    query = query.where(HAS_CALLER, may_call(principal), is_read_by(principal.roles))
    yield query if principal.has(Role.HOTLINE, Role.CLERK) else query.where(IS_WITHHELD)


TODOS = (SelectedTodos((TodoKind.CALL_BACK,), (Role.DISPATCHER, Role.HOTLINE, Role.CLERK), _select),)
