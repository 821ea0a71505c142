"""The assemblies whose next step the committee can take, and the removals that wait, as to-dos."""

from collections.abc import Iterator
from datetime import datetime, timedelta

import sqlalchemy as sa

from chassis.data.sql import Query, inline, is_one_of
from chassis.features import ListedTodos, SelectedTodos
from chassis.principal import Principal
from contracts.governance.views.assemblies import AssemblyState as State
from contracts.todos import TO_CONFIRM_ENDING, Todo, TodoKind
from contracts.vocabulary import Role
from services.governance.assembly.repository import Registers, assembly
from services.governance.todos import days_after, select_decisions
from services.todos import NOW, build_todo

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


def _find_waiting_removals(connection: sa.Connection, principal: Principal, _now: datetime) -> Iterator[Todo]:
    """Yield one to-do if removals from the community's register of representatives wait for confirmation."""
    for code, register in Registers.find(connection, [principal.scope.get("community", "")]).items():
        asked_at = [each.leaving_since for each in register.members if each.leaving_since]
        if asked_at:
            since = min(asked_at)
            due_at = since + TO_CONFIRM_ENDING
            yield build_todo(
                TodoKind.SEAT_ENDING,
                code,
                since,
                key=f"representatives:{code}",
                community=code,
                due_at=due_at,
            )


TODOS = (
    SelectedTodos((TodoKind.ASSEMBLY,), (Role.COMMITTEE,), _select),
    ListedTodos((TodoKind.SEAT_ENDING,), (Role.COMMITTEE, Role.CLERK), _find_waiting_removals),
)
