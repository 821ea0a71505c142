"""Counts the cases of recurring problems at read time.

A case that becomes confidential therefore disappears from its problem at once.
"""

from collections.abc import Callable
from functools import partial
from typing import Any
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import aggregate_order_by

from chassis.data.clock import cell_now
from chassis.data.sql import Condition, Expression, Query, equals_any, fetch_values, inline, text_at
from chassis.data.working_years import read_calendar
from chassis.principal import Principal
from chassis.refusal import Invalid, NotFound
from contracts.intake.recurring_queries import ListRecurringProblems
from contracts.intake.titles import build_headline
from contracts.intake.views.recurring import ProblemSummary
from contracts.procedures import UNRESTRICTED
from contracts.registry.events import UNKNOWN_PLACE
from services.intake.case.lifecycle.time_limits import compute_conference_due
from services.intake.case.model.tables import cases
from services.intake.recurring.eligibility import ELIGIBLE, load_eligibility_params
from services.intake.recurring.problem import MIN_CASES, PERIOD
from services.intake.recurring.repository import problems
from services.visibility import get_visibility

_READS = sa.bindparam("reads", type_=sa.Boolean)
_DISMISSED, _REFERRED = inline("dismissed"), inline("referred")


def select_members() -> sa.Subquery:
    """Select the cases of the recurring problems, with one row for each problem and case.

    Problems with fewer cases than the bind parameter `shortest` are left out.
    """
    p = problems.c
    case_id = sa.cast(sa.func.jsonb_array_elements_text(p.case_ids), sa.Uuid)
    return (
        sa.select(p.problem_id, p.status, p.place, (p.decisions != inline("[]")).label("is_decided"))
        .add_columns(case_id.label("case_id"))
        .where(sa.func.jsonb_array_length(p.case_ids) >= sa.bindparam("shortest", type_=sa.Integer))
        .subquery("members")
    )


def _select_counted() -> sa.Subquery:
    """Select each problem with the counts of those of its cases that the caller may see."""
    members = select_members()
    member = members.c
    # The lateral join looks each case up by its key. PostgreSQL cannot tell how few members there are, and
    # would otherwise read all cases twice.
    found = sa.select(ELIGIBLE).where(ELIGIBLE.c.case_id == member.case_id).limit(inline(1)).lateral("found")
    c, count = found.c, sa.func.count()
    recent, previous = (sa.bindparam(name, type_=c.reported_at.type) for name in ("recent", "previous"))
    # The place is shown only if it stands in a text that the caller may read.
    shows_place = sa.and_(_READS, sa.func.bool_or(sa.func.strpos(c.text, member.place) > inline(0)))
    newest_first = aggregate_order_by(member.case_id, c.reported_at.desc(), member.case_id)
    commonest_known_place = sa.func.mode().within_group(sa.func.nullif(c.grid, inline(UNKNOWN_PLACE)))
    local = sa.select(cases.c.case_id).where(equals_any(cases.c.community, "communities"))
    return (
        sa.select(
            member.problem_id,
            member.status,
            sa.case((shows_place, member.place), else_=inline("")).label("place"),
            sa.func.coalesce(commonest_known_place, inline(UNKNOWN_PLACE)).label("grid"),
            sa.func.mode().within_group(c.category).label("category"),
            sa.func.array_agg(newest_first).label("case_ids"),
            count.label("size"),
            count.filter(c.closed_at.is_(None), c.aside_at.is_(None)).label("open"),
            count.filter(c.reported_at > recent).label("recent"),
            count.filter(c.reported_at > previous, c.reported_at <= recent).label("previous"),
        )
        .join_from(members, found, c.case_id == member.case_id)
        .where(sa.or_(sa.bindparam("district", type_=sa.Boolean), member.case_id.in_(local)))
        .group_by(member.problem_id, member.status, member.place)
        .having(sa.or_(count >= sa.bindparam("fewest"), sa.func.bool_or(member.is_decided)))
        .subquery("counted")
    )


_COUNTED = _select_counted()


def _select_summaries(condition: Condition, rank: Callable[[Any], Expression]) -> Query:
    """Select a page of the problems that meet a condition. `rank` computes the sort key from the columns."""
    found = sa.select(_COUNTED).where(condition).order_by(rank(_COUNTED.c).desc(), _COUNTED.c.problem_id)
    limit, offset = (sa.bindparam(name, type_=sa.BigInteger) for name in ("limit", "offset"))
    page = found.limit(limit).offset(offset).subquery("page")
    excerpt = sa.select(sa.case((_READS, cases.c.text), else_=inline(""))).where(
        cases.c.case_id == page.c.case_ids[inline(1)]
    )
    decision = sa.func.jsonb_array_elements(problems.c.decisions).column_valued(
        "decision", joins_implicitly=True
    )
    referred_at = (
        sa.select(sa.func.max(sa.cast(text_at(decision, "at"), cases.c.reported_at.type)))
        .select_from(problems)
        .where(problems.c.problem_id == page.c.problem_id, problems.c.status == _REFERRED)
        .where(text_at(decision, "step") == _REFERRED)
    )
    return sa.select(page, excerpt.label("excerpt"), referred_at.label("referred_at")).order_by(
        rank(page.c).desc(), page.c.problem_id
    )


