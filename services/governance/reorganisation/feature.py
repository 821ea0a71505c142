"""What a reorganisation of communities does to their decisions."""

from chassis.features import Feature
from services.governance.reorganisation import handlers

REORGANISATION = Feature(
    queries=handlers.QUERIES,
    events=handlers.EVENTS,
)
