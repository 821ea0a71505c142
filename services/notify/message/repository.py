"""Messages in PostgreSQL."""

from collections.abc import Collection
from datetime import UTC, datetime
from typing import ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data import direct
from chassis.data.store import Journal
from chassis.data.table_store import TableStore
from contracts.envelope import uuid7
from services.notify.hooks import DELETE_ROWS
from services.notify.message.followers import CaseFollowers
from services.notify.message.kinds import KINDS, Kind
from services.notify.message.message import Note, Received
from services.notify.message.timing import PAUSE
from services.notify.texts.subject import CaseSubject, SubjectChange

metadata = sa.MetaData()
_TIME = TIMESTAMP(timezone=True)

messages = sa.Table(
    "message",
    metadata,
    sa.Column("message_id", sa.UUID, primary_key=True),
    # Orders messages of the same time within a list. Not a cursor by itself.
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), nullable=False),
    sa.Column("event_id", sa.UUID, nullable=False),
    sa.Column("person", sa.UUID, nullable=False),
    sa.Column("template", sa.Text, nullable=False),
    sa.Column("case_id", sa.UUID, nullable=False),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("category", sa.Text),
    sa.Column("at", _TIME, nullable=False),
    sa.Column("read_at", _TIME),
    sa.Column("vote_id", sa.UUID),
    sa.Column("figures", JSONB),
    sa.UniqueConstraint("event_id", "person", "template", name="message_once"),
)

# Needed because the events of work orders do not contain the reporter of the case.
circles = sa.Table(
    "case_circle",
    metadata,
    sa.Column("case_id", sa.UUID, primary_key=True),
    sa.Column("reporter", sa.UUID),
    sa.Column("supporters", JSONB, nullable=False),
    sa.Column("asked", JSONB, nullable=False, server_default="[]"),
    sa.Column("submitter", sa.UUID),
)

# Read when a message is shown, so that a case that becomes private is not named in its earlier messages.
subjects = sa.Table(
    "case_subject",
    metadata,
    sa.Column("case_id", sa.UUID, primary_key=True),
    sa.Column("building", JSONB),
    sa.Column("danger_kind", sa.Text),
    sa.Column("confidential", sa.Boolean),
    sa.Column("grid", sa.Text),
    sa.Column("reported_at", _TIME),
    sa.Column("meanings", JSONB, nullable=False, server_default="{}"),
    sa.Column("private", sa.Boolean),
    sa.Column("place_unconfirmed", sa.Boolean, nullable=False, server_default="false"),
)

_SAVE_SUBJECTS = """
INSERT INTO case_subject (
    case_id, building, grid, confidential, reported_at, danger_kind, meanings, private, place_unconfirmed
)
SELECT case_id, building, grid, confidential, reported_at, danger_kind, meanings, private, place_unconfirmed
FROM json_to_recordset(%(rows)s::json) AS given (
    case_id uuid, building jsonb, grid text, confidential boolean, reported_at timestamptz, danger_kind text,
    meanings jsonb, private boolean, place_unconfirmed boolean
)
ON CONFLICT (case_id) DO UPDATE
SET building = CASE WHEN case_subject.grid = '' THEN NULL ELSE EXCLUDED.building END,
    grid = CASE WHEN case_subject.grid = '' THEN '' ELSE EXCLUDED.grid END,
    confidential = coalesce(EXCLUDED.confidential, case_subject.confidential),
    reported_at = coalesce(EXCLUDED.reported_at, case_subject.reported_at),
    danger_kind = coalesce(EXCLUDED.danger_kind, case_subject.danger_kind),
    meanings = case_subject.meanings || EXCLUDED.meanings, private = EXCLUDED.private,
    place_unconfirmed = EXCLUDED.place_unconfirmed
"""
_SUBJECTS = """
SELECT case_id, building, confidential, grid.name AS grid_name, reported_at, danger_kind, meanings, private,
    place_unconfirmed
FROM case_subject LEFT JOIN grid ON grid.code = case_subject.grid WHERE case_id = ANY(%(ids)s)
"""
# The inbox applies each event once; `ON CONFLICT` also covers events replayed by hand. Only people whom a
# channel reaches have planned deliveries: for the others a batch costs no statement more.
_ADD_MESSAGES = """
WITH told AS (
    INSERT INTO message (
        message_id, event_id, person, template, case_id, number, category, at, vote_id, figures
    )
    SELECT message_id, event_id, person, template, case_id, number, category, at, vote_id, figures
    FROM json_to_recordset(%(rows)s::json) AS given (
        message_id uuid, event_id uuid, person uuid, template text, case_id uuid, number text, category text,
        at timestamptz, vote_id uuid, figures jsonb
    )
    ON CONFLICT (event_id, person, template) DO NOTHING
    RETURNING event_id, person, template
)
INSERT INTO planned_delivery (event_id, person, due_at, send_at)
SELECT event_id, person, %(due_at)s, CASE WHEN template = ANY(%(urgent)s) THEN %(first)s ELSE %(due_at)s END
FROM told JOIN reach USING (person)
WHERE reach.channels <> '[]' AND template = ANY(%(sent)s)
ON CONFLICT DO NOTHING
"""
_SENT = [template.value for template in KINDS]
_URGENT = [template.value for template, kind in KINDS.items() if kind is Kind.URGENT]
# Before everything else that is due.
_FIRST = datetime(2000, 1, 1, tzinfo=UTC)
_LATEST = sa.text(
    "SELECT case_id, number, category FROM message WHERE category IS NOT NULL "
    "ORDER BY message_id DESC LIMIT 1"
)


