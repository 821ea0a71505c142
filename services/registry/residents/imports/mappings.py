"""The columns that were last matched by hand, for each kind of file in a community or the district."""

import re

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.tables.matching import Match
from contracts.tables import TableChoice

_SAVE = sa.text(
    "INSERT INTO column_mapping (kind, scope, columns) VALUES (:kind, :scope, CAST(:columns AS jsonb)) "
    "ON CONFLICT (kind, scope) DO UPDATE SET columns = EXCLUDED.columns"
)
_READ = sa.text("SELECT columns FROM column_mapping WHERE kind = :kind AND scope = :scope")
# In a file without headings, somebody's row is taken for them.
_PERSONAL = re.compile(r"\d{7}")


def remembered(
    connection: Connection, choice: TableChoice, *, kind: str, community: str | None = None
) -> dict[str, str]:
    """Return the headings by field. A program that does not `ask` is not affected by what people chose."""
    if not choice.ask:
        return {}
    return connection.scalar(_READ, {"kind": kind, "scope": community or ""}) or {}


def remember(connection: Connection, match: Match, *, kind: str, community: str | None = None) -> None:
    """Keep the unusual headings of an imported file for the next one."""
    if match.overrides and not any(_PERSONAL.search(each.heading) for each in match.heading.columns):
        columns = msgspec.json.encode(match.overrides).decode()
        connection.execute(_SAVE, {"kind": kind, "scope": community or "", "columns": columns})
