"""The catalogue of services 办事指南: built-in examples, which the district's own entries override."""

import tomllib
from collections.abc import Iterator, Sequence
from datetime import date
from functools import cache
from pathlib import Path

import msgspec
import sqlalchemy as sa
from msgspec.structs import asdict, replace
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.categories import Flag
from contracts.intake.application_queries import GetCatalogue
from contracts.intake.commands.applications import SaveCatalogueItem
from contracts.intake.views.applications import Catalogue, CatalogueItem, CatalogueReceipt
from contracts.vocabulary import Role
from services.intake.case.model.validation import clean_text
from services.intake.reference.meanings import FIRST_MEANING, index_meanings
from services.intake.reference.repository import CategoryStore, DepartmentStore, find_category, metadata
from services.intake.reference.values import Category

catalogue_items = sa.Table(
    "catalogue_item",
    metadata,
    sa.Column("code", sa.Text, primary_key=True),
    sa.Column("name", sa.Text, nullable=False),
    sa.Column("eligibility", sa.Text, nullable=False),
    sa.Column("papers", JSONB, nullable=False),
    sa.Column("category", sa.Text, nullable=False),
    sa.Column("department", sa.Text, nullable=False),
    sa.Column("working_days", sa.Integer, nullable=False),
    sa.Column("certificate_text", sa.Text, nullable=False),
    sa.Column("withdrawn", sa.Boolean, nullable=False),
    sa.Column("meaning", sa.Integer, nullable=False, server_default="1"),
)
_NOW = sa.text("SELECT cell_now()")


class StoredItem(CatalogueItem, frozen=True, kw_only=True):
    """An entry of the district's own, with the meaning that its category had when it was saved."""

    meaning: int = FIRST_MEANING


class CatalogueItems(TableStore[str, StoredItem], table=catalogue_items, upsert=True):
    """The district's own entries by code."""


@cache
def _load_examples() -> dict[str, CatalogueItem]:
    """Return the examples by code, each with the standard category that it is written for."""
    entries = tomllib.loads(Path(__file__).with_name("examples.toml").read_text("utf-8"))
    return {
        code: msgspec.convert(
            entry | {"code": code, "category": entry["resembles"], "is_example": True}, CatalogueItem
        )
        for code, entry in entries.items()
    }


def load_catalogue(connection: Connection, day: date) -> Catalogue:
    """Return every service, and whether it is offered on a day."""
    known = CategoryStore.read(connection, "ORDER BY code", {})
    services = [each for each in known if each.traits.has(Flag.CATALOGUE)]
    leads = {each.code: each.department for each in services if each.in_force(day)}
    departments = _list_district_departments(connection)
    entries = {each.code: each for each in _place_examples(services, day)}
    meanings = index_meanings(known)
    for stored in CatalogueItems.read(connection, "ORDER BY category, name", {}):
        if meanings.get(stored.category) == stored.meaning:
            entries[stored.code] = msgspec.convert(asdict(stored), CatalogueItem)
        elif stored.code in entries:
            # The district has replaced or withdrawn this example, so it is not offered again unasked.
            entries[stored.code] = replace(entries[stored.code], withdrawn=True)
    items = []
    for item in entries.values():
        department = item.department or leads.get(item.category, "")
        offered = not item.withdrawn and item.category in leads and department in departments
        items.append(replace(item, department=department, offered=offered))
    return Catalogue(items=tuple(items), categories=tuple(sorted(leads)))


def _place_examples(services: Sequence[Category], day: date) -> Iterator[CatalogueItem]:
    """Yield each built-in example under the district's category that resembles the example's own.

    If several do, the one with the closest name is chosen.
    """
    for item in _load_examples().values():
        ranks = {
            each.code: (each.in_force(day), each.code == item.category, len({*each.name} & {*item.name}))
            for each in services
            if each.traits.resembles == item.category
        }
        if ranks:
            yield replace(item, category=max(ranks, key=ranks.__getitem__))


def _list_district_departments(connection: Connection) -> set[str]:
    """Return the departments that work for the whole district; this excludes property companies."""
    return {
        each.code for each in DepartmentStore.read(connection, "", {}) if not (each.removed or each.remit)
    }


def get_catalogue(database: Database, _query: GetCatalogue) -> Catalogue:
    """Return the catalogue to anybody."""
    with database.reading() as connection:
        return load_catalogue(connection, to_local_day(connection.execute(_NOW).scalar_one()))


def save_item(command: SaveCatalogueItem, uow: UnitOfWork) -> CatalogueReceipt:
    """Add or change a service. Raises: Forbidden, NotFound, Invalid."""
    if not uow.principal.has(Role.OPERATOR):
        raise Forbidden
    known = load_catalogue(uow.connection, to_local_day(uow.now))
    item = _build_item(command)
    if command.code not in {None, *(each.code for each in known.items)}:
        raise NotFound
    category = find_category(uow, item.category)
    if category is None or category.code not in known.categories:
        raise Invalid("not one of the choices", field="category")
    if item.department not in _list_district_departments(uow.connection):
        raise Invalid("not one of the choices", field="department")
    if item.certificate_text and item.department != COMMUNITY_WORK:
        raise Invalid("only the community issues a certificate at the window", field="department")
    uow.store(CatalogueItems).put(item.code, StoredItem(**asdict(item), meaning=category.traits.meaning))
    return CatalogueReceipt(code=item.code)


def _build_item(command: SaveCatalogueItem) -> CatalogueItem:
    return CatalogueItem(
        code=command.code or command.command_id.hex,
        name=_require_text(command.name, "name"),
        eligibility=_require_text(command.eligibility, "eligibility"),
        papers=tuple(dict.fromkeys(_require_text(each, "papers") for each in command.papers)),
        category=command.category,
        department=command.department,
        working_days=command.working_days,
        certificate_text=clean_text(command.certificate_text, "certificate_text"),
        withdrawn=command.withdrawn,
    )


def _require_text(text: str, field: str) -> str:
    if not (found := clean_text(text, field)):
        raise Invalid("write a few words", field=field)
    return found
