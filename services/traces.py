"""The queries, shared by all services, that trace the messages of a case or a command."""

from datetime import datetime
from typing import Any

import msgspec
import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import fetch_values
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_system
from chassis.refusal import Forbidden
from contracts.envelope import decode
from contracts.receipts import FindReceipt
from contracts.traces import (
    ListReceived,
    ListSent,
    ReceivedMessage,
    ReceivedMessages,
    SentMessage,
    SentMessages,
)
from contracts.vocabulary import Role

# There is no index for this: operators seldom ask, and every message would pay for it.
_SENT = sa.text(
    "SELECT destination, created_at, sent_at, body FROM outbox WHERE ordering_key = :case "
    "ORDER BY position LIMIT 500"
)
_RECEIVED = sa.text("""
WITH received AS (
    SELECT event_id::text AS id, 'applied' AS state, applied_at AS at, NULL AS reason FROM inbox
    WHERE source = :source AND aggregate = ANY(:subjects)
    UNION ALL SELECT event_id::text, 'waiting', since, NULL FROM inbox_waiting
    WHERE source = :source AND aggregate = ANY(:subjects)
    UNION ALL SELECT message_key, state, coalesce(settled_at, parked_at), reason FROM inbox_parked
    WHERE source = :source AND aggregate = ANY(:subjects) AND state <> 'replayed'
)
SELECT *, 1 + (
    SELECT count(*) FROM message_settled WHERE message_key = received.id AND action = 'replayed'
) AS tries FROM received LIMIT 500
""")
_RECEIPT = sa.text("SELECT reply FROM command_log WHERE command_id = :command_id")


class _Row(msgspec.Struct, frozen=True, kw_only=True):
    """A row of the outbox."""

    destination: str
    created_at: datetime
    sent_at: datetime | None
    body: bytes


def list_sent(database: Database, principal: Principal, query: ListSent) -> SentMessages:
    """Return the messages sent about a case, without their content. Raises: Forbidden."""
    _require_operator(principal)
    with database.reading() as connection:
        rows = fetch_values(connection, _Row, _SENT, {"case": str(query.case_id)})
    return SentMessages(items=tuple(map(_build_sent_view, rows)))


def list_received(database: Database, principal: Principal, query: ListReceived) -> ReceivedMessages:
    """Return the processing status of messages received from another service. Raises: Forbidden."""
    _require_operator(principal)
    params = {"source": query.source, "subjects": list(query.subjects)}
    with database.reading() as connection:
        return ReceivedMessages(items=tuple(fetch_values(connection, ReceivedMessage, _RECEIVED, params)))


def find_receipt(database: Database, _context: Context, query: FindReceipt) -> dict[str, Any] | None:
    """Return a command's receipt from the command log, or None if the command is not there."""
    with database.reading() as connection:
        reply = connection.scalar(_RECEIPT, {"command_id": query.command_id})
    return None if reply is None else msgspec.json.decode(reply, type=dict[str, Any])


def _build_sent_view(row: _Row) -> SentMessage:
    event = decode(row.body)
    return SentMessage(
        id=event.id,
        type=event.type,
        destination=row.destination,
        subject=event.subject,
        sequence=event.sequence,
        created_at=row.created_at,
        sent_at=row.sent_at,
    )


def _require_operator(principal: Principal) -> None:
    if not principal.has(Role.OPERATOR):
        raise Forbidden


QUERIES = (
    answer(ListSent, list_sent),
    answer(ListReceived, list_received),
    answer_system(FindReceipt, find_receipt),
)
