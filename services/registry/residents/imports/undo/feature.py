"""The undoing of imports."""

from chassis.features import AfterChanges, Feature, erased, kept
from chassis.features.matters import NoOpenMatters
from services.registry.hooks import (
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    PLACE_CASE,
    EncryptedTable,
)
from services.registry.residents.imports.undo import handlers, queries

_MARK_BUILDING = """
UPDATE import_entry SET is_in_case = true WHERE entry_id IN (
    SELECT entry_id FROM import_entry WHERE person_id IS NULL AND building = :building AND NOT is_in_case
    FOR UPDATE SKIP LOCKED
)
"""

IMPORT_UNDO = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(AfterChanges("undo_imports", handlers.UNDOS.run_queued, seconds=1.0, eager=True),),
    tables=(
        erased("import_entry"),
        kept(
            "import_record",
            "import_undo",
            why="it is about members of staff in their work, for which they have to answer",
        ),
    ),
    matters=NoOpenMatters(
        "What an import wrote is compared with the register as it stands when it is undone."
    ),
    hooks=(
        PLACE_CASE.attach(_MARK_BUILDING),
        DELETE_ROWS.attach("DELETE FROM import_entry WHERE person_id = ANY(:ids)"),
        ENCRYPTED_TABLES.attach(EncryptedTable("import_entry", "entry_id", ("content",))),
        DELETE_UNREADABLE.attach("DELETE FROM import_entry WHERE content < :oldest"),
    ),
)
