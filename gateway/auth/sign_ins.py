"""The records of staff's sign-ins, in real time.

Residents have none: an address with a time could tell who made an anonymous report.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import NamedTuple, Protocol

import msgspec
import sqlalchemy as sa

from chassis.cursors import Cursors
from chassis.data.engine import Database
from contracts.retention import get_period

SUCCEEDED = "succeeded"
KEPT = get_period("gateway", "sign_ins")


class SignInMethod(StrEnum):
    """Where credentials were presented."""

    PASSWORD = "password"  # noqa: S105 - a name
    PROVIDER = "provider"
    SECOND_FACTOR_SETUP = "second_factor_setup"


class SignInRecord(msgspec.Struct, frozen=True, kw_only=True):
    """One sign-in, or a group of identical failed attempts within one clock hour.

    For a group, `at` and `device` describe the first attempt. `outcome` is `succeeded` or the code of the
    refusal. `login` and `display_name` are empty if no account has the login that was typed, because the user
    may have typed a password there by mistake.
    """

    at: datetime
    login: str
    display_name: str
    address: str
    device: str | None
    method: SignInMethod
    outcome: str
    attempts: int = 1


class SignInPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of sign-in records, newest first."""

    items: tuple[SignInRecord, ...]
    next_cursor: str | None


class SignInFilter(msgspec.Struct, frozen=True, kw_only=True):
    """The records to list; `q` is a part of a login, a name or an address."""

    q: str = ""
    failed: bool = False
    last_day: date | None = None
    limit: int = 50
    cursor: str | None = None


class SignIns(Protocol):
    """The repository of sign-in records."""

    def add(self, record: SignInRecord) -> None:
        """Store a record."""

    def search(self, wanted: SignInFilter) -> SignInPage:
        """Return a page of records. Raises: MalformedCursor."""

    def delete_expired(self) -> int:
        """Delete the records that are past retention; return their number."""


class _Position(NamedTuple):
    sign_in_id: int


_CURSORS = Cursors(_Position)
# Counting repeats keeps somebody who guesses passwords from filling the disk, or burying other records.
_ADD = sa.text("""
INSERT INTO sign_ins (at, login, display_name, address, device, method, outcome, failure_hour)
VALUES (:at, :login, :display_name, :address, :device, :method, :outcome, :failure_hour)
ON CONFLICT (failure_hour, login, address, method, outcome) DO UPDATE SET attempts = sign_ins.attempts + 1
""")
_SEARCH = sa.text("""
SELECT sign_in_id, at, login, display_name, address, device, method, outcome, attempts FROM sign_ins
WHERE (CAST(:before AS numeric) IS NULL OR sign_in_id < CAST(:before AS numeric))
    AND (CAST(:last_day AS date) IS NULL OR CAST(at AT TIME ZONE 'Asia/Shanghai' AS date) <= :last_day)
    AND (NOT :failed OR failure_hour IS NOT NULL)
    AND strpos(lower(concat_ws(' ', login, display_name, address)), lower(:q)) > 0
ORDER BY sign_in_id DESC LIMIT :limit + 1
""")
_DELETE_EXPIRED = sa.text("DELETE FROM sign_ins WHERE at < now() - CAST(:kept AS interval)")


class SqlSignIns:
    """Sign-in records in PostgreSQL."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def add(self, record: SignInRecord) -> None:
        """Store a record."""
        hour = None if record.outcome == SUCCEEDED else record.at.replace(minute=0, second=0, microsecond=0)
        row = msgspec.structs.asdict(record) | {"method": record.method.value, "failure_hour": hour}
        with self._database.engine.begin() as connection:
            connection.execute(_ADD, row)

    def search(self, wanted: SignInFilter) -> SignInPage:
        """Return a page of records. Raises: MalformedCursor."""
        position = _CURSORS.decode(wanted.cursor)
        before = None if position is None else position.sign_in_id
        with self._database.reading() as connection:
            found = connection.execute(_SEARCH, msgspec.structs.asdict(wanted) | {"before": before}).all()
        rows, cursor = _CURSORS.page(found, wanted.limit, lambda row: _Position(row.sign_in_id))
        items = tuple(msgspec.convert(row, SignInRecord, from_attributes=True) for row in rows)
        return SignInPage(items=items, next_cursor=cursor)

    def delete_expired(self) -> int:
        """Delete the records that are past retention; return their number."""
        with self._database.engine.begin() as connection:
            return connection.execute(_DELETE_EXPIRED, {"kept": KEPT}).rowcount
