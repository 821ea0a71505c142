"""Notify's copy of accounts, places, categories and rolls."""

from chassis.features import ONLY_IDS, Feature, NoOpenMatters, impersonal, kept
from services.notify.reference import handlers, queries

REFERENCE = Feature(
    queries=queries.QUERIES,
    events=handlers.EVENTS,
    tables=(kept("account", "addressee", "electorate", why=ONLY_IDS), impersonal("category", "grid")),
    matters=NoOpenMatters("It holds copies of accounts, places and rolls, which registry keeps up to date."),
)
