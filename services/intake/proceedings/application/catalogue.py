"""The catalogue of services 办事指南: built-in examples, which the district's own entries override."""

import tomllib
from datetime import date
from functools import cache
from pathlib import Path

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK
from chassis.refusal import Forbidden, Invalid, NotFound
from contracts.intake.application_queries import GetCatalogue
from contracts.intake.commands.applications import SaveCatalogueItem
from contracts.intake.views.applications import Catalogue, CatalogueItem, CatalogueReceipt
from contracts.procedures import APPLICATIONS, ENQUIRY
from contracts.vocabulary import Role
from services.intake.case.validation import clean_text
from services.intake.reference.repository import CategoryStore, DepartmentStore, metadata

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
)
_NOW = sa.text("SELECT cell_now()")


class CatalogueItems(TableStore[str, CatalogueItem], table=catalogue_items, upsert=True):
    """The district's own entries by code."""


@cache
def _load_examples() -> dict[str, CatalogueItem]:
    entries = tomllib.loads(Path(__file__).with_name("examples.toml").read_text("utf-8"))
    return {
        code: msgspec.convert({**entry, "code": code, "is_example": True}, CatalogueItem)
        for code, entry in entries.items()
    }


def load_catalogue(connection: Connection, day: date) -> Catalogue:
    """Return every service, and whether it is offered on a day."""
    found = CategoryStore.find(connection, set(APPLICATIONS) - {ENQUIRY})
    leads = {code: each.department for code, each in found.items() if each.in_force(day)}
    departments = _list_district_departments(connection)
    own = {each.code: each for each in CatalogueItems.read(connection, "ORDER BY category, name", {})}
    items = []
    for item in (_load_examples() | own).values():
        department = item.department or leads.get(item.category, "")
        offered = not item.withdrawn and item.category in leads and department in departments
        items.append(replace(item, department=department, offered=offered))
    return Catalogue(items=tuple(items), categories=tuple(sorted(leads)))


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
    known, item = load_catalogue(uow.connection, to_local_day(uow.now)), _build_item(command)
    if command.code not in {None, *(each.code for each in known.items)}:
        raise NotFound
    if item.category not in known.categories:
        raise Invalid("not one of the choices", field="category")
    if item.department not in _list_district_departments(uow.connection):
        raise Invalid("not one of the choices", field="department")
    if item.certificate_text and item.department != COMMUNITY_WORK:
        raise Invalid("only the community issues a certificate at the window", field="department")
    uow.store(CatalogueItems).put(item.code, item)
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
