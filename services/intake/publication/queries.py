"""The public query for the published fields of individual cases."""

from collections.abc import Iterator
from uuid import UUID

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import Condition, bigint, equals_any, fetch_values, inline
from chassis.processing.queries import answer_in_context
from contracts.intake.queries import ListPublishedCases
from contracts.intake.views.cases import PublishedCase, PublishedCases
from services.intake.case.model.expressions import IS_PUBLIC, IS_WITHHELD, MEANING
from services.intake.case.model.tables import cases, timeline
from services.intake.reference.public_categories import load_public_params

MAX_PAGE_SIZE = 1_000
c = cases.c
_ENDED_AT = sa.func.coalesce(c.closed_at, c.aside_at)
_CASES = sa.select(
    c.number,
    c.state,
    _ENDED_AT.is_(None).label("open"),
    c.reported_at,
    *(sa.case((IS_PUBLIC, each), else_=inline("")).label(each.name) for each in (c.community, c.grid)),
    *(sa.case((~IS_WITHHELD, each)).label(each.name) for each in (c.category, c.lead, c.due_at)),
    sa.case((~IS_WITHHELD, MEANING)).label("meaning"),
    sa.func.coalesce(_ENDED_AT, c.updated_at).label("updated_at"),
).order_by(c.reported_at.desc(), c.case_id.desc())
_REPORT = sa.exists().where(timeline.c.case_id == c.case_id, timeline.c.position == inline(1))


def list_published_cases(
    database: Database, query: ListPublishedCases, program: UUID | None = None
) -> PublishedCases:
    """Return the published fields of public cases. A `program` also finds its own reports by number or id."""
    page = _CASES.where(*_list_conditions(query, program))
    page = page.limit(max(0, min(query.limit, MAX_PAGE_SIZE))).offset(bigint(max(0, query.offset)))
    with database.reading() as connection:
        params = load_public_params(connection)
        return PublishedCases(items=tuple(fetch_values(connection, PublishedCase, page, params)))


def _list_conditions(query: ListPublishedCases, program: UUID | None) -> Iterator[Condition]:
    """Yield the conditions of a query. If it names cases, its other filters are ignored."""
    if query.numbers or query.case_ids:
        yield equals_any(c.number, query.numbers) if query.numbers else equals_any(c.case_id, query.case_ids)
        yield IS_PUBLIC if program is None else IS_PUBLIC | _REPORT.where(timeline.c.actor == program)
        return
    yield IS_PUBLIC
    if query.since is not None:
        yield c.reported_at >= query.since
    if query.until is not None:
        yield c.reported_at < query.until
    if query.categories:
        yield equals_any(c.category, query.categories)
    if query.open is not None:
        yield _ENDED_AT.is_(None) if query.open else _ENDED_AT.is_not(None)


def _answer(database: Database, context: Context, query: ListPublishedCases) -> PublishedCases:
    caller = context.principal
    return list_published_cases(database, query, caller.account if caller and caller.is_program else None)


QUERIES = (answer_in_context(ListPublishedCases, _answer),)
