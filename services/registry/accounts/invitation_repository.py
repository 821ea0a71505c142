"""Invitations and new passwords in PostgreSQL. Invitations expire in real time, not by the cell clock."""

from collections.abc import Collection
from datetime import datetime, timedelta
from typing import ClassVar
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, TIMESTAMP

from chassis.data.table_store import TableStore

metadata = sa.MetaData()

# One for each account: a new one replaces it.
invitations = sa.Table(
    "invitation",
    metadata,
    sa.Column("account_id", sa.UUID, primary_key=True),
    sa.Column("token_hash", BYTEA, nullable=False, unique=True),
    sa.Column("expires_at", TIMESTAMP(timezone=True), nullable=False),
    # The e-mail that it was sent by.
    sa.Column("delivery_id", sa.UUID),
)


class Invitation(msgspec.Struct, frozen=True):
    """An invitation's token hash and expiry time."""

    account_id: UUID
    token_hash: bytes
    expires_at: datetime
    delivery_id: UUID | None = None


class InvitationStore(TableStore[UUID, Invitation], table=invitations, upsert=True):
    """Invitations by account, written after the accounts."""

    flush_order: ClassVar[int] = 4


_ISSUE = sa.text(
    "INSERT INTO invitation (account_id, token_hash, expires_at, delivery_id) "
    "VALUES (:account_id, :token_hash, clock_timestamp() + :lifetime, :delivery_id) "
    "ON CONFLICT (account_id) DO UPDATE SET token_hash = EXCLUDED.token_hash, "
    "expires_at = EXCLUDED.expires_at, delivery_id = EXCLUDED.delivery_id "
    "RETURNING expires_at"
)
_INVITED = sa.text(
    "SELECT account_id FROM invitation WHERE token_hash = :token_hash AND expires_at > clock_timestamp()"
)
_TAKE = sa.text(
    "DELETE FROM invitation WHERE token_hash = :token_hash AND expires_at > clock_timestamp() "
    "RETURNING account_id"
)
_LOCK = sa.text("SELECT FROM invitation WHERE account_id = ANY(:ids) ORDER BY account_id FOR UPDATE")
_WITHDRAW = sa.text("DELETE FROM invitation WHERE account_id = :account_id")
_SET_PASSWORD = sa.text(
    "UPDATE credential SET password_hash = :password_hash WHERE account_id = :account_id RETURNING login"
)


def issue(
    connection: Connection,
    account_id: UUID,
    *,
    token_hash: bytes,
    lifetime: timedelta,
    delivery_id: UUID | None = None,
) -> datetime:
    """Store an invitation, replacing any earlier one, and return its expiry time.

    `delivery_id` identifies its e-mail.
    """
    params = {
        "account_id": account_id,
        "token_hash": token_hash,
        "lifetime": lifetime,
        "delivery_id": delivery_id,
    }
    expires_at: datetime = connection.execute(_ISSUE, params).scalar_one()
    return expires_at


def find_invited_account(connection: Connection, token_hash: bytes) -> UUID | None:
    """Return the account id of an invitation; None unless it can be accepted."""
    found: UUID | None = connection.execute(_INVITED, {"token_hash": token_hash}).scalar_one_or_none()
    return found


def consume(connection: Connection, token_hash: bytes) -> UUID | None:
    """Consume an invitation and return its account id; None if there is no such invitation."""
    found: UUID | None = connection.execute(_TAKE, {"token_hash": token_hash}).scalar_one_or_none()
    return found


def lock(connection: Connection, account_ids: Collection[UUID]) -> None:
    """Keep these accounts' invitations from being accepted until the transaction ends."""
    connection.execute(_LOCK, {"ids": list(account_ids)})


def withdraw(connection: Connection, account_id: UUID) -> None:
    """Delete the invitation of an account, if there is one."""
    connection.execute(_WITHDRAW, {"account_id": account_id})


def set_password(connection: Connection, account_id: UUID, password_hash: str) -> str | None:
    """Replace an account's password and return its login; None if the account has no login."""
    params = {"account_id": account_id, "password_hash": password_hash}
    login: str | None = connection.execute(_SET_PASSWORD, params).scalar_one_or_none()
    return login
