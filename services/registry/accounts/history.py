"""The append-only history of changes to accounts. It contains no names and no secrets."""

from collections.abc import Sequence
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.table_store import TableJournal
from chassis.data.unit_of_work import UnitOfWork
from contracts.appointments import Appointment
from contracts.registry.views.accounts import AccountAction, AccountEntry

metadata = sa.MetaData()

account_entries = sa.Table(
    "account_entry",
    metadata,
    sa.Column("position", sa.BigInteger, sa.Identity(always=True), primary_key=True),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False, server_default=sa.text("clock_timestamp()")),
    sa.Column("account_id", sa.UUID, nullable=False),
    sa.Column("by", sa.Text, nullable=False),
    sa.Column("action", sa.Text, nullable=False),
    sa.Column("appointments", JSONB),
    sa.Column("other", sa.UUID),
    sa.Index("account_entry_of_account", "account_id", "position"),
)

_HISTORY = sa.text(
    'SELECT at, "by", action, appointments, other FROM account_entry WHERE account_id = :account_id '
    "ORDER BY position DESC LIMIT :limit"
)


class Entry(msgspec.Struct, frozen=True, kw_only=True):
    """A new history entry; the database adds its timestamp."""

    account_id: UUID
    by: str
    action: AccountAction
    appointments: tuple[Appointment, ...] | None = None
    other: UUID | None = None


class Entries(TableJournal[Entry], table=account_entries):
    """The history of all accounts."""


def record(
    uow: UnitOfWork,
    account_id: UUID,
    action: AccountAction,
    *,
    by: str = "",
    appointments: Sequence[Appointment] | None = None,
    other: UUID | None = None,
) -> None:
    """Add an entry to an account's history. Its author is `by`, or else the caller."""
    uow.store(Entries).append(
        Entry(
            account_id=account_id,
            by=by or uow.principal.subject,
            action=action,
            appointments=None if appointments is None else tuple(appointments),
            other=other,
        )
    )


def list_history(connection: Connection, account_id: UUID, *, limit: int) -> tuple[AccountEntry, ...]:
    """Return the entries of an account, newest first."""
    rows = connection.execute(_HISTORY, {"account_id": account_id, "limit": limit}).mappings()
    return tuple(msgspec.convert(dict(row), AccountEntry) for row in rows)
