"""Governance's copy of registry's reference data."""

from chassis.features import Feature, impersonal
from services.governance.reference import handlers, queries

REFERENCE = Feature(
    queries=queries.QUERIES,
    events=handlers.EVENTS,
    tables=(
        impersonal(
            "category",
            "community",
            "department",
            "district",
            "grid",
            "reorganisation",
            "reorganised_community",
        ),
    ),
)
