"""Places, departments, categories, the calendar and the district's profile."""

from chassis.features import (
    NAMES_STAFF,
    NO_DEADLINE,
    Every,
    Feature,
    NoOpenMatters,
    WhenDue,
    impersonal,
    kept,
)
from services.registry.places import locating
from services.registry.places.calendar import queries as calendar_queries
from services.registry.places.calendar.handlers import measure_unpublished
from services.registry.places.departments import handlers as department_handlers
from services.registry.places.district import handlers as district_handlers
from services.registry.places.district import queries as district_queries
from services.registry.places.organisation import queries as organisation_queries
from services.registry.places.outlines import queries as outline_queries
from services.registry.places.reference import handlers as reference_handlers
from services.registry.places.reference import outline_files
from services.registry.places.reference import queries as reference_queries

PLACES = Feature(
    commands=(
        *outline_files.COMMANDS,
        *reference_handlers.COMMANDS,
        *district_handlers.COMMANDS,
        *department_handlers.COMMANDS,
    ),
    queries=(
        *organisation_queries.QUERIES,
        *district_queries.QUERIES,
        *department_handlers.QUERIES,
        *outline_queries.QUERIES,
        *outline_files.QUERIES,
        *locating.QUERIES,
        *calendar_queries.QUERIES,
        *reference_queries.QUERIES,
    ),
    timers=(
        WhenDue("apply_reference_changes", reference_handlers.apply_due, wakes_at=NO_DEADLINE),
        Every("measure_calendar", measure_unpublished, seconds=60.0),
    ),
    tables=(
        kept("reference_version", why=NAMES_STAFF),
        impersonal(
            "community_body", "grouped_household", "place", "place_outline", "removed_place", "resident_group"
        ),
        impersonal("moved_building"),
        impersonal("calendar_year", "category", "department", "district_profile", "working_hours"),
    ),
    matters=NoOpenMatters("Places are reference data, and their versions only record who made them."),
)
