"""The copies of registry's data in PostgreSQL."""

from collections import defaultdict
from typing import NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data import bulk, direct
from chassis.data.store import Change, Journal, Store
from chassis.data.table_store import TableStore
from contracts.vocabulary import Name, Role
from services.notify.reference.relations import Account, Relation

metadata = sa.MetaData()

accounts = sa.Table(
    "account",
    metadata,
    sa.Column("account_id", sa.UUID, primary_key=True),
    sa.Column("roles", JSONB, nullable=False),
    sa.Column("community", sa.Text),
    sa.Column("grid", sa.Text),
    sa.Column("department", sa.Text),
)

# Derived from the accounts, to find the accounts of a relation with one index.
addressees = sa.Table(
    "addressee",
    metadata,
    sa.Column("role", sa.Text, primary_key=True),
    sa.Column("place", sa.Text, primary_key=True),
    sa.Column("account_id", sa.UUID, primary_key=True),
)

categories = sa.Table(
    "category",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("name_zh", sa.Text, nullable=False),
    sa.Column("name_en", sa.Text, nullable=False),
    sa.Column("meaning", sa.Integer, nullable=False, server_default="1"),
    sa.Column("publishable", sa.Boolean, nullable=False, server_default="false"),
    sa.Column("earlier", JSONB, nullable=False, server_default="[]"),
)

grids = sa.Table(
    "grid",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("name", JSONB, nullable=False),
)

# The people on each roll: whoever is on one can sign in, also without an account that registry announces.
electorates = sa.Table(
    "electorate",
    metadata,
    sa.Column("roll_id", sa.UUID, primary_key=True),
    sa.Column("chunk", sa.Integer, primary_key=True),
    sa.Column("people", JSONB, nullable=False),
)

_NO_LONGER = sa.text("DELETE FROM addressee WHERE account_id = ANY(:ids)")
_ADDRESSEES = (
    "SELECT role, place, account_id FROM addressee WHERE (role, place) IN "
    "(SELECT * FROM unnest(%(roles)s::text[], %(places)s::text[])) ORDER BY account_id"
)
_COMMITTEE = sa.text(
    "SELECT account_id FROM account WHERE community = :community AND roles ? 'committee' ORDER BY account_id"
)
_INSPECTORS = sa.text("SELECT account_id FROM account WHERE roles ? 'inspector' ORDER BY account_id")
_ELECTORS = sa.text(
    "SELECT DISTINCT CAST(person AS uuid) FROM electorate, jsonb_array_elements_text(people) AS person "
    "WHERE roll_id = :roll_id ORDER BY 1"
)
_COUNTS = sa.text("SELECT (SELECT count(*) FROM account), (SELECT count(*) FROM category)")


class AccountStore(TableStore[UUID, Account], table=accounts, upsert=True):
    """Accounts by id."""

    def save_many(self, changes: list[Change[UUID, Account]]) -> None:
        """Write accounts and their relations."""
        super().save_many(changes)
        self.connection.execute(_NO_LONGER, {"ids": [change.key for change in changes]})
        found = [
            {"role": relation.role.value, "place": relation.place, "account_id": change.key}
            for change in changes
            for relation in change.new.relations()
        ]
        bulk.insert(self.connection, addressees, found)


class Addressees(Store[Relation, tuple[UUID, ...]]):
    """The recipient accounts of each relation; read-only, since `AccountStore` writes these rows."""

    def load_many(self, keys: list[Relation]) -> dict[Relation, tuple[UUID, ...]]:
        """Read the accounts of all relations with one query."""
        params = {"roles": [key.role.value for key in keys], "places": [key.place for key in keys]}
        found: dict[Relation, list[UUID]] = defaultdict(list)
        for role, place, account_id in direct.rows(self.connection, _ADDRESSEES, params):
            found[Relation(Role(role), place)].append(account_id)
        return {relation: tuple(people) for relation, people in found.items()}


class Category(msgspec.Struct, frozen=True):
    """The names of a category. `earlier` is what its code has meant before, for messages about old cases.

    A `publishable` category is about things in public places, rather than about particular people.
    """

    code: str
    name_zh: str
    name_en: str
    meaning: int = 1
    publishable: bool = False
    earlier: tuple[Category, ...] = ()

    def find_meaning(self, meaning: int) -> Category | None:
        """Return the category that the code stood for in one of its meanings, if that is known."""
        return next((each for each in (self, *self.earlier) if each.meaning == meaning), None)

    def redefine(self, new: Category) -> Category:
        """Return the category with `new` in place of the names that it had in the same meaning."""
        known = {each.meaning: each for each in (*self.earlier, replace(self, earlier=()), new)}
        *earlier, latest = (known[meaning] for meaning in sorted(known))
        return replace(latest, earlier=tuple(earlier))


class CategoryStore(TableStore[str, Category], table=categories, upsert=True):
    """The names of categories by code."""


def load_categories(connection: Connection, codes: list[str]) -> dict[str, Category]:
    """Return the names of categories, by code."""
    return CategoryStore.find(connection, codes)


class Grid(msgspec.Struct, frozen=True):
    """The name of a grid."""

    code: str
    name: Name


class GridStore(TableStore[str, Grid], table=grids, upsert=True):
    """The names of grids by code."""


class Electorate(NamedTuple):
    """The people in one chunk of a roll."""

    roll_id: UUID
    chunk: int
    people: tuple[UUID, ...]


class Electorates(Journal[Electorate]):
    """The store of the people on each vote's roll."""

    def write_many(self, rows: list[Electorate]) -> None:
        """Insert chunks of rolls, ignoring any chunk that is already stored."""
        chunks = [row._asdict() for row in rows]
        bulk.insert(self.connection, electorates, chunks, on_conflict="ON CONFLICT DO NOTHING")


def list_electors(connection: Connection, roll_id: UUID) -> list[UUID]:
    """Return everybody on a roll."""
    return list(connection.scalars(_ELECTORS, {"roll_id": roll_id}))


def list_committee_members(connection: Connection, community: str) -> list[UUID]:
    """Return the accounts of a community's residents' committee."""
    return list(connection.scalars(_COMMITTEE, {"community": community}))


def list_inspectors(connection: Connection) -> list[UUID]:
    """Return the accounts that oversee the whole district."""
    return list(connection.scalars(_INSPECTORS))


def count_accounts_and_categories(connection: Connection) -> tuple[int, int]:
    """Return the number of accounts and categories."""
    row = connection.execute(_COUNTS).one()
    return int(row[0]), int(row[1])
