"""Notes of staff on cases."""

from chassis.features import Feature, erased
from services.intake.note import handlers, queries

NOTES = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(erased("case_note"),),
)
