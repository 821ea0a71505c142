"""The district's list of categories whose cases anybody may see, with its earlier versions."""

from datetime import datetime
from pathlib import Path
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP
from sqlalchemy.dialects.postgresql import UUID as ID

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from services.intake.reference.meanings import FIRST_MEANING, index_meanings, list_meaning_keys
from services.intake.reference.repository import CategoryStore, metadata
from services.intake.reference.values import Category

versions = sa.Table(
    "public_categories",
    metadata,
    sa.Column("version", sa.Integer, primary_key=True),
    sa.Column("categories", JSONB, nullable=False),
    sa.Column("saved_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("saved_by", ID),
    sa.Column("meanings", JSONB, nullable=False, server_default="{}"),
    sa.Column("dropped", JSONB, nullable=False, server_default="[]"),
)
_LOCK = sa.text("LOCK TABLE public_categories IN SHARE ROW EXCLUSIVE MODE")


class PublicList(msgspec.Struct, frozen=True, kw_only=True):
    """One version of the list; the built-in one has no time and no author.

    `meanings` are those in which the categories were chosen. `dropped` are the codes that have left the
    list, by getting another meaning, since a person last saved it.
    """

    version: int
    categories: tuple[str, ...]
    saved_at: datetime | None = None
    saved_by: UUID | None = None
    meanings: dict[str, int] = {}
    dropped: tuple[str, ...] = ()

    def includes(self, category: Category) -> bool:
        """Return whether a category is on the list in its present meaning.

        The built-in list includes only standard categories, not a district's own with the same code.
        """
        traits = category.traits
        is_chosen = traits.meaning == self.meanings.get(category.code)
        is_foreign = self.saved_at is None and traits.resembles != category.code
        return is_chosen and not is_foreign


_SHIPPED = msgspec.toml.decode(Path(__file__).with_name("public_list.toml").read_bytes(), type=PublicList)
BUILT_IN = msgspec.structs.replace(_SHIPPED, meanings=dict.fromkeys(_SHIPPED.categories, FIRST_MEANING))


class PublicLists(TableStore[int, PublicList], table=versions):
    """The saved versions by number."""


def load_latest_list(connection: Connection) -> PublicList:
    """Return the list in force."""
    return next(iter(PublicLists.read(connection, "ORDER BY version DESC LIMIT 1", {})), BUILT_IN)


def lock_latest_list(uow: UnitOfWork) -> PublicList:
    """Return the list in force, and block other changes until the transaction ends."""
    uow.connection.execute(_LOCK)
    latest = load_latest_list(uow.connection)
    # Earlier messages of this batch are not in the table yet.
    while newer := uow.store(PublicLists).get(latest.version + 1):
        latest = newer
    return latest


def list_eligible(connection: Connection) -> list[Category]:
    """Return the categories that may be put on the list."""
    return [each for each in CategoryStore.read(connection, "ORDER BY code", {}) if each.may_be_public]


def load_public_meanings(connection: Connection) -> dict[str, int]:
    """Return the public categories, each with the meaning in which its cases are public."""
    latest = load_latest_list(connection)
    listed = CategoryStore.find(connection, latest.categories).values()
    return index_meanings(each for each in listed if latest.includes(each) and each.may_be_public)


def load_public_params(connection: Connection) -> dict[str, list[str]]:
    """Return the parameters of a statement that uses `IS_PUBLIC`."""
    return {"meanings": list_meaning_keys(load_public_meanings(connection))}


def drop_from_list(earlier: Category, uow: UnitOfWork) -> None:
    """Save a version of the list without a category whose code gets another meaning.

    Anybody who had opened the list before must then reload it in order to save.
    """
    latest = lock_latest_list(uow)
    if not latest.includes(earlier):
        return
    others = (uow.store(CategoryStore).get(code) for code in latest.categories if code != earlier.code)
    meanings = index_meanings(each for each in others if each is not None and latest.includes(each))
    saved = PublicList(
        version=latest.version + 1,
        categories=tuple(meanings),
        meanings=meanings,
        dropped=(*latest.dropped, earlier.code),
        saved_at=uow.now,
    )
    uow.store(PublicLists).put(saved.version, saved)
