"""The duty list 值班表. Every version is kept with its author, and the latest applies."""

from datetime import datetime
from operator import attrgetter
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.engine import Database
from chassis.data.sql import fetch_values
from chassis.data.table_store import TableJournal
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal, require_account_id
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.intake.commands.danger import SaveDutyList
from contracts.intake.queries import GetDutyList
from contracts.intake.views.danger import DutyLevel, DutyList
from contracts.vocabulary import Role
from services.intake.recognition.repository import metadata

DEFAULT = DutyList(levels=(DutyLevel(after_min=30, accounts=()),))
# Dispatchers may not edit the list, because it says who is alerted when they do not answer.
_EDITORS = (Role.INSPECTOR, Role.OPERATOR)
_LATEST = sa.text("SELECT levels, saved_at FROM duty_list ORDER BY saved_at DESC, command_id DESC LIMIT 1")

versions = sa.Table(
    "duty_list",
    metadata,
    sa.Column("command_id", sa.UUID, primary_key=True),
    sa.Column("saved_at", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("saved_by", sa.UUID, nullable=False),
    sa.Column("levels", JSONB, nullable=False),
)


class SavedList(msgspec.Struct, frozen=True):
    """One version of the duty list."""

    command_id: UUID
    saved_at: datetime
    saved_by: UUID
    levels: tuple[DutyLevel, ...]


class SavedLists(TableJournal[SavedList], table=versions):
    """The versions of the duty list."""


def load_duty_list(connection: Connection) -> DutyList:
    """Return the duty list in force."""
    return next(iter(fetch_values(connection, DutyList, _LATEST)), DEFAULT)


def save_list(save: SaveDutyList, uow: UnitOfWork) -> DutyList:
    """Save a new version of the duty list. Raises: Forbidden."""
    if not uow.principal.has(*_EDITORS):
        raise Forbidden
    levels = tuple(sorted(save.levels, key=attrgetter("after_min")))
    uow.store(SavedLists).append(
        SavedList(save.command_id, uow.now, require_account_id(uow.principal), levels)
    )
    return DutyList(levels=levels, saved_at=uow.now)


def get_list(database: Database, principal: Principal, _query: GetDutyList) -> DutyList:
    """Return the duty list in force. Raises: Forbidden."""
    if not principal.has(*_EDITORS, Role.DISPATCHER):
        raise Forbidden
    with database.reading() as connection:
        return load_duty_list(connection)


COMMANDS = (command(SaveDutyList, save_list),)
QUERIES = (answer(GetDutyList, get_list),)
