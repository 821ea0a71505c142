"""Copies of the responsibility matrix and the departments in PostgreSQL."""

from collections import defaultdict

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data import bulk, direct
from chassis.data.store import Change, Store
from chassis.data.table_store import TableStore
from contracts.naming import name_department_queue
from services.dispatch.responsibility.matrix import Assignment, Matrix

metadata = sa.MetaData()

responsibility = sa.Table(
    "responsibility",
    metadata,
    sa.Column("category", sa.Text, primary_key=True),
    sa.Column("valid_from", sa.Date, primary_key=True),
    sa.Column("department", sa.Text, nullable=False),
    sa.Column("kind", sa.Text, nullable=False),
    sa.Column("urgency", sa.Text, nullable=False),
    sa.Column("limit", sa.Text, nullable=False),
    sa.Column("traits", JSONB, nullable=False),
    sa.Column("groups", JSONB, nullable=False, server_default="[]"),
)

department = sa.Table(
    "department",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("name_zh", sa.Text, nullable=False),
    sa.Column("name_en", sa.Text, nullable=False),
    sa.Column("removed", sa.Boolean, nullable=False, server_default="false"),
    sa.Column("browser_only", sa.Boolean, nullable=False, server_default="false"),
    sa.Column("supervisor", sa.Text),
    sa.Column("streets", JSONB, nullable=False, server_default="[]"),
)

_MATRIX = """
SELECT category, valid_from, department, kind, urgency, "limit", traits, groups FROM responsibility
WHERE category = ANY(%(keys)s) ORDER BY category, valid_from
"""
_WITHOUT_QUEUE = "SELECT code FROM department WHERE browser_only"
_DELETE_UNSENT = sa.text("DELETE FROM outbox WHERE sent_at IS NULL AND destination = :destination")
_ASSIGN = (
    "ON CONFLICT (category, valid_from) DO UPDATE SET department = EXCLUDED.department, "
    'kind = EXCLUDED.kind, urgency = EXCLUDED.urgency, "limit" = EXCLUDED."limit", '
    "traits = EXCLUDED.traits, groups = EXCLUDED.groups"
)
_FORGET = sa.text("DELETE FROM responsibility WHERE category = :category AND valid_from <> ALL(:kept)")


class Responsibilities(Store[str, Matrix]):
    """The responsibility matrix by category."""

    def load_many(self, keys: list[str]) -> dict[str, Matrix]:
        """Read every assignment of the categories."""
        found: dict[str, list[Assignment]] = defaultdict(list)
        for each in direct.values(self.connection, Assignment, _MATRIX, {"keys": keys}):
            found[each.category].append(each)
        return {category: Matrix(assignments=tuple(rows)) for category, rows in found.items()}

    def save_many(self, changes: list[Change[str, Matrix]]) -> None:
        """Write new and changed assignments, and delete those of an earlier meaning."""
        for change in changes:
            kept = [each.valid_from for each in change.new.assignments]
            if change.old and any(each.valid_from not in kept for each in change.old.assignments):
                self.connection.execute(_FORGET, {"category": change.key, "kept": kept})
        rows = [
            msgspec.structs.asdict(each)
            for change in changes
            for each in change.new.assignments
            if change.old is None or each not in change.old.assignments
        ]
        bulk.insert(self.connection, responsibility, rows, on_conflict=_ASSIGN)


def select_categories_in(group: str) -> sa.Select[tuple[str]]:
    """Select the categories that their latest assignment puts below a group of any level."""
    own = responsibility
    later = responsibility.alias("later")
    is_replaced = sa.exists().where(later.c.category == own.c.category, later.c.valid_from > own.c.valid_from)
    return sa.select(own.c.category).where(own.c.groups.has_key(group), ~is_replaced)


class Department(msgspec.Struct, frozen=True):
    """A department's code and names.

    A `removed` department gets no new orders, and a `browser_only` department has no queue. Only a property
    company has a `supervisor`, and only a street office has `streets`.
    """

    code: str
    name_zh: str
    name_en: str
    removed: bool = False
    browser_only: bool = False
    supervisor: str | None = None
    streets: tuple[str, ...] = ()


class Departments(TableStore[str, Department], table=department, upsert=True):
    """The departments, by code."""

    _without_queue: frozenset[str] | None = None

    def find_supervisor(self, code: str) -> str | None:
        """Return the bureau that supervises a property company; None for any other department."""
        found = self.get(code)
        return None if found is None else found.supervisor

    def is_street(self, code: str) -> bool:
        """Return whether a department is a street office."""
        found = self.get(code)
        return found is not None and bool(found.streets)

    def has_queue(self, code: str) -> bool:
        """Return whether messages can be sent to a department; one query serves a whole batch."""
        if changed := self._staged.get(code) or self._kept.get(code):
            return not changed.browser_only
        if self._without_queue is None:
            self._without_queue = frozenset(
                row[0] for row in direct.rows(self.connection, _WITHOUT_QUEUE, {})
            )
        return code not in self._without_queue


def delete_unsent(connection: Connection, code: str) -> None:
    """Delete the unsent messages to a department that has no queue to receive them."""
    connection.execute(_DELETE_UNSENT, {"destination": name_department_queue(code)})


def department_exists(connection: Connection, code: str) -> bool:
    """Return whether a department has this code."""
    return code in Departments.find(connection, [code])
