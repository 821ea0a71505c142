"""Queries for the posted reports, and for governance's part of a draft."""

import sqlalchemy as sa

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.sql import Condition, fetch_values
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from chassis.processing.queries import answer, answer_anyone
from contracts.governance.queries import GetCivicSummary, ListCommunityReports
from contracts.governance.views.community_reports import CivicSummary, CommunityReports, ReportedDecision
from contracts.vocabulary import Role
from services.governance.authority import authorize
from services.governance.community_report.report import compute_period
from services.governance.community_report.repository import DraftTexts, Reports, report
from services.governance.funds.reads import list_statements

_COUNTS = sa.text("""
SELECT
    (SELECT count(*) FROM consultation
     WHERE community = ANY(:communities) AND reason IS NULL AND asked_at <@ tstzrange(:begin, :end))
        AS consultations,
    (SELECT count(*) FROM hearing
     WHERE community = ANY(:communities) AND closed_at <@ tstzrange(:begin, :end))
        + (SELECT count(*) FROM small_hearing
           WHERE community = ANY(:communities) AND state = 'recorded'
           AND held_at <@ tstzrange(:begin, :end))
        AS hearings,
    count(*) AS work_decided, count(*) FILTER (WHERE case_state IN ('closed', 'archived')) AS work_done
FROM work_item WHERE community = ANY(:communities) AND certified_at <@ tstzrange(:begin, :end)
""")
_DECISIONS = sa.text("""
SELECT kind, title, state FROM (
    SELECT 'vote' AS kind, title, state, coalesce(published_at, closes_at) AS at, community FROM vote
    UNION ALL SELECT 'assembly', title, state, held_at, community FROM assembly
) AS decision
WHERE community = ANY(:communities) AND state IN ('published', 'certified', 'rejected', 'failed_quorum')
AND at <@ tstzrange(:begin, :end)
ORDER BY at
""")
_OF_DRAFT = "WHERE community = %(community)s AND year = %(year)s AND quarter = %(quarter)s"


def get_civic_summary(database: Database, principal: Principal, query: GetCivicSummary) -> CivicSummary:
    """Return a period's decisions, money and saved texts. The first two include the predecessors'.

    Raises: Forbidden, Invalid.
    """
    authorize(principal, query.code, Role.COMMITTEE, Role.CLERK)
    communities = principal.list_with_predecessors(query.code)
    with database.snapshot() as connection:
        since, until = compute_period(query.year, query.quarter, today=to_local_day(cell_now(connection)))
        params = {"communities": communities, "begin": get_day_start(since), "end": get_day_start(until)}
        draft = {"community": query.code, "year": query.year, "quarter": query.quarter}
        return CivicSummary(
            since=since,
            until=until,
            texts={each.subject: each.text for each in DraftTexts.read(connection, _OF_DRAFT, draft)},
            counts=connection.execute(_COUNTS, params).one()._asdict(),
            decisions=tuple(fetch_values(connection, ReportedDecision, _DECISIONS, params)),
            funds=list_statements(connection, *communities, since=since, until=until),
        )


def list_community_reports(database: Database, query: ListCommunityReports) -> CommunityReports:
    """Return a community's posted reports; without a community, all that are on display.

    If the community has been dissolved, its successor's corrections of those reports are included.
    """
    newest = Reports.select().order_by(report.c.posted_at.desc(), report.c.report_id)
    with database.reading() as connection:
        condition: Condition
        if query.community:
            own = report.alias("own")
            condition = sa.exists().where(
                own.c.community == query.community,
                own.c.community == sa.any_(report.c.covers),
                own.c.year == report.c.year,
                own.c.quarter == report.c.quarter,
            )
        else:
            condition = report.c.posted_until > cell_now(connection)
        found = Reports.fetch(connection, newest.where(condition))
    return CommunityReports(items=tuple(found))


QUERIES = (
    answer(GetCivicSummary, get_civic_summary),
    answer_anyone(ListCommunityReports, list_community_reports),
)
