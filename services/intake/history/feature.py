"""The cases in the history of a person, a household or a building."""

from chassis.features import Feature
from services.intake.history import queries

HISTORY = Feature(queries=queries.QUERIES)
