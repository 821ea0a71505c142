"""The table of cases."""

from chassis.features import Feature
from services.intake.table import queries

TABLE = Feature(queries=queries.QUERIES)
