"""What concerns the whole of dispatch: blacking out words in orders."""

from chassis.features import Feature
from services.dispatch import erasure

GENERAL = Feature(queries=erasure.QUERIES)
