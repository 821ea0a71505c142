"""Reorganisations of communities and grids."""

from chassis.features import Feature, WhenDue, kept
from services.registry.reorganisation import chart, enactment, handlers, queries

REORGANISATION = Feature(
    commands=handlers.COMMANDS,
    queries=(*queries.QUERIES, *chart.QUERIES),
    timers=(WhenDue("reorganise", enactment.enact_due),),
    tables=(kept("reorganisation"),),
)
