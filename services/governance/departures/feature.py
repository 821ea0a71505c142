"""What deaths, moves and deletions mean for open decisions."""

from chassis.features import Feature, NoOpenMatters, kept
from services.governance.departures import handlers

DEPARTURES = Feature(
    events=handlers.EVENTS,
    tables=(kept("person_departure", why="the id of a deleted person stays, so that nobody acts in it"),),
    matters=NoOpenMatters(
        "It is a copy of who has died or left, by which the other features flag and refuse."
    ),
)
