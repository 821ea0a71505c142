"""Deliveries in PostgreSQL. They use real time, not the cell clock."""

from collections import Counter
from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from typing import Any, ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.crypto.sealing import ColumnRef
from chassis.data import direct
from chassis.data.sql import (
    fetch_values,
)
from chassis.data.store import Journal
from contracts.notify.events import Notice, NoticesChosen
from contracts.registry.views.accounts import Undelivered
from services.registry.messaging.delivery.message import (
    OVERDUE_AFTER,
    STALE_AFTER,
    Channel,
    Content,
    Delivery,
    Outcome,
    StaffMessage,
    State,
    TextMessage,
)
from services.registry.residents.people.settings import get_person_settings

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

# `next_at` is when to continue: to send, to ask for a receipt, or to find out what a killed process has left.
# Recipient and text are deleted once nothing remains to be done. At `fallback_at` an urgent message counts
# as failing, unless the channel has accepted it. `recipient_index` is set for a day on a message that counts
# against its recipient's budget.
deliveries = sa.Table(
    "delivery",
    metadata,
    sa.Column("delivery_id", sa.UUID, primary_key=True),
    sa.Column("channel", sa.Text, nullable=False),
    sa.Column("sealed", BYTEA),
    sa.Column("state", sa.Text, nullable=False),
    sa.Column("reason", sa.Text, nullable=False),
    sa.Column("receipt", sa.Text, nullable=False),
    sa.Column("attempts", sa.Integer, nullable=False),
    sa.Column("inquiries", sa.Integer, nullable=False),
    sa.Column("expires_at", _TIME, nullable=False),
    sa.Column("next_at", _TIME),
    sa.Column("attempted_at", _TIME),
    sa.Column("changed_at", _TIME, nullable=False),
    sa.Column("notice", JSONB),
    sa.Column("can_wait", sa.Boolean, nullable=False),
    sa.Column("fallback_at", _TIME),
    sa.Column("recipient_index", BYTEA),
)

