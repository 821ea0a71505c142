"""Reorganisations of communities and grids."""

from chassis.features import NO_DEADLINE, Feature, NoOpenMatters, WhenDue, kept
from services.registry.reorganisation import buildings, chart, enactment, handlers, queries

REORGANISATION = Feature(
    commands=handlers.COMMANDS,
    queries=(*queries.QUERIES, *chart.QUERIES),
    timers=(
        WhenDue("reorganise", enactment.enact_due, wakes_at=NO_DEADLINE),
        WhenDue("transfer_buildings", buildings.apply_building_transfers, wakes_at=NO_DEADLINE),
    ),
    tables=(kept("reorganisation"),),
    matters=NoOpenMatters(
        "A plan belongs to the district, and is checked against the staff and the places of the day on "
        "which it comes into force."
    ),
)
