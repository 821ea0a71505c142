"""Lists recent imports, and shows what undoing one would do."""

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import NotFound
from contracts.registry.queries.imports import ListImports
from contracts.registry.views.import_undo import (
    KeptReason,
    KeptRecord,
    RecentImport,
    RecentImports,
    UndoCounts,
    UndoPreview,
    UndoState,
    UndoView,
)
from services.registry.places.locating import join_names
from services.registry.residents.imports.undo import repository
from services.registry.residents.imports.undo.entry import UNDO_WITHIN, Entry, PersonWritten
from services.registry.residents.imports.undo.handlers import is_recent, may_import
from services.registry.residents.imports.undo.planning import UndoPlan, plan_undo
from services.registry.residents.imports.undo.reversal import list_withdrawn
from services.registry.residents.people.authority import require_import_community
from services.registry.residents.people.masking import mask_name

PAGE_SIZE, MAX_KEPT = 20, 500
_NOW = sa.text("SELECT cell_now()")
_ADDRESSES = sa.text("""
SELECT p.code, CASE p.tier WHEN 'building' THEN ARRAY[p.name_zh]
    ELSE ARRAY[building.name_zh, doorway.name_zh, p.name_zh] END
FROM place p JOIN place doorway ON doorway.code = p.parent
JOIN place building ON building.code = doorway.parent WHERE p.code = ANY(:ids)
""")


def list_imports(database: Database, principal: Principal, query: ListImports) -> RecentImports:
    """Return the imports into the caller's community, or into the district. Raises: Forbidden, NotFound."""
    community = require_import_community(principal, correct=False)
    with database.reading() as connection:
        buildings = repository.list_buildings(connection, community)
        found = repository.list_records(
            connection,
            community,
            buildings,
            import_id=query.import_id,
            before=query.before,
            limit=PAGE_SIZE + 1,
        )
        if query.import_id is not None and not found:
            raise NotFound
        records = found[:PAGE_SIZE]
        now = connection.scalar(_NOW)
        allowed = [each.import_id for each in records if may_import(principal, each) and is_recent(each, now)]
        open_ids = repository.filter_with_entries(connection, allowed, buildings)
        undos = repository.list_undos(connection, [each.import_id for each in records])
        names = repository.find_names(
            connection, {each.imported_by for each in records} | {row.subject for row in undos}
        )
        preview = None
        if query.import_id in open_ids:
            preview = _build_preview(connection, plan_undo(connection, records[0], buildings))
            if community is None:
                preview = _withhold(preview, is_own=records[0].imported_by == principal.subject)
    items = tuple(
        RecentImport(
            import_id=each.import_id,
            kind=each.kind,
            imported_at=each.imported_at,
            imported_by=names.get(each.imported_by),
            added=each.added,
            changed=each.changed,
            undo_until=each.imported_at + UNDO_WITHIN,
            may_undo=each.import_id in open_ids,
            undos=tuple(
                UndoView(
                    requested_at=row.requested_at,
                    requested_by=names.get(row.subject),
                    state=UndoState(row.state),
                    counts=None if row.counts is None else msgspec.convert(row.counts, UndoCounts),
                )
                for row in undos
                if row.import_id == each.import_id
            ),
        )
        for each in records
    )
    return RecentImports(items=items, more=len(found) > PAGE_SIZE, preview=preview)


def _build_preview(connection: Connection, plan: UndoPlan) -> UndoPreview:
    kept = [each for each in plan.entries if each.entry_id in plan.kept]
    kept.sort(key=lambda each: (each.person_id is None, each.content.place, each.entry_id))
    kept = kept[:MAX_KEPT]
    rows = repository.select_for(connection, _ADDRESSES, {each.content.place for each in kept})
    addresses = {row[0]: join_names(row[1]) or "" for row in rows}
    return UndoPreview(
        counts=plan.count(),
        kept=tuple(_describe(each, plan, addresses.get(each.content.place, "")) for each in kept),
    )


def _withhold(preview: UndoPreview, *, is_own: bool) -> UndoPreview:
    """Return an operator's preview: it hides who is visited, and the names in other people's imports."""
    kept = (
        msgspec.structs.replace(
            each,
            name=each.name if is_own else None,
            reason=KeptReason.IN_USE if each.reason is KeptReason.VISITED else each.reason,
        )
        for each in preview.kept
    )
    return msgspec.structs.replace(preview, kept=tuple(kept))


def _describe(entry: Entry, plan: UndoPlan, address: str) -> KeptRecord:
    """Describe a record by the name and home that it was imported with, wherever the person lives now."""
    written, reason = entry.content, plan.kept[entry.entry_id]
    if not isinstance(written, PersonWritten):
        return KeptRecord(name=None, address=address, reason=reason)
    present = plan.standings[written.person_id].person
    withdrawn = list_withdrawn(present, plan.reversals[written.person_id].person or present)
    return KeptRecord(name=mask_name(written.after.name), address=address, reason=reason, withdrawn=withdrawn)


QUERIES = (answer(ListImports, list_imports),)
