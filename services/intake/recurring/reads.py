"""Counts recurring problems when they are read, so a case that turns confidential leaves them at once."""

from functools import partial
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.working_years import calendar_of
from chassis.principal import Principal
from chassis.refusal import Invalid, NotFound
from contracts.intake.recurring_queries import ListRecurringProblems
from contracts.intake.views.recurring import ProblemSummary
from contracts.limits import EXCERPT_CHARACTERS
from contracts.procedures import Procedure
from services.intake.case.authority import as_reader, visibility_of
from services.intake.case.lists.conditions import PROCEDURE
from services.intake.case.time_limits import conference_due
from services.intake.recurring.problem import FEWEST_CASES, PERIOD
from services.intake.recurring.repository import ELIGIBLE, eligibility

# The place is shown only if it stands in a text that the caller may read. The lateral join looks each case
# up by its key: PostgreSQL cannot tell how few members there are, and would read all cases twice.
_SUMMARIES = f"""
SELECT page.*, (
    SELECT CASE WHEN {PROCEDURE} = '{Procedure.REPAIR}' OR :centre THEN left(text, :excerpt) ELSE '' END
    FROM cases AS c WHERE case_id = page.case_ids[1]
) AS excerpt, (
    SELECT max(CAST(decision ->> 'at' AS timestamptz))
    FROM recurring_problem AS p, jsonb_array_elements(p.decisions) AS decision
    WHERE p.problem_id = page.problem_id AND p.status = 'referred' AND decision ->> 'step' = 'referred'
) AS referred_at FROM (
SELECT * FROM (
    SELECT problem_id, status,
        CASE WHEN :excerpt > 0 AND bool_or(strpos(text, place) > 0) THEN place ELSE '' END AS place,
        mode() WITHIN GROUP (ORDER BY grid) AS grid, mode() WITHIN GROUP (ORDER BY category) AS category,
        array_agg(case_id ORDER BY reported_at DESC, case_id) AS case_ids, count(*) AS size,
        count(*) FILTER (WHERE closed_at IS NULL AND aside_at IS NULL) AS open,
        count(*) FILTER (WHERE reported_at > :recent) AS recent,
        count(*) FILTER (WHERE reported_at > :previous AND reported_at <= :recent) AS previous
    FROM (SELECT problem_id, status, place, decisions <> '[]' AS is_decided,
        CAST(jsonb_array_elements_text(case_ids) AS uuid) AS case_id FROM recurring_problem
        WHERE jsonb_array_length(case_ids) >= :shortest) AS members
    JOIN LATERAL (SELECT * FROM {ELIGIBLE} WHERE case_id = members.case_id LIMIT 1) AS found USING (case_id)
    WHERE :district OR members.case_id IN (SELECT case_id FROM cases WHERE community = ANY(:communities))
    GROUP BY problem_id, status, members.place HAVING count(*) >= :fewest OR bool_or(is_decided)
) AS counted WHERE {{where}} ORDER BY {{order}} DESC, problem_id LIMIT :limit OFFSET :offset
) AS page ORDER BY {{order}} DESC, problem_id
"""  # noqa: S608 - constants
_SHOWN = "status IS DISTINCT FROM 'dismissed'"
_VIEWS = {
    "largest": _SUMMARIES.format(where=_SHOWN, order="size"),
    "growing": _SUMMARIES.format(where=f"{_SHOWN} AND recent > previous", order="recent - previous"),
    "referred": _SUMMARIES.format(where="status = 'referred'", order="size"),
    "taken_up": _SUMMARIES.format(where="status <> 'dismissed'", order="recent"),
    "dismissed": _SUMMARIES.format(where="status = 'dismissed'", order="recent"),
}
_NTH_LONGEST = sa.text(f"""
SELECT jsonb_array_length(case_ids) AS length FROM recurring_problem WHERE {_SHOWN}
ORDER BY length DESC LIMIT 1 OFFSET :offset
""")  # noqa: S608 - a constant
_ANY_REFERRED = sa.text("SELECT EXISTS (SELECT FROM recurring_problem WHERE status = 'referred')")
_ONE = _SUMMARIES.format(where="problem_id = :problem_id", order="size")


def summaries(
    connection: Connection, principal: Principal, query: ListRecurringProblems
) -> list[ProblemSummary]:
    """Return a page of problems, and the first of the next page. Raises: Invalid."""
    if query.view not in _VIEWS:
        raise Invalid("not one of the choices", field="view")
    if query.view == "largest" and visibility_of(principal).district:
        return _largest(connection, principal, limit=query.limit + 1, offset=query.offset)
    return _read(connection, principal, _VIEWS[query.view], limit=query.limit + 1, offset=query.offset)


def _largest(
    connection: Connection, principal: Principal, *, limit: int, offset: int
) -> list[ProblemSummary]:
    """Return a page of the largest problems, without counting the many small ones if possible.

    No problem is larger than its stored list of cases, so those with shorter lists cannot be on a full page
    whose last problem has `shortest` cases. Twice the page is counted, in case some have shrunk.
    """
    read = partial(_read, connection, principal, _VIEWS["largest"], limit=limit, offset=offset)
    shortest = connection.scalar(_NTH_LONGEST, {"offset": 2 * (offset + limit)}) or 0
    found = read(shortest=shortest)
    if shortest and (len(found) < limit or len(found[-1].case_ids) < shortest):
        return read(shortest=0)
    return found


def summary(connection: Connection, principal: Principal, problem_id: UUID) -> ProblemSummary:
    """Return a problem that the caller may see. Raises: NotFound."""
    found = _read(connection, principal, _ONE, problem_id=problem_id, limit=1, offset=0)
    if not found:
        raise NotFound
    return found[0]


def referred(connection: Connection, principal: Principal) -> list[ProblemSummary]:
    """Return all problems that wait for the joint conference."""
    if not connection.scalar(_ANY_REFERRED):
        return []
    return _read(connection, principal, _VIEWS["referred"], limit=None, offset=0)


def _read(connection: Connection, principal: Principal, sql: str, **given: object) -> list[ProblemSummary]:
    visible, now = visibility_of(principal), cell_now(connection)
    parameters = {
        "centre": visible.confidential,
        "district": visible.district,
        "communities": [visible.community or "", *visible.inherited],
        "recent": now - PERIOD,
        "previous": now - 2 * PERIOD,
        "fewest": FEWEST_CASES,
        "shortest": 0,
        "excerpt": EXCERPT_CHARACTERS if as_reader(principal).roles else 0,
    }
    rows = connection.execute(sa.text(sql), {**eligibility(connection), **parameters, **given})
    found = [msgspec.convert(dict(row), ProblemSummary) for row in rows.mappings()]
    calendar = calendar_of(connection)
    return [
        msgspec.structs.replace(each, due_at=conference_due(each.referred_at, calendar).at)
        if each.referred_at
        else each
        for each in found
    ]
