"""The rules by which communities decide."""

from chassis.features import Feature
from services.governance.rule import queries

RULES = Feature(queries=queries.QUERIES)
