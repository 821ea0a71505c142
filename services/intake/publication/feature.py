"""The figures and cases that are published."""

from chassis.features import Feature
from services.intake.publication import queries

PUBLICATION = Feature(queries=queries.QUERIES)
