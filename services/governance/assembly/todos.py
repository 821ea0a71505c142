"""The assemblies whose next step the committee can take, as to-dos."""

from collections.abc import Iterator
from datetime import timedelta

import sqlalchemy as sa

from chassis.data.sql import (
    Query,
    inline,
    is_one_of,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.governance.views.assemblies import AssemblyState as State
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.governance.assembly.repository import assembly
from services.governance.todos import days_after, select_decisions
from services.todos import NOW

_assembly = assembly.c
_IS_CONVENED = _assembly.state == inline(State.CONVENED)
_HAS_OBJECTION = sa.func.jsonb_path_exists(_assembly.objections, inline("$[*] ? (@.upheld == null)"))
_WAITS = sa.or_(
    is_one_of(_assembly.state, (State.ADJOURNED, State.OPEN, State.CLOSED)),
    sa.and_(_IS_CONVENED, _assembly.held_at < NOW + timedelta(days=1)),
    sa.and_(
        _assembly.state == inline(State.PUBLISHED),
        sa.or_(_HAS_OBJECTION, days_after(_assembly.published_at, _assembly.publication_days) <= NOW),
    ),
)


def _select(principal: Principal) -> Iterator[Query]:
    yield select_decisions(
        TodoKind.ASSEMBLY,
        assembly,
        principal,
        since=sa.func.coalesce(_assembly.published_at, _assembly.opened_at, _assembly.convened_at),
        due_at=sa.case((_IS_CONVENED, _assembly.held_at)),
    ).where(_WAITS)


TODOS = (SelectedTodos((TodoKind.ASSEMBLY,), (Role.COMMITTEE,), _select),)
