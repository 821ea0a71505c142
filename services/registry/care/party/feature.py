"""Party organisations, and the offers of their members."""

from chassis.features import ONLY_IDS, Every, Feature, erased, impersonal, kept
from services.registry.care.party import handlers, queries

PARTY = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    timers=(Every("end_left_offers", handlers.end_left_offers, seconds=3600.0),),
    tables=(
        erased("party_offer"),
        kept("party_secretary", why=ONLY_IDS),
        impersonal("party_link", "party_unit"),
    ),
)
