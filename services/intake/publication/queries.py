"""The public query for the published fields of individual cases."""

from chassis.data import direct
from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import PublishedCase, PublishedCases
from services.intake.case.lists.private_matters import HIDES_PLACE, IS_PRIVATE, IS_WITHHELD

MOST = 1_000
_ENDED = "coalesce(closed_at, aside_at)"
_CASES = f"""
SELECT number, state, {_ENDED} IS NULL AS open, reported_at,
    CASE WHEN {HIDES_PLACE} THEN '' ELSE community END AS community,
    CASE WHEN {HIDES_PLACE} THEN '' ELSE grid END AS grid,
    CASE WHEN NOT {IS_WITHHELD} THEN category END AS category,
    CASE WHEN NOT {IS_WITHHELD} THEN lead END AS lead,
    coalesce({_ENDED}, updated_at) AS updated_at, CASE WHEN NOT {IS_WITHHELD} THEN due_at END AS due_at
FROM cases c WHERE {{terms}} ORDER BY reported_at DESC, case_id DESC LIMIT %(limit)s OFFSET %(offset)s
"""  # noqa: S608 - our own words
_NAMED = {"numbers": "number = ANY(%(numbers)s)", "case_ids": "case_id = ANY(%(case_ids)s)"}
_FILTERS = {
    "since": "reported_at >= %(since)s",
    "until": "reported_at < %(until)s",
    "categories": "category = ANY(%(categories)s)",
    "open": f"({_ENDED} IS NULL) = %(open)s",
}


def published_cases(database: Database, query: ListPublishedCases) -> PublishedCases:
    """Return the published fields of cases. A private matter is found only by its number or id."""
    asked = {name: getattr(query, name) for name in (*_NAMED, *_FILTERS)}
    params = {name: value for name, value in asked.items() if value not in (None, ())}
    # Whoever names cases gets them, whatever else is asked for.
    named = [_NAMED[name] for name in params if name in _NAMED]
    terms = named or [f"NOT {IS_PRIVATE}", *(_FILTERS[name] for name in params)]
    values = {name: list(value) if isinstance(value, tuple) else value for name, value in params.items()}
    page = {"limit": max(0, min(query.limit, MOST)), "offset": max(0, query.offset)}
    sql = _CASES.format(terms=" AND ".join(terms))
    with database.reading() as connection:
        return PublishedCases(items=tuple(direct.values(connection, PublishedCase, sql, {**values, **page})))


QUERIES = (answer_anyone(ListPublishedCases, published_cases),)