class NewMessage(NamedTuple):
    """A message and the event that it is about."""

    event_id: UUID
    note: Note


class Outgoing(Journal[NewMessage]):
    """The messages created by this unit of work."""

    def write_many(self, rows: list[NewMessage]) -> None:
        """Insert the messages without duplicates, and plan their external delivery where it applies."""
        new = [{"message_id": uuid7(), "event_id": row.event_id, **row.note._asdict()} for row in rows]
        params = {"rows": msgspec.json.encode(new).decode(), "due_at": self._uow.now + PAUSE, "sent": _SENT}
        direct.execute(self.connection, _ADD_MESSAGES, params | {"urgent": _URGENT, "first": _FIRST})


class ReceivedStore(TableStore[UUID, Received], table=messages, lock="UPDATE"):
    """Messages by id, to be marked as read."""

    flush_order: ClassVar[int] = 20


class DeletedPeople(Journal[UUID]):
    """The people whose messages this unit of work deletes."""

    flush_order: ClassVar[int] = 30

    def write_many(self, rows: list[UUID]) -> None:
        """Delete these people's messages (even unsaved ones), deliveries and preferences."""
        for statement in DELETE_ROWS.collect():
            self.connection.execute(sa.text(statement), {"ids": rows})


class FollowerStore(TableStore[UUID, CaseFollowers], table=circles, lock="UPDATE", upsert=True):
    """The followers of each case."""


class Subjects(Journal[SubjectChange]):
    """What this unit of work has learnt about the subjects of cases."""

    def write_many(self, rows: list[SubjectChange]) -> None:
        """Insert or update each case's subject."""
        # One statement can change a row only once.
        latest: dict[UUID, SubjectChange] = {}
        for row in rows:
            latest[row.case_id] = row.after(latest.get(row.case_id, row))
        encoded = msgspec.json.encode([latest[key] for key in sorted(latest)]).decode()
        direct.execute(self.connection, _SAVE_SUBJECTS, {"rows": encoded})


def load_subjects(connection: Connection, case_ids: Collection[UUID]) -> dict[UUID, CaseSubject]:
    """Return the subjects of those cases that have one."""
    found = direct.values(connection, CaseSubject, _SUBJECTS, {"ids": list(case_ids)}) if case_ids else []
    return {each.case_id: each for each in found}


def find_latest_case(connection: Connection) -> tuple[UUID, str, str] | None:
    """Return the id, number and category of the last classified case that caused a message."""
    row = connection.execute(_LATEST).one_or_none()
    return None if row is None else (row.case_id, row.number, row.category)
