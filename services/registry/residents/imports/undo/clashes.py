"""Finds the earlier import whose undoing would clear the way for the faulty rows of a file."""

from collections import Counter
from collections.abc import Collection
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.principal import Principal
from contracts.registry.views.import_previews import ClashingImport
from services.registry.residents.imports.undo import repository
from services.registry.residents.imports.undo.handlers import is_recent, may_import
from services.registry.residents.people.authority import require_import_community

_NOW = sa.text("SELECT cell_now()")
# What is left of an import after its undoing has stayed for a reason, and would stay again.
_ENTRIES = sa.text("""
SELECT import_id FROM import_entry e WHERE person_id = ANY(:ids) AND building = ANY(:buildings)
AND NOT EXISTS (SELECT FROM import_undo u WHERE u.import_id = e.import_id AND u.state = 'done')
""")


def find_clashing_import(
    connection: Connection, principal: Principal, person_ids: Collection[UUID]
) -> ClashingImport | None:
    """Return the import that wrote most of these persons, among those that the caller may undo."""
    if not person_ids:
        return None
    buildings = repository.list_buildings(connection, require_import_community(principal, correct=False))
    entries = repository.select_for(connection, _ENTRIES, set(person_ids), buildings=buildings)
    counts = Counter(row.import_id for row in entries)
    now = connection.scalar(_NOW)
    found = [
        ClashingImport(import_id=key, imported_at=each.imported_at, rows=counts[key])
        for key, each in repository.Records.find(connection, list(counts)).items()
        if may_import(principal, each) and is_recent(each, now)
    ]
    return max(found, key=lambda each: (each.rows, each.imported_at), default=None)
