"""Requests about one's own data, the deletion of persons, and key rotation."""

from chassis.features import Every, Feature, erased, impersonal, kept
from services.registry.privacy import deletion, erasures, handlers, key_rotation, own_data, queries

PRIVACY = Feature(
    commands=handlers.COMMANDS,
    queries=(*own_data.QUERIES, *erasures.QUERIES, *handlers.QUERIES, *queries.QUERIES),
    timers=(
        Every("keep_deleted", deletion.reapply_deletions, seconds=5.0, eager=True),
        Every("reseal", key_rotation.reseal, seconds=60.0),
    ),
    tables=(
        erased("data_request"),
        kept("person_deletion", "person_to_erase"),
        impersonal("recorded_erasure"),
    ),
)
