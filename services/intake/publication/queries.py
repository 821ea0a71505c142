"""The public query for the published fields of individual cases."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.data.sql import Condition, bigint, equals_any, fetch_values, inline, text_at
from chassis.processing.queries import answer_anyone
from contracts.categories import Flag
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import PublishedCase, PublishedCases
from services.intake.case.model.expressions import HIDES_PLACE, IS_PRIVATE, IS_WITHHELD, MEANING, has_flag
from services.intake.case.model.tables import cases
from services.intake.reference.meanings import FIRST_MEANING, has_meaning, list_meaning_keys
from services.intake.reference.public_categories import load_public_meanings

MAX_PAGE_SIZE = 1_000
c = cases.c
_ENDED_AT = sa.func.coalesce(c.closed_at, c.aside_at)
_CASES = sa.select(
    c.number,
    c.state,
    _ENDED_AT.is_(None).label("open"),
    c.reported_at,
    *(sa.case((HIDES_PLACE, inline("")), else_=each).label(each.name) for each in (c.community, c.grid)),
    *(sa.case((~IS_WITHHELD, each)).label(each.name) for each in (c.category, c.lead, c.due_at)),
    sa.case((~IS_WITHHELD, MEANING)).label("meaning"),
    sa.func.coalesce(_ENDED_AT, c.updated_at).label("updated_at"),
).order_by(c.reported_at.desc(), c.case_id.desc())
# A category that resembles itself in its first meaning is a standard one. Any other must be chosen.
_IS_LISTED_CATEGORY = sa.or_(
    sa.and_(text_at(c.stated_traits, "resembles") == c.category, inline(FIRST_MEANING) == MEANING),
    sa.and_(has_meaning(c.category, MEANING, "meanings"), has_flag(Flag.PUBLISHABLE)),
)


def list_published_cases(database: Database, query: ListPublishedCases) -> PublishedCases:
    """Return the published fields of cases. A private matter is found only by its number or id."""
    page = _CASES.where(*_list_conditions(query))
    page = page.limit(max(0, min(query.limit, MAX_PAGE_SIZE))).offset(bigint(max(0, query.offset)))
    with database.reading() as connection:
        params = {"meanings": list_meaning_keys(load_public_meanings(connection))}
        return PublishedCases(items=tuple(fetch_values(connection, PublishedCase, page, params)))


def _list_conditions(query: ListPublishedCases) -> Iterator[Condition]:
    """Yield the conditions of a query. If it names cases, its other filters are ignored."""
    if query.numbers:
        yield equals_any(c.number, query.numbers)
    if query.case_ids:
        yield equals_any(c.case_id, query.case_ids)
    if query.numbers or query.case_ids:
        return
    yield ~IS_PRIVATE
    yield _IS_LISTED_CATEGORY
    if query.since is not None:
        yield c.reported_at >= query.since
    if query.until is not None:
        yield c.reported_at < query.until
    if query.categories:
        yield equals_any(c.category, query.categories)
    if query.open is not None:
        yield _ENDED_AT.is_(None) if query.open else _ENDED_AT.is_not(None)


QUERIES = (answer_anyone(ListPublishedCases, list_published_cases),)
