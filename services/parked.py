"""The query and command, shared by all services, that list and replay parked messages."""

from datetime import datetime

import msgspec

from chassis.data import direct
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing import settling
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.processing.replay import REPLAY_REQUESTED
from chassis.refusal import Forbidden, IllegalTransition, NotFound
from contracts.parked import ListParked, ParkedMessage, ParkedMessages, ReplayParked, ReplayReceipt
from contracts.vocabulary import Role

_MOST = 100
_ROW = "message_key, queue, source, aggregate, sequence, ordering_key, type, reason, body, state, parked_at"
_OPEN = (
    f"SELECT {_ROW}, (SELECT count(*) FROM inbox_waiting w WHERE w.source = p.source "  # noqa: S608
    "AND w.aggregate = p.aggregate) AS waiting FROM inbox_parked p WHERE state = 'parked' "
    f"ORDER BY position LIMIT {_MOST}"
)
_ONE = f"SELECT {_ROW} FROM inbox_parked WHERE message_key = %(key)s FOR UPDATE"  # noqa: S608
# The service looks for these every few seconds.
_ASK = "UPDATE inbox_parked SET reason = %(asked)s, settled_by = %(by)s WHERE message_key = %(key)s"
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


def list_parked(database: Database, principal: Principal, _query: ListParked) -> ParkedMessages:
    """Return the parked messages, oldest first. Raises: Forbidden."""
    _require_operator(principal)
    with database.reading() as connection:
        found = direct.values(connection, _Row, _OPEN)
    return ParkedMessages(
        items=tuple(
            ParkedMessage(
                key=each.message_key,
                type=each.type,
                reason=each.reason,
                parked_at=each.parked_at,
                waiting=each.waiting,
                obstacle=_replay_obstacle(database.source, each),
            )
            for each in found
        )
    )


def replay_parked(command: ReplayParked, uow: UnitOfWork) -> ReplayReceipt:
    """Request that a parked message be handled again, and record who asked.

    Raises: Forbidden, NotFound, IllegalTransition.
    """
    _require_operator(uow.principal)
    rows = direct.values(uow.connection, _Row, _ONE, {"key": command.key})
    if not rows:
        raise NotFound
    [parked] = rows
    if parked.state != _PARKED:
        raise IllegalTransition(parked.state, "replay")
    if (found := _replay_obstacle(uow.source, parked)) is not None:
        raise IllegalTransition(found, "replay")
    by = uow.principal.subject
    settling.record(direct.driver(uow.connection), parked, action=_REPLAYED, by=by, because=command.because)
    direct.execute(uow.connection, _ASK, {"asked": REPLAY_REQUESTED, "by": by, "key": command.key})
    return ReplayReceipt(key=command.key)


def _replay_obstacle(service: str, parked: _Row) -> str | None:
    """Return the reason why a parked message cannot be replayed, or None if it can be."""
    return _ALREADY if parked.reason == REPLAY_REQUESTED else settling.find_replay_obstacle(service, parked)


def _require_operator(principal: Principal) -> None:
    if not principal.has(Role.OPERATOR):
        raise Forbidden


COMMANDS = (command(ReplayParked, replay_parked),)
QUERIES = (answer(ListParked, list_parked),)
