"""Planned deliveries, available channels and preferences in PostgreSQL."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data import direct
from chassis.data.store import Journal
from chassis.data.table_store import TableStore
from contracts.registry.events import Reach
from contracts.vocabulary import DeliveryChannel
from services.notify.message.timing import Preference

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

# `due_at` stays; `send_at` moves with the night and with what the person has chosen. A repeat has been
# handed over once already.
planned = sa.Table(
    "planned_delivery",
    metadata,
    sa.Column("event_id", sa.UUID, primary_key=True),
    sa.Column("person", sa.UUID, primary_key=True),
    sa.Column("due_at", _TIME, nullable=False),
    sa.Column("send_at", _TIME, nullable=False),
    sa.Column("is_repeat", sa.Boolean, nullable=False, server_default="false"),
)
reaches = sa.Table(
    "reach",
    metadata,
    sa.Column("person", sa.UUID, primary_key=True),
    sa.Column("version", sa.Integer, nullable=False),
    sa.Column("channels", JSONB, nullable=False),
)
preferences = sa.Table(
    "preference",
    metadata,
    sa.Column("person", sa.UUID, primary_key=True),
    sa.Column("channels", JSONB, nullable=False),
    sa.Column("optional", sa.Boolean, nullable=False),
    sa.Column("daily", sa.Boolean, nullable=False),
)

_REACHES = """
INSERT INTO reach (person, version, channels)
SELECT person_id, version, channels
FROM json_to_recordset(%(rows)s::json) AS told (person_id uuid, version integer, channels jsonb)
ON CONFLICT (person) DO UPDATE SET version = EXCLUDED.version, channels = EXCLUDED.channels
WHERE reach.version < EXCLUDED.version
"""
_DELIVERIES = """
SELECT planned.event_id, planned.person, planned.due_at, message.template, message.case_id, message.number,
    message.category, message.at, message.vote_id, message.figures, message.read_at IS NOT NULL,
    planned.is_repeat, reach.channels, preference.channels, preference.optional, preference.daily
FROM planned_delivery AS planned
LEFT JOIN message USING (event_id, person)
LEFT JOIN reach USING (person)
LEFT JOIN preference USING (person)
"""
# Everything for a person comes together, since the news of a day are one message.
_LOCK_DUE = f"""{_DELIVERIES}
WHERE planned.send_at <= %(now)s
ORDER BY planned.send_at, planned.person, planned.event_id LIMIT %(limit)s FOR UPDATE OF planned SKIP LOCKED
"""
_LOCK_UNSENT = f"""{_DELIVERIES}
WHERE planned.person = ANY(%(people)s) AND message.template = ANY(%(templates)s) AND NOT planned.is_repeat
FOR UPDATE OF planned SKIP LOCKED
"""
_DONE = """
DELETE FROM planned_delivery AS planned
USING json_to_recordset(%(rows)s::json) AS done (event_id uuid, person uuid)
WHERE planned.event_id = done.event_id AND planned.person = done.person
"""
_LATER = """
UPDATE planned_delivery AS planned SET send_at = later.send_at, is_repeat = later.is_repeat
FROM json_to_recordset(%(rows)s::json)
    AS later (event_id uuid, person uuid, send_at timestamptz, is_repeat boolean)
WHERE planned.event_id = later.event_id AND planned.person = later.person
"""
_REACH = sa.text("SELECT channels FROM reach WHERE person = :person")


class Reaches(Journal[Reach]):
    """The channels by which each person can be reached; outdated versions are ignored."""

    def write_many(self, rows: list[Reach]) -> None:
        """Insert or update each person's channels."""
        # One statement can change a row only once.
        latest = {row.person_id: row for row in sorted(rows, key=lambda row: row.version)}
        direct.execute(self.connection, _REACHES, {"rows": _to_json_array(latest.values())})


class PreferenceStore(TableStore[UUID, Preference], table=preferences, upsert=True):
    """Notification preferences, by person."""


class DueDelivery(NamedTuple):
    """A planned delivery that is due, with its message and the recipient's preferences."""

    event_id: UUID
    person: UUID
    due_at: datetime
    template: str | None
    case_id: UUID
    number: str
    category: str | None
    at: datetime
    vote_id: UUID | None
    figures: dict[str, int | str] | None
    is_read: bool
    is_repeat: bool
    reached_by: tuple[DeliveryChannel, ...]
    preference: Preference


def lock_due(connection: Connection, *, now: datetime, limit: int) -> list[DueDelivery]:
    """Lock and return the deliveries that are due."""
    return [_to_delivery(row) for row in direct.rows(connection, _LOCK_DUE, {"now": now, "limit": limit})]


def lock_unsent(
    connection: Connection, people: Iterable[UUID], templates: Iterable[str]
) -> list[DueDelivery]:
    """Lock and return the deliveries of these templates that are planned for these people, due or not.

    Repeats of a message are left out, and so are deliveries that another process has locked.
    """
    wanted = {"people": list(people), "templates": list(map(str, templates))}
    return [_to_delivery(row) for row in direct.rows(connection, _LOCK_UNSENT, wanted)]


def finish(connection: Connection, done: Iterable[DueDelivery]) -> None:
    """Delete deliveries that have been handled."""
    rows = _to_json_array({"event_id": each.event_id, "person": each.person} for each in done)
    direct.execute(connection, _DONE, {"rows": rows})


def postpone(connection: Connection, later: Sequence[tuple[DueDelivery, datetime]]) -> None:
    """Set a later sending time for deliveries."""
    if later:
        rows = _to_json_array(
            {"event_id": each.event_id, "person": each.person, "send_at": at, "is_repeat": each.is_repeat}
            for each, at in later
        )
        direct.execute(connection, _LATER, {"rows": rows})


def load_channels(connection: Connection, person: UUID) -> tuple[DeliveryChannel, ...]:
    """Return the channels by which a person can be reached."""
    return msgspec.convert(connection.scalar(_REACH, {"person": person}) or (), tuple[DeliveryChannel, ...])


def _to_delivery(row: Sequence[Any]) -> DueDelivery:
    *message, reached_by, channels, optional, daily = row
    chosen = {"person": row[1], "channels": channels, "optional": optional, "daily": daily}
    preference = Preference(person=row[1]) if channels is None else msgspec.convert(chosen, Preference)
    return DueDelivery._make(
        [*message, msgspec.convert(reached_by or [], tuple[DeliveryChannel, ...]), preference]
    )


def _to_json_array(rows: Iterable[object]) -> str:
    return msgspec.json.encode(list(rows)).decode()
