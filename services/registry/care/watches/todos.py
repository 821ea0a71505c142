"""The watches whose sign of life is overdue, as to-dos."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import (
    equals_any,
    inline,
)
from chassis.features import ListedTodos
from chassis.principal import Principal
from contracts.registry.views.rounds import CommitmentState as State
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.registry.care.rounds import residents
from services.registry.care.rounds.authority import list_worked_grids
from services.registry.care.rounds.lookups import load_addresses
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.queries import list_own_grids
from services.registry.care.rounds.repository import EVERYBODY_HAS_LEFT, Commitments
from services.registry.care.rounds.watch import get_terms
from services.todos import build_todo

_watch = commitments.c
_RAISED = Commitments.select().where(
    _watch.alarm_at.is_not(None),
    _watch.state != inline(State.OPEN),
    equals_any(_watch.grid, "grids"),
    # The service centre follows an escalated watch as a case.
    sa.or_(_watch.state != inline(State.ESCALATED), equals_any(_watch.grid, "worked")),
    ~EVERYBODY_HAS_LEFT,
)


def _find(connection: Connection, principal: Principal, _now: datetime) -> Iterator[Todo]:
    grids = {
        "grids": list(list_own_grids(connection, principal)),
        "worked": list(list_worked_grids(principal)),
    }
    found = Commitments.fetch(connection, _RAISED.params(grids))
    addresses = load_addresses(connection, {each.household for each in found}) if found else {}
    for each in found:
        missed_at = get_terms(each).expected_at
        yield build_todo(
            TodoKind.WATCH,
            each.commitment_id,
            missed_at,
            state=each.state,
            community=each.community,
            grid=each.grid,
            address=addresses[each.household].zh,
            due_at=missed_at,
            danger=each.state is not State.MISSED,
        )


def _log_access(database: Database, principal: Principal, ids: Sequence[str]) -> None:
    with database.reading() as connection:
        found = Commitments.find(connection, [UUID(each) for each in ids])
    residents.log_access(database, principal, (each.household for each in found.values()))


TODOS = (ListedTodos((TodoKind.WATCH,), (Role.GRID_WORKER, Role.CLERK), _find, _log_access),)
