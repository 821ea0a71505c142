"""Party organisations, and the offers of their members."""

from chassis.features import ONLY_IDS, AfterChanges, Feature, erased, impersonal, kept
from services.registry.care.party import departures, handlers, queries
from services.registry.care.party.matters import MATTERS
from services.registry.hooks import (
    APPLY_PERSON_CHANGES,
    DELETE_ROWS,
    DELETE_UNREADABLE,
    ENCRYPTED_TABLES,
    END_ROLES,
    EncryptedTable,
)

PARTY = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(AfterChanges("release_left_secretaries", departures.release_left_secretaries, seconds=5.0),),
    tables=(
        erased("party_offer"),
        kept("party_secretary", why=ONLY_IDS),
        impersonal("party_link", "party_unit"),
    ),
    matters=MATTERS,
    hooks=(
        APPLY_PERSON_CHANGES.attach(departures.apply_person_changes),
        END_ROLES.attach(departures.report_deleted),
        DELETE_ROWS.attach("DELETE FROM party_offer WHERE person_id = ANY(:ids)"),
        ENCRYPTED_TABLES.attach(EncryptedTable("party_offer", "offer_id", ("terms", "services"))),
        DELETE_UNREADABLE.attach("DELETE FROM party_offer WHERE least(terms, services) < :oldest"),
    ),
)
