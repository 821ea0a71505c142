"""Grid workers' rounds, diaries and commitments."""

from chassis.features import Feature, erased, impersonal
from services.registry.care.rounds import (
    cards,
    cover,
    diary_handlers,
    directory,
    following,
    handlers,
    history,
    queries,
    todos,
)
from services.registry.care.rounds.matters import MATTERS
from services.registry.deleted_persons import NOBODY
from services.registry.hooks import (
    APPLY_PERSON_CHANGES,
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    ERASE_MENTIONS,
    LIST_HISTORY,
    TRANSFER_BUILDINGS,
    EncryptedTable,
)

# These delete what was written about a home while the person lived there, unless it names somebody.
_DELETE_HOME_ENTRIES = """
DELETE FROM diary_entry e USING residence r
WHERE r.person_id = ANY(:ids) AND r.household = e.household AND e.person_id IS NULL
AND r.valid_from <= e.at::date AND (r.valid_to IS NULL OR e.at::date <= r.valid_to)
"""
_DELETE_HOME_COMMITMENTS = """
DELETE FROM commitment c USING residence r
WHERE r.person_id = ANY(:ids) AND r.household = c.household AND c.person_id IS NULL
AND coalesce(c.moved_on, timezone('Asia/Shanghai', c.made_at)::date)
    <@ daterange(r.valid_from, r.valid_to, '[]')
"""
# The promises of an agreement stay, with their texts replaced.
_DELETE_UNREADABLE_COMMITMENTS = """
DELETE FROM commitment WHERE least(about, reason, errand, watch) < :oldest AND agreement_id IS NULL
"""

ROUNDS = Feature(
    commands=(*cover.COMMANDS, *handlers.COMMANDS, *diary_handlers.COMMANDS),
    queries=(*directory.QUERIES, *queries.QUERIES, *cards.QUERIES),
    tables=(erased("commitment", "diary_entry", "diary_version"), impersonal("service_card")),
    hooks=(
        LIST_HISTORY.attach(history.list_visits, history.list_errands),
        APPLY_PERSON_CHANGES.attach(following.follow_persons),
        TRANSFER_BUILDINGS.attach(following.follow_buildings),
        ERASE_MENTIONS.attach(following.report_deletion),
        DELETE_ROWS.attach(
            _DELETE_HOME_ENTRIES,
            _DELETE_HOME_COMMITMENTS,
            "DELETE FROM diary_entry WHERE person_id = ANY(:ids)",
            "DELETE FROM diary_version WHERE person_id = ANY(:ids)",
            "DELETE FROM commitment WHERE person_id = ANY(:ids)",
        ),
        ENCRYPTED_TABLES.attach(
            EncryptedTable(
                "commitment",
                "commitment_id",
                ("about", "reason", "errand", "watch"),
                replacements={"about": lambda: NOBODY, "reason": lambda: NOBODY},
            ),
            EncryptedTable("diary_entry", "entry_id", ("heard", "promise", "withdrawal_reason")),
            EncryptedTable("diary_version", "version_id", ("heard", "promise")),
        ),
        DELETE_UNREADABLE.attach(
            _DELETE_UNREADABLE_COMMITMENTS,
            "DELETE FROM diary_entry WHERE least(heard, promise, withdrawal_reason) < :oldest",
            "DELETE FROM diary_version WHERE least(heard, promise) < :oldest",
        ),
    ),
    matters=MATTERS,
    todos=todos.TODOS,
)
