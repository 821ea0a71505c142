"""The district's list of categories whose cases anybody may see, with its earlier versions."""

from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data.table_store import TableStore
from services.intake.reference.repository import CategoryStore, metadata

versions = sa.Table(
    "public_categories",
    metadata,
    sa.Column("version", sa.Integer, primary_key=True),
    sa.Column("categories", JSONB, nullable=False),
    sa.Column("saved_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("saved_by", ID, nullable=False),
)


class PublicList(msgspec.Struct, frozen=True, kw_only=True):
    """One version of the list; the built-in one has no time and no author."""

    version: int
    categories: tuple[str, ...]
    saved_at: datetime | None = None
    saved_by: UUID | None = None


# Rubbish, posters, municipal components, lifts and fallen trees: none of them points at a neighbour.
BUILT_IN = PublicList(
    version=1, categories=("0101", "0102", "0201", "0202", "0203", "0204", "0205", "0206", "0304", "0406")
)


class PublicLists(TableStore[int, PublicList], table=versions):
    """The saved versions by number."""


def load_latest_list(connection: Connection) -> PublicList:
    """Return the list in force."""
    return next(iter(PublicLists.read(connection, "ORDER BY version DESC LIMIT 1", {})), BUILT_IN)


def list_eligible_codes(connection: Connection) -> tuple[str, ...]:
    """Return the categories that may be put on the list."""
    return tuple(
        each.code for each in CategoryStore.read(connection, "ORDER BY code", {}) if each.may_be_public
    )


def list_public_codes(connection: Connection) -> frozenset[str]:
    """Return the public categories, except any that became ineligible through a later redefinition."""
    listed = CategoryStore.find(connection, load_latest_list(connection).categories)
    return frozenset(code for code, each in listed.items() if each.may_be_public)
