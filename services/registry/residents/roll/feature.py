"""The rolls of votes."""

from chassis.features import ONLY_IDS, Feature, impersonal, kept
from services.registry.residents.roll import attendees, elector_queries, handlers, queries

ROLLS = Feature(
    queries=(*queries.QUERIES, *elector_queries.QUERIES, *attendees.QUERIES),
    events=handlers.EVENTS,
    tables=(kept("roll_elector", "roll_listing", why=ONLY_IDS), impersonal("roll")),
)