_STATUS = _COUNTED.c.status
_IS_SHOWN = _STATUS.is_distinct_from(_DISMISSED)
_VIEWS = {
    "largest": _select_summaries(_IS_SHOWN, lambda c: c.size),
    "growing": _select_summaries(
        sa.and_(_IS_SHOWN, _COUNTED.c.recent > _COUNTED.c.previous), lambda c: c.recent - c.previous
    ),
    "referred": _select_summaries(_STATUS == _REFERRED, lambda c: c.size),
    "taken_up": _select_summaries(_STATUS != _DISMISSED, lambda c: c.recent),
    "dismissed": _select_summaries(_STATUS == _DISMISSED, lambda c: c.recent),
}
_ONE = _select_summaries(_COUNTED.c.problem_id == sa.bindparam("problem_id"), lambda c: c.size)
_NTH_LONGEST = sa.text("""
SELECT jsonb_array_length(case_ids) AS length FROM recurring_problem WHERE status IS DISTINCT FROM 'dismissed'
ORDER BY length DESC LIMIT 1 OFFSET :offset
""")
_ANY_REFERRED = sa.text("SELECT EXISTS (SELECT FROM recurring_problem WHERE status = 'referred')")


def list_summaries(
    connection: Connection, principal: Principal, query: ListRecurringProblems
) -> list[ProblemSummary]:
    """Return a page of problems, and the first of the next page. Raises: Invalid."""
    if query.view not in _VIEWS:
        raise Invalid("not one of the choices", field="view")
    if query.view == "largest" and get_visibility(principal).district:
        return _list_largest(connection, principal, limit=query.limit + 1, offset=query.offset)
    return _read_summaries(
        connection, principal, _VIEWS[query.view], limit=query.limit + 1, offset=query.offset
    )


def _list_largest(
    connection: Connection, principal: Principal, *, limit: int, offset: int
) -> list[ProblemSummary]:
    """Return a page of the largest problems, without counting the many small ones if possible.

    A problem never has more cases than its stored list. So if the last problem of a full page has `shortest`
    cases, problems with shorter lists need not be counted. Twice as many problems as fit on the page are
    counted, because some may have shrunk.
    """
    read = partial(_read_summaries, connection, principal, _VIEWS["largest"], limit=limit, offset=offset)
    shortest = connection.scalar(_NTH_LONGEST, {"offset": 2 * (offset + limit)}) or 0
    found = read(shortest=shortest)
    if shortest and (len(found) < limit or len(found[-1].case_ids) < shortest):
        return read(shortest=0)
    return found


def get_summary(connection: Connection, principal: Principal, problem_id: UUID) -> ProblemSummary:
    """Return a problem that the caller may see. Raises: NotFound."""
    found = _read_summaries(connection, principal, _ONE, problem_id=problem_id, limit=1, offset=0)
    if not found:
        raise NotFound
    return found[0]


def list_referred(connection: Connection, principal: Principal) -> list[ProblemSummary]:
    """Return all problems that wait for the joint conference."""
    if not connection.scalar(_ANY_REFERRED):
        return []
    return _read_summaries(connection, principal, _VIEWS["referred"], limit=None, offset=0)


def _read_summaries(
    connection: Connection, principal: Principal, query: Query, **params: object
) -> list[ProblemSummary]:
    """Run one of the views' queries for a caller, and add the due time of each referred problem."""
    visible = get_visibility(principal)
    now = cell_now(connection)
    parameters = {
        **load_eligibility_params(connection, is_centre=visible.confidential),
        "district": visible.district,
        "communities": [visible.community or "", *visible.inherited],
        "recent": now - PERIOD,
        "previous": now - 2 * PERIOD,
        "fewest": MIN_CASES,
        "shortest": 0,
        "reads": principal.has(*UNRESTRICTED.rules.reads),
    }
    found = fetch_values(connection, ProblemSummary, query, parameters | params)
    calendar = read_calendar(connection)
    return [
        msgspec.structs.replace(
            each,
            excerpt=build_headline(each.excerpt),
            due_at=compute_conference_due(each.referred_at, calendar).at if each.referred_at else None,
        )
        for each in found
    ]
