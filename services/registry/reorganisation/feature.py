"""Reorganisations of communities and grids."""

from chassis.features import Feature, WhenDue, kept
from services.registry.reorganisation import buildings, chart, enactment, handlers, queries

REORGANISATION = Feature(
    commands=handlers.COMMANDS,
    queries=(*queries.QUERIES, *chart.QUERIES),
    timers=(
        WhenDue("reorganise", enactment.enact_due),
        WhenDue("transfer_buildings", buildings.apply_building_transfers),
    ),
    tables=(kept("reorganisation"),),
)
