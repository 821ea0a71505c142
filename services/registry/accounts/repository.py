"""Accounts, credentials and failed sign-ins in PostgreSQL."""

from collections.abc import Collection
from datetime import timedelta
from typing import ClassVar, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import BYTEA, JSONB, TIMESTAMP

from chassis.data.sql import Query
from chassis.data.table_store import TableStore
from services.registry.accounts.account import Account
from services.registry.definitions import DefinitionStore
from services.staff_names import SealedStaff
from services.vacancies import Vacancies, declare_table

metadata = sa.MetaData()

accounts = sa.Table(
    "account",
    metadata,
    sa.Column("account_id", sa.UUID, primary_key=True),
    sa.Column("display_name", sa.Text, nullable=False),
    sa.Column("roles", JSONB, nullable=False),
    sa.Column("community", sa.Text),
    sa.Column("grid", sa.Text),
    sa.Column("department", sa.Text),
    sa.Column("emitted", sa.Integer, nullable=False),
    sa.Column("appointments", JSONB, nullable=False, server_default="[]"),
    sa.Column("closed_at", TIMESTAMP(timezone=True)),
    sa.Column("further_grids", JSONB, nullable=False, server_default="[]"),
)

local_staff = sa.Table(
    "local_staff",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("sealed_names", sa.Text, nullable=False),
    sa.Column("emitted", sa.Integer, nullable=False),
)

vacancies = declare_table(metadata, sa.Column("emitted", sa.Integer, nullable=False))

# Stored separately from the account itself.
credentials = sa.Table(
    "credential",
    metadata,
    sa.Column("login", sa.Text, primary_key=True),
    sa.Column("account_id", sa.UUID, nullable=False, unique=True),
    sa.Column("password_hash", sa.Text, nullable=False),
    # Until somebody has signed in for the first time.
    sa.Column("unused", sa.Boolean),
    # True for the login that a resident has while on an election committee.
    sa.Column("of_member", sa.Boolean),
)

# Only a hash of the login is stored, because people type passwords into the wrong field.
failed_sign_ins = sa.Table(
    "failed_sign_in",
    metadata,
    sa.Column("login_hash", BYTEA, nullable=False),
    sa.Column("at", TIMESTAMP(timezone=True), nullable=False, server_default=sa.text("clock_timestamp()")),
    sa.Index("failed_sign_in_of_login", "login_hash", "at"),
)

# Users who sign in with a code have no credential.
_LOGIN_ACCOUNTS = sa.select(
    sa.func.coalesce(credentials.c.login, "").label("login"),
    sa.func.coalesce(credentials.c.password_hash, "").label("password_hash"),
    *accounts.c["account_id", "display_name", "roles", "community", "grid", "department"],
    *accounts.c["appointments", "closed_at"],
).outerjoin_from(accounts, credentials, credentials.c.account_id == accounts.c.account_id)
_BY_LOGIN = _LOGIN_ACCOUNTS.where(credentials.c.login == sa.bindparam("login"))
_BY_ID = _LOGIN_ACCOUNTS.where(accounts.c.account_id == sa.bindparam("account_id"))
_LOCK = sa.text("SELECT pg_advisory_xact_lock(:key)")
_FAILURES = sa.text(
    "SELECT count(*), coalesce(extract(epoch FROM min(at) + :window - clock_timestamp()), 0) "
    "FROM failed_sign_in WHERE login_hash = :login_hash AND at > clock_timestamp() - :window"
)
_ADD_FAILURE = sa.text("INSERT INTO failed_sign_in (login_hash) VALUES (:login_hash)")
_DELETE_FAILURES = sa.text("DELETE FROM failed_sign_in WHERE login_hash = :login_hash")
_DELETE_OLD_FAILURES = sa.text("DELETE FROM failed_sign_in WHERE at <= clock_timestamp() - :window")
_USED = sa.text("UPDATE credential SET unused = false WHERE login = :login AND unused")
_END_SIGN_INS = sa.text(
    "DELETE FROM credential USING account WHERE credential.account_id = account.account_id "
    "AND account.department = ANY(:departments)"
)


class AccountStore(DefinitionStore[UUID, Account], table=accounts, lock="UPDATE", upsert=True):
    """Accounts by id, written after the places and departments that they refer to."""

    flush_order: ClassVar[int] = 2


class LocalStaff(DefinitionStore[str, SealedStaff], table=local_staff, lock="UPDATE", upsert=True):
    """The names of each place's staff as they were last published."""


class PublishedVacancies(DefinitionStore[str, Vacancies], table=vacancies, lock="UPDATE", upsert=True):
    """The vacancies as they were last published."""


class Credential(msgspec.Struct, frozen=True):
    """The password hash of an account."""

    account_id: UUID
    password_hash: str
    unused: bool | None = None
    of_member: bool | None = None


class CredentialStore(TableStore[str, Credential], table=credentials, lock="UPDATE"):
    """Credentials by login, written after the accounts. Only `invitation_repository` replaces hashes."""

    flush_order: ClassVar[int] = 3


class LoginAccount(NamedTuple):
    """An account with its login and password hash."""

    login: str
    password_hash: str
    account: Account


def find_by_login(connection: Connection, login: str) -> LoginAccount | None:
    """Return the account with this login, or None."""
    return _find_login_account(connection, _BY_LOGIN, login=login)


def find_by_id(connection: Connection, account_id: UUID) -> LoginAccount | None:
    """Return the account with this id, or None."""
    return _find_login_account(connection, _BY_ID, account_id=account_id)


def _find_login_account(connection: Connection, statement: Query, **params: object) -> LoginAccount | None:
    row = connection.execute(statement, params).mappings().one_or_none()
    return (
        None
        if row is None
        else LoginAccount(row["login"], row["password_hash"], msgspec.convert(row, Account))
    )


def record_sign_in(connection: Connection, login: str) -> None:
    """Record that a login has been used to sign in."""
    connection.execute(_USED, {"login": login})


class Failures(NamedTuple):
    """A count of a login's recent failed attempts, and the seconds until the oldest is too old to count."""

    number: int
    oldest_counts_for_s: float


def lock_failures(connection: Connection, login_hash: bytes) -> None:
    """Serialise the recording of attempts for one login until the transaction ends."""
    connection.execute(_LOCK, {"key": int.from_bytes(login_hash[:8], signed=True)})


def count_failures(connection: Connection, login_hash: bytes, *, window: timedelta) -> Failures:
    """Count a login's failed sign-ins within the last `window`."""
    row = connection.execute(_FAILURES, {"login_hash": login_hash, "window": window}).one()
    return Failures(int(row[0]), float(row[1]))


def add_failure(connection: Connection, login_hash: bytes) -> None:
    """Record a failed sign-in."""
    connection.execute(_ADD_FAILURE, {"login_hash": login_hash})


def clear_failures(connection: Connection, login_hash: bytes) -> None:
    """Delete the failures of one login."""
    connection.execute(_DELETE_FAILURES, {"login_hash": login_hash})


def delete_old_failures(connection: Connection, *, window: timedelta) -> None:
    """Delete the failures that are older than `window`."""
    connection.execute(_DELETE_OLD_FAILURES, {"window": window})


def delete_credentials(connection: Connection, *, departments: Collection[str]) -> None:
    """Delete the credentials of these departments' users; the accounts stay, since cases refer to them."""
    connection.execute(_END_SIGN_INS, {"departments": list(departments)})
