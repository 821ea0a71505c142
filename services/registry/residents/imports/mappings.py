"""Saves the column mappings that users chose, for each file layout in a community or the district."""

import re

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.tables.matching import Forms, Match, compute_form_key
from contracts.tables import TableChoice

_SAVE = sa.text(
    "INSERT INTO column_mapping (kind, scope, form, columns) "
    "VALUES (:kind, :scope, :form, CAST(:columns AS jsonb)) "
    "ON CONFLICT (kind, scope, form) DO UPDATE SET columns = EXCLUDED.columns"
)
_READ = sa.text(
    "SELECT form, columns FROM column_mapping WHERE kind = :kind AND scope = :scope ORDER BY form"
)
# In a file without headings, somebody's row is taken for them.
_PERSONAL = re.compile(r"\d{7}")


def load_column_mappings(connection: Connection, *, kind: str, community: str | None = None) -> Forms:
    """Return the saved column mappings, by the key of their form."""
    return {row[0]: row[1] for row in connection.execute(_READ, {"kind": kind, "scope": community or ""})}


def save_column_mapping(
    connection: Connection, match: Match, choice: TableChoice, *, kind: str, community: str | None = None
) -> None:
    """Save the mapping of an imported file's unusual headings for the next import.

    Two swapped columns are not remembered, since they are a mistake in one file. Neither is a mapping that a
    program has sent.
    """
    overrides = {}
    for field, heading in match.overrides.items():
        usual_field = match.layout.find_column(heading)
        is_swapped = usual_field is not None and usual_field != field and match.overrides.get(usual_field)
        if not is_swapped:
            overrides[field] = heading
    if choice.ask and overrides and not any(_PERSONAL.search(each.heading) for each in match.heading.columns):
        columns = msgspec.json.encode(overrides).decode()
        form = compute_form_key(match.heading)
        connection.execute(_SAVE, {"kind": kind, "scope": community or "", "form": form, "columns": columns})
