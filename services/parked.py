"""The query and command, shared by all services, that list and replay parked messages."""

from datetime import datetime
from typing import Any, cast

import msgspec
import psycopg
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.sql import fetch_values, inline
from chassis.data.tables import inbox_parked, inbox_waiting
from chassis.data.unit_of_work import UnitOfWork
from chassis.features import SelectedTodos
from chassis.principal import Principal
from chassis.processing import settling
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.processing.replay import REPLAY_REQUESTED
from chassis.refusal import Forbidden, IllegalTransition, NotFound
from contracts.parked import ListParked, ParkedMessage, ParkedMessages, ReplayParked, ReplayReceipt
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.todos import select_todos

_MAX_LISTED = 100
_PARKED, _REPLAYED = "parked", "replayed"
_ALREADY = "asked"


class _Row(msgspec.Struct, frozen=True, kw_only=True):
    """A row of `inbox_parked`."""

    message_key: str
    queue: str
    source: str | None
    aggregate: str | None
    sequence: int | None
    ordering_key: str | None
    type: str | None
    reason: str
    body: bytes
    state: str
    parked_at: datetime
    waiting: int = 0


_MESSAGE, _WAITING = inbox_parked.c, inbox_waiting.c
_ROWS = sa.select(*(_MESSAGE[name] for name in _Row.__struct_fields__ if name != "waiting"))
_COUNT_WAITING = sa.select(sa.func.count()).where(
    _WAITING.source == _MESSAGE.source, _WAITING.aggregate == _MESSAGE.aggregate
)
_OPEN = (
    _ROWS.add_columns(_COUNT_WAITING.label("waiting"))
    .where(_MESSAGE.state == inline(_PARKED))
    .order_by(_MESSAGE.position)
    .limit(_MAX_LISTED)
)
_ONE = _ROWS.where(_MESSAGE.message_key == sa.bindparam("key")).with_for_update()
# The service looks for this reason every few seconds.
_ASK = sa.text("UPDATE inbox_parked SET reason = :asked, settled_by = :by WHERE message_key = :key")


def list_parked(database: Database, principal: Principal, _query: ListParked) -> ParkedMessages:
    """Return the parked messages, oldest first. Raises: Forbidden."""
    _require_operator(principal)
    with database.reading() as connection:
        found = fetch_values(connection, _Row, _OPEN)
    return ParkedMessages(
        items=tuple(
            ParkedMessage(
                key=each.message_key,
                type=each.type,
                reason=each.reason,
                parked_at=each.parked_at,
                waiting=each.waiting,
                obstacle=_find_replay_obstacle(database.source, each),
            )
            for each in found
        )
    )


def replay_parked(command: ReplayParked, uow: UnitOfWork) -> ReplayReceipt:
    """Request that a parked message be handled again, and record who asked.

    Raises: Forbidden, NotFound, IllegalTransition.
    """
    _require_operator(uow.principal)
    rows = fetch_values(uow.connection, _Row, _ONE, {"key": command.key})
    if not rows:
        raise NotFound
    [parked] = rows
    if parked.state != _PARKED:
        raise IllegalTransition(parked.state, "replay")
    if (found := _find_replay_obstacle(uow.source, parked)) is not None:
        raise IllegalTransition(found, "replay")
    by = uow.principal.subject
    driver = cast("psycopg.Connection[Any]", uow.connection.connection.driver_connection)
    settling.record(driver, parked, action=_REPLAYED, by=by, because=command.because)
    uow.connection.execute(_ASK, {"asked": REPLAY_REQUESTED, "by": by, "key": command.key})
    return ReplayReceipt(key=command.key)


def declare_todos(service: str) -> SelectedTodos:
    """Declare a service's parked messages as one to-do of the operator."""
    query = select_todos(
        TodoKind.PARKED,
        key=inline(f"parked:{service}"),
        subject_id=inline(service),
        since=sa.func.min(_MESSAGE.parked_at),
        count=sa.func.count(),
    )
    waiting = query.where(_MESSAGE.state == inline(_PARKED)).having(sa.func.count() > inline(0))
    return SelectedTodos((TodoKind.PARKED,), (Role.OPERATOR,), lambda _principal: (waiting,))


def _find_replay_obstacle(service: str, parked: _Row) -> str | None:
    """Return the reason why a parked message cannot be replayed, or None if it can be."""
    return _ALREADY if parked.reason == REPLAY_REQUESTED else settling.find_replay_obstacle(service, parked)


def _require_operator(principal: Principal) -> None:
    if not principal.has(Role.OPERATOR):
        raise Forbidden


COMMANDS = (command(ReplayParked, replay_parked),)
QUERIES = (answer(ListParked, list_parked),)