_MAY_HAVE_ARRIVED = (State.ACCEPTED, State.DELIVERED, State.UNKNOWN)
_CONTENT = msgspec.json.Decoder(Content)
_ADD = """
INSERT INTO delivery (delivery_id, channel, sealed, expires_at, next_at, notice, can_wait, fallback_at)
SELECT delivery_id, channel, decode(sealed, 'base64'),
    clock_timestamp() + (delay_s + lifetime_s) * interval '1 s',
    clock_timestamp() + delay_s * interval '1 s', notice, can_wait,
    clock_timestamp() + (delay_s + fallback_s) * interval '1 s'
FROM json_to_recordset(%(rows)s::json) AS given (
    delivery_id uuid, channel text, sealed text, lifetime_s double precision, notice jsonb, can_wait boolean,
    fallback_s double precision, delay_s double precision
)
ON CONFLICT DO NOTHING
"""
# The lease is longer than any attempt, so an expired lease means that the process was killed.
_TAKE_UNSENT = """
WITH due AS (
    SELECT delivery_id, state, expires_at <= clock_timestamp() AS expired FROM delivery
    WHERE channel = %(channel)s AND next_at <= statement_timestamp()
    AND state = 'waiting' AND can_wait <= %(is_day)s
    ORDER BY can_wait, next_at LIMIT %(limit)s FOR UPDATE SKIP LOCKED
)
UPDATE delivery d SET next_at = clock_timestamp() + interval '2 minutes', changed_at = clock_timestamp(),
    state = 'sending', attempts = attempts + 1, attempted_at = clock_timestamp()
FROM due WHERE d.delivery_id = due.delivery_id
RETURNING
    d.delivery_id, due.state, due.expired, d.sealed, d.reason, d.receipt,
    d.attempts, d.inquiries, d.attempted_at, d.notice
"""
_TAKE_SENT = """
WITH due AS (
    SELECT delivery_id, state, expires_at <= clock_timestamp() AS expired FROM delivery
    WHERE channel = %(channel)s AND next_at <= statement_timestamp() AND state <> 'waiting'
    ORDER BY next_at LIMIT %(limit)s FOR UPDATE SKIP LOCKED
)
UPDATE delivery d SET next_at = clock_timestamp() + interval '2 minutes', changed_at = clock_timestamp(),
    inquiries = inquiries + 1
FROM due WHERE d.delivery_id = due.delivery_id
RETURNING
    d.delivery_id, due.state, due.expired, d.sealed, d.reason, d.receipt,
    d.attempts, d.inquiries, d.attempted_at, d.notice
"""
_RECORD = """
UPDATE delivery d SET state = given.state, reason = given.reason, receipt = given.receipt,
    next_at = clock_timestamp() + pause_s * interval '1 s', changed_at = clock_timestamp(),
    sealed = CASE WHEN pause_s IS NOT NULL THEN sealed END,
    recipient_index = coalesce(recipient_index, decode(recipient, 'base64'))
FROM json_to_recordset(%(rows)s::json) AS given (
    delivery_id uuid, attempts integer, inquiries integer, state text, reason text, receipt text,
    pause_s double precision, recipient text
)
WHERE (d.delivery_id, d.attempts, d.inquiries) = (given.delivery_id, given.attempts, given.inquiries)
"""
# Without a reason from the vendor, it still waits in the queue or for the vendor's answer.
_MARK_OVERDUE = """
WITH due AS (
    SELECT delivery_id, state IN ('waiting', 'sending', 'unknown') AS is_overdue FROM delivery
    WHERE fallback_at <= statement_timestamp() FOR UPDATE SKIP LOCKED
)
UPDATE delivery d SET fallback_at = NULL, changed_at = clock_timestamp(),
    reason = CASE WHEN is_overdue AND reason = '' THEN 'not_accepted_in_time' ELSE reason END
FROM due WHERE d.delivery_id = due.delivery_id
"""
_EXPIRE_SOON = """
UPDATE delivery SET expires_at = least(expires_at, clock_timestamp() + %(after_s)s * interval '1 s')
WHERE delivery_id IN (
    SELECT delivery_id FROM delivery
    WHERE state IN ('waiting', 'sending') AND delivery_id = ANY(%(ids)s::uuid[]) FOR UPDATE SKIP LOCKED
)
"""
_DECLINE = """
UPDATE delivery SET state = 'expired', reason = '', sealed = NULL, next_at = NULL
WHERE state = 'waiting' AND notice->>'person_id' = %(person_id)s AND notice->>'mandatory' = 'false'
    AND channel <> ALL(%(channels)s)
"""
_OVERTAKEN = """
UPDATE delivery SET state = 'expired', reason = '', sealed = NULL, next_at = NULL
WHERE state = 'waiting' AND notice->>'announcement_id' = ANY(%(ids)s)
"""
_OVERTAKEN_FOR_SOME = f"{_OVERTAKEN} AND notice->>'person_id' = ANY(%(persons)s)"
_CHANNELS_DUE = """
SELECT name, (
    SELECT count(*) FROM (
        SELECT FROM delivery WHERE channel = name AND next_at <= statement_timestamp()
        AND state = 'waiting' AND can_wait <= %(is_day)s ORDER BY can_wait, next_at LIMIT %(limit)s
    ) AS waiting
) FROM unnest(%(channels)s::text[]) AS name
WHERE (SELECT min(next_at) FROM delivery WHERE channel = name) <= statement_timestamp()
"""
# In a daily message, `number` is the count of news items and not a case number.
_UNDELIVERED = sa.text("""
SELECT channel, state, reason, count(*) AS count, max(changed_at) AS last_at,
    (array_agg(
        CASE WHEN notice->>'template' <> 'daily' THEN nullif(notice->>'number', '') END
        ORDER BY changed_at DESC
    ))[1] AS case_number
FROM delivery
WHERE reason <> '' AND state IN ('waiting', 'unknown', 'failed', 'expired')
    AND changed_at > clock_timestamp() - interval '7 days'
GROUP BY channel, state, reason ORDER BY count DESC, last_at DESC LIMIT 50
""")
# An urgent message counts once its minute is over, or it is refused.
_FAILING = sa.text("""
WITH recent AS (
    SELECT channel, state, reason, attempted_at, fallback_at, notice->>'urgent' = 'true' AS is_urgent,
        max(attempted_at) FILTER (WHERE state IN ('accepted', 'delivered'))
            OVER (PARTITION BY channel) AS accepted_at
    FROM delivery WHERE changed_at > statement_timestamp() - interval '30 minutes'
), failing AS (
    SELECT *, reason <> ALL(:of_one_recipient)
        AND attempted_at > coalesce(accepted_at, '-infinity') AS is_new
    FROM recent WHERE reason <> '' AND state NOT IN ('accepted', 'delivered')
)
SELECT channel,
    count(*) FILTER (WHERE is_new AND state IN ('waiting', 'sending')),
    count(*) FILTER (WHERE is_new AND state NOT IN ('waiting', 'sending')),
    count(*) FILTER (WHERE is_urgent AND (fallback_at IS NULL OR state = 'failed'))
FROM failing GROUP BY channel
""")
_COUNT_SENT = """
SELECT recipient_index, count(*) FROM delivery
WHERE recipient_index = ANY(%(recipients)s::bytea[]) AND attempted_at >= %(since)s GROUP BY recipient_index
"""
_FORGET_RECIPIENTS = sa.text("""
UPDATE delivery SET recipient_index = NULL
WHERE recipient_index IS NOT NULL AND attempted_at <= clock_timestamp() - interval '1 day'
""")
_DELETE_OLD = sa.text(
    "DELETE FROM delivery WHERE next_at IS NULL AND changed_at <= clock_timestamp() - :window"
)


