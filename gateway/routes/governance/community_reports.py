"""A community's report 居务公开 for a quarter or a year."""

from collections.abc import Mapping
from typing import Any

from flask import Response

from contracts.governance.commands import community_reports as commands
from contracts.governance.queries import GetCivicSummary, ListCommunityReports
from contracts.governance.views.community_reports import ReportContent
from contracts.vocabulary import Role
from gateway.auth.access import COMMITTEE, PUBLIC, only
from gateway.http.parsing import check_path_code
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routes.governance.report_content import assemble_report
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of

routes = Routes("community_reports", "A community's quarterly and annual reports to its residents.")

_WRITERS = only(Role.COMMITTEE, Role.CLERK)
_DRAFT = "/communities/<string:code>/report-draft"
_EXAMPLE = {"year": 2026, "quarter": 1, "texts": [{"subject": "plans", "text": "下季度翻修老年活动室。"}]}


@routes.view(
    "GET",
    _DRAFT,
    _WRITERS,
    answer=ReportContent,
    query=query_of(GetCivicSummary, without={"code"}),
    problems=("not_found",),
)
def community_report_draft(query: dict[str, Any], code: str) -> Response:
    """The draft of your community's report: today's figures and the saved texts."""
    return answer(assemble_report(GetCivicSummary(code=check_path_code(code), **query)))


def _build_content(params: Mapping[str, Any]) -> dict[str, ReportContent]:
    period = GetCivicSummary(code=params["code"], year=params["year"], quarter=params.get("quarter", 0))
    return {"content": assemble_report(period)}


routes.command(
    _DRAFT, commands.SaveCommunityReport, _WRITERS, problems=("not_found", "text_too_long"), example=_EXAMPLE
)
routes.command(
    "/communities/<string:code>/reports",
    commands.PostCommunityReport,
    COMMITTEE,
    makes="report",
    status=201,
    work_out=_build_content,
    problems=("not_found", "text_too_long"),
    example=_EXAMPLE,
)
routes.query("/community-reports", ListCommunityReports, PUBLIC)
routes.command(
    "/community-reports/<uuid:report_id>/withdrawal",
    commands.WithdrawReportTexts,
    only(Role.COMMITTEE, Role.INSPECTOR),
    problems=("not_found", *WORDS),
    example={"reason": "文中写了居民姓名"},
)
