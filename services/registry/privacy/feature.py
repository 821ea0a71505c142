"""Requests about one's own data, the deletion of persons, and key rotation."""

from chassis.features import NO_DEADLINE, Every, Feature, erased, impersonal, kept
from services.registry.hooks import (
    APPLY_PERSON_CHANGES,
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    EncryptedTable,
)
from services.registry.privacy import (
    deletion,
    erasures,
    handlers,
    key_rotation,
    own_data,
    queries,
    repository,
    todos,
)
from services.registry.privacy.matters import MATTERS

# Nobody could answer a request that was left open.
_CLOSE_REQUESTS = """
UPDATE data_request SET state = 'done' WHERE person_id = ANY(:ids) AND state IN ('open', 'checked')
"""

PRIVACY = Feature(
    commands=handlers.COMMANDS,
    queries=(*own_data.QUERIES, *erasures.QUERIES, *handlers.QUERIES, *queries.QUERIES),
    timers=(
        Every("keep_deleted", deletion.reapply_deletions, seconds=5.0, eager=True, wakes_at=NO_DEADLINE),
        Every("reseal", key_rotation.reseal, seconds=60.0),
    ),
    tables=(
        erased("data_request"),
        kept("person_deletion", "person_to_erase"),
        impersonal("recorded_erasure"),
    ),
    matters=MATTERS,
    hooks=(
        APPLY_PERSON_CHANGES.attach(repository.transfer_pending),
        DELETE_ROWS.attach(
            _CLOSE_REQUESTS,
            "UPDATE data_request SET text = NULL, answer = NULL WHERE person_id = ANY(:ids)",
        ),
        ENCRYPTED_TABLES.attach(
            EncryptedTable("data_request", "request_id", ("text", "answer")),
            EncryptedTable("person_to_erase", "person_id", ("wording",)),
        ),
        DELETE_UNREADABLE.attach(
            "UPDATE data_request SET text = NULL WHERE text < :oldest",
            "UPDATE data_request SET answer = NULL WHERE answer < :oldest",
            "UPDATE person_to_erase SET wording = NULL WHERE wording < :oldest",
        ),
    ),
    todos=todos.TODOS,
)
