"""Agreements between communities and local organisations."""

from chassis.features import Feature, kept
from services.registry.care.agreements import handlers, queries

AGREEMENTS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("agreement"),),
)