class ClaimedDelivery(NamedTuple):
    """A delivery that this process has claimed; `state` is its state before the claim."""

    delivery_id: UUID
    state: State
    expired: bool
    content: Content
    reason: str
    receipt: str
    attempts: int
    inquiries: int
    attempted_at: datetime
    notice: Notice | None
    recipient_index: bytes | None

    @property
    def is_urgent(self) -> bool:
        """Whether the message warns of a danger to life."""
        return self.notice is not None and self.notice.urgent


class Failures(NamedTuple):
    """The numbers of a channel's failed deliveries in the last half hour.

    `waiting` and `lost` count only the failures since the channel's last successful delivery.
    """

    waiting: int = 0
    lost: int = 0
    urgent: int = 0


class Deliveries(Journal[Delivery]):
    """Messages to send after the commit."""

    flush_order: ClassVar[int] = 11

    def write_many(self, rows: list[Delivery]) -> None:
        """Insert the deliveries, encrypted; ids that already exist are skipped."""
        vault = get_person_settings().vault
        records = [
            {
                "delivery_id": each.delivery_id,
                "channel": each.channel.value,
                "sealed": vault.seal(
                    msgspec.json.encode(each.content).decode(), _make_column_ref(each.delivery_id)
                ),
                "can_wait": each.can_wait,
                "lifetime_s": each.lifetime.total_seconds(),
                "delay_s": each.delay.total_seconds(),
                "notice": each.notice,
                "fallback_s": OVERDUE_AFTER.total_seconds() if each.is_urgent else None,
            }
            for each in rows
        ]
        direct.execute(self.connection, _ADD, {"rows": msgspec.json.encode(records).decode()})


class ChannelChoices(Journal[NoticesChosen]):
    """People's new channel preferences, which also apply to their queued deliveries."""

    flush_order: ClassVar[int] = 12

    def write_many(self, rows: list[NoticesChosen]) -> None:
        """Expire queued optional messages on the channels that were not chosen."""
        for each in rows:
            params = {
                "person_id": str(each.person_id),
                "channels": [channel.value for channel in each.channels],
            }
            direct.execute(self.connection, _DECLINE, params)


class EndedAnnouncements(Journal[UUID]):
    """Announcements that have ended: a queued warning must not arrive after the all-clear."""

    def write_many(self, rows: list[UUID]) -> None:
        """Expire the queued deliveries of these announcements."""
        direct.execute(self.connection, _OVERTAKEN, {"ids": [str(each) for each in rows]})


def expire_announced(connection: Connection, announcements: list[UUID], persons: list[UUID]) -> None:
    """Expire the queued deliveries of announcements to people who get later news."""
    params = {"ids": [str(each) for each in announcements], "persons": [str(each) for each in persons]}
    direct.execute(connection, _OVERTAKEN_FOR_SOME, params)


class Result(NamedTuple):
    """The outcome of a claimed delivery, and the delay until its next attempt or inquiry."""

    taken: ClaimedDelivery
    outcome: Outcome
    pause: timedelta | None


