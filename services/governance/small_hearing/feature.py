"""Small hearings among neighbours."""

from chassis.features import Feature, kept
from services.governance.small_hearing import handlers, queries

SMALL_HEARINGS = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("small_hearing"),),
)
