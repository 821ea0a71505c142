"""The overview of the district's current cases."""

from chassis.features import AfterChanges, Feature, impersonal
from services.intake.overview import queries
from services.intake.overview.following import refresh_current_cases

OVERVIEW = Feature(
    queries=queries.QUERIES,
    timers=(AfterChanges("follow_cases", refresh_current_cases, seconds=5.0),),
    tables=(impersonal("current_case", "current_cursor"),),
)
