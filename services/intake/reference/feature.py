"""Intake's copy of registry's reference data."""

from chassis.features import NAMES_STAFF, Feature, NoOpenMatters, impersonal, kept
from services.intake.reference import handlers, queries

REFERENCE = Feature(
    queries=queries.QUERIES,
    events=handlers.EVENTS,
    tables=(
        kept("public_categories", why=NAMES_STAFF),
        kept("local_staff", why="it has only those in office, and registry replaces it when one leaves"),
        impersonal("vacancies"),
        impersonal("categories", "departments", "grid_change", "places", "working_hours", "working_year"),
    ),
    matters=NoOpenMatters("It holds copies of reference data, and settings."),
)
