"""The bulletin, weights and frozen months."""

from chassis.features import NAMES_STAFF, Feature, NoOpenMatters, kept
from services.intake.bulletin import handlers, queries

BULLETIN = Feature(
    commands=handlers.COMMANDS,
    queries=queries.QUERIES,
    tables=(kept("assessment_weights", "frozen_month", why=NAMES_STAFF),),
    matters=NoOpenMatters("Weights and frozen months are the district's, whoever entered them."),
)
