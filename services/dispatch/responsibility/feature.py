"""Dispatch's copy of the departments, their categories and the calendar."""

from chassis.features import Feature, impersonal
from services.dispatch.responsibility import handlers, queries

RESPONSIBILITY = Feature(
    queries=queries.QUERIES,
    events=handlers.EVENTS,
    tables=(impersonal("department", "responsibility", "vacancies", "working_hours", "working_year"),),
)
