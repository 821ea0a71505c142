"""The column mappings of imported spreadsheets, which the district's staff share."""

import msgspec
import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.intake.commands.hotline import RememberColumns
from contracts.intake.hotline_queries import GetColumns
from contracts.intake.views.hotline import ColumnMapping, SheetKind
from contracts.vocabulary import Role

_IMPORTER = {SheetKind.TICKETS: Role.HOTLINE, SheetKind.HISTORY: Role.OPERATOR}
_SAVE = sa.text(
    "INSERT INTO column_mapping (kind, columns) VALUES (:kind, CAST(:columns AS jsonb)) "
    "ON CONFLICT (kind) DO UPDATE SET columns = EXCLUDED.columns"
)
_READ = sa.text("SELECT columns FROM column_mapping WHERE kind = :kind")


def save_column_mapping(command: RememberColumns, uow: UnitOfWork) -> ColumnMapping:
    """Replace the mapping of a kind of spreadsheet. Raises: Forbidden."""
    if not uow.principal.has(_IMPORTER[command.kind]):
        raise Forbidden
    columns = msgspec.json.encode(command.columns).decode()
    uow.connection.execute(_SAVE, {"kind": command.kind.value, "columns": columns})
    return ColumnMapping(columns=command.columns)


def load_column_mapping(database: Database, principal: Principal, query: GetColumns) -> ColumnMapping:
    """Return the saved mapping of a kind of spreadsheet; empty if there is none. Raises: Forbidden."""
    if not principal.has(_IMPORTER[query.kind]):
        raise Forbidden
    with database.reading() as connection:
        return ColumnMapping(columns=connection.scalar(_READ, {"kind": query.kind.value}) or {})


COMMANDS = (command(RememberColumns, save_column_mapping),)
QUERIES = (answer(GetColumns, load_column_mapping),)
