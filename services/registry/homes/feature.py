"""The pages of a person, a household and a building."""

from chassis.features import Feature
from services.registry.homes import details, history

HOMES = Feature(queries=(*details.QUERIES, *history.QUERIES))
