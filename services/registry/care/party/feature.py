"""Party organisations, and the offers of their members."""

from chassis.features import ONLY_IDS, Every, Feature, erased, impersonal, kept
from services.registry.care.party import handlers, queries
from services.registry.hooks import DELETE_ROWS, DELETE_UNREADABLE, ENCRYPTED_TABLES, EncryptedTable

PARTY = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(Every("end_left_offers", handlers.end_offers_of_departed, seconds=3600.0),),
    tables=(
        erased("party_offer"),
        kept("party_secretary", why=ONLY_IDS),
        impersonal("party_link", "party_unit"),
    ),
    hooks=(
        DELETE_ROWS.attach("DELETE FROM party_offer WHERE person_id = ANY(:ids)"),
        ENCRYPTED_TABLES.attach(EncryptedTable("party_offer", "offer_id", ("terms", "services"))),
        DELETE_UNREADABLE.attach("DELETE FROM party_offer WHERE least(terms, services) < :oldest"),
    ),
)