def claim(
    connection: Connection, channel: Channel, *, unsent: bool, limit: int = 1, is_day: bool = True
) -> list[ClaimedDelivery]:
    """Claim the next due deliveries: unsent ones, or else sent ones that await a receipt."""
    params = {"channel": channel.value, "limit": limit, "is_day": is_day}
    return [
        _decrypt_claimed(row)
        for row in direct.records(connection, _TAKE_UNSENT if unsent else _TAKE_SENT, params)
    ]


def _decrypt_claimed(row: dict[str, Any]) -> ClaimedDelivery:
    text = get_person_settings().vault.open(bytes(row.pop("sealed")), _make_column_ref(row["delivery_id"]))
    state = State(row.pop("state"))
    notice = msgspec.convert(row.pop("notice"), Notice | None)
    content = _CONTENT.decode(text)
    return ClaimedDelivery(
        state=state, content=content, notice=notice, recipient_index=_index_recipient(content), **row
    )


def _index_recipient(content: Content) -> bytes | None:
    """Return the blind index of a message's address, on the channels that limit each recipient."""
    match content:
        case TextMessage(phone=address) | StaffMessage(user_id=address):
            column = f"delivery {content.__struct_config__.tag}"
            return get_person_settings().vault.compute_person_index(address, column=column)
        case _:
            return None


def count_sent(
    connection: Connection, due: Sequence[ClaimedDelivery], *, since: datetime
) -> Counter[bytes | None]:
    """Count the messages that the recipients of these deliveries may have got, by `recipient_index`."""
    params = {"recipients": [each.recipient_index for each in due], "since": since}
    return Counter({bytes(index): count for index, count in direct.rows(connection, _COUNT_SENT, params)})


def record_results(connection: Connection, results: Sequence[Result]) -> None:
    """Store the outcomes of deliveries, except for those that another process has claimed since."""
    records = [
        {
            "delivery_id": delivery.delivery_id,
            "attempts": delivery.attempts,
            "inquiries": delivery.inquiries,
            "state": outcome.state,
            "reason": outcome.reason,
            "receipt": outcome.receipt or delivery.receipt,
            "pause_s": None if pause is None else pause.total_seconds(),
            "recipient": delivery.recipient_index if outcome.state in _MAY_HAVE_ARRIVED else None,
        }
        for delivery, outcome, pause in results
    ]
    direct.execute(connection, _RECORD, {"rows": msgspec.json.encode(records).decode()})


def mark_overdue(connection: Connection) -> None:
    """Mark the urgent deliveries whose time to be accepted has passed."""
    direct.execute(connection, _MARK_OVERDUE, {})


def expire_soon(connection: Connection, delivery_ids: Collection[UUID]) -> None:
    """Make these deliveries expire within `STALE_AFTER`, unless they have been sent."""
    params = {"ids": [str(each) for each in delivery_ids], "after_s": STALE_AFTER.total_seconds()}
    direct.execute(connection, _EXPIRE_SOON, params)


def count_failures(connection: Connection, *, of_one_recipient: Collection[str]) -> dict[Channel, Failures]:
    """Return the failure counts by channel.

    `of_one_recipient` lists the failure reasons that concern a single recipient. Such failures are counted
    only for urgent messages.
    """
    rows = connection.execute(_FAILING, {"of_one_recipient": list(of_one_recipient)})
    return {Channel(name): Failures(*counts) for name, *counts in rows}


def find_due_channels(connection: Connection, *, is_day: bool, limit: int) -> dict[Channel, int]:
    """Return the channels with due work, and how many messages each could send now, up to `limit`."""
    params = {"channels": [each.value for each in Channel], "is_day": is_day, "limit": limit}
    return {Channel(name): waiting for name, waiting in direct.rows(connection, _CHANNELS_DUE, params)}


def summarise_undelivered(connection: Connection) -> list[Undelivered]:
    """Return a summary of the messages that were not delivered in the last seven days."""
    return fetch_values(connection, Undelivered, _UNDELIVERED)


def delete_old(connection: Connection, *, window: timedelta) -> None:
    """Delete the deliveries that finished more than `window` ago, and recipients that no budget counts."""
    connection.execute(_FORGET_RECIPIENTS)
    connection.execute(_DELETE_OLD, {"window": window})


def _make_column_ref(delivery_id: UUID) -> ColumnRef:
    return ColumnRef("delivery", delivery_id, "sealed")
