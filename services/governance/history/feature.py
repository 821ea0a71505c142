"""The decisions in the history of a building."""

from chassis.features import Feature
from services.governance.history import queries

HISTORY = Feature(queries=queries.QUERIES)
