"""Holds: short advisory locks that show colleagues who is working on a case. They block nobody."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Protocol
from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database

LASTS = timedelta(seconds=60)

# Whoever was there first stays, until they let go or are away for `LASTS`.
_TAKE = sa.text("""
INSERT INTO holds AS held (case_id, account_id, name, until)
VALUES (:case_id, :account_id, :name, now() + :lasts)
ON CONFLICT (case_id) DO UPDATE SET
    account_id = EXCLUDED.account_id, name = EXCLUDED.name, until = EXCLUDED.until
WHERE held.account_id = EXCLUDED.account_id OR held.until <= now()
""")
_HELD = sa.text(
    "SELECT case_id, account_id, name, until FROM holds WHERE case_id = ANY(:ids) AND until > now()"
)
_RELEASE = sa.text("DELETE FROM holds WHERE case_id = :case_id AND account_id = :account_id")
_DELETE_EXPIRED = sa.text("""
DELETE FROM holds WHERE case_id IN (SELECT case_id FROM holds WHERE until <= now() FOR UPDATE SKIP LOCKED)
""")


class Hold(msgspec.Struct, frozen=True, kw_only=True):
    """The account that is working on a case, and when its hold expires."""

    case_id: UUID
    account_id: str
    name: str
    until: datetime


class Holds(Protocol):
    """The repository of holds."""

    def take(self, case_id: UUID, account_id: str, name: str) -> Hold | None:
        """Take or renew the hold on a case unless another account has it; return the current hold."""

    def release(self, case_id: UUID, account_id: str) -> None:
        """Release an account's hold on a case."""

    def find(self, case_ids: Sequence[UUID]) -> dict[UUID, Hold]:
        """Return the current holds on these cases, by case id."""


class SqlHolds:
    """Holds in PostgreSQL."""

    def __init__(self, database: Database, *, lasts: timedelta = LASTS) -> None:
        self._database = database
        self._lasts = lasts

    def take(self, case_id: UUID, account_id: str, name: str) -> Hold | None:
        """Take or renew the hold on a case unless another account has it; return the current hold."""
        params = {"case_id": case_id, "account_id": account_id, "name": name, "lasts": self._lasts}
        with self._database.autocommitting() as connection:
            connection.execute(_DELETE_EXPIRED)
            connection.execute(_TAKE, params)
        return self.find([case_id]).get(case_id)

    def release(self, case_id: UUID, account_id: str) -> None:
        """Release an account's hold on a case."""
        with self._database.autocommitting() as connection:
            connection.execute(_RELEASE, {"case_id": case_id, "account_id": account_id})

    def find(self, case_ids: Sequence[UUID]) -> dict[UUID, Hold]:
        """Return the current holds on these cases, by case id."""
        with self._database.reading() as connection:
            rows = connection.execute(_HELD, {"ids": list(case_ids)}).mappings().all()
        return {row["case_id"]: msgspec.convert(dict(row), Hold) for row in rows}
