"""The rolls of votes."""

from chassis.features import ONLY_IDS, Feature, NoOpenMatters, impersonal, kept
from services.registry.residents.roll import attendees, elector_queries, handlers, owners, queries

ROLLS = Feature(
    queries=(*queries.QUERIES, *elector_queries.QUERIES, *attendees.QUERIES, *owners.QUERIES),
    events=handlers.EVENTS,
    tables=(kept("roll_elector", "roll_listing", why=ONLY_IDS), impersonal("roll")),
    matters=NoOpenMatters("A roll records who could vote on its day, and never changes."),
)
