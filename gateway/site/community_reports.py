"""居务公开: the reports that a community has posted."""

from typing import Any

from chassis.refusal import NotFound
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.governance.queries import ListCommunityReports
from contracts.governance.views.community_reports import CommunityReport
from contracts.registry.queries.rounds import GetOffices
from gateway.app_services import app_services, send_query
from gateway.http.parsing import check_path_code
from gateway.site.pages import page
from gateway.site.words import Words


@page("/communities/<string:code>/reports", "community_reports.html", asks=("period",))
def show_community_reports(_words: Words, code: str, period: str = "") -> dict[str, Any]:
    """Show a period's report with its earlier versions; by default the last one posted. Raises: NotFound."""
    found = send_query(ListCommunityReports(community=check_path_code(code))).items
    if not found and code not in (app_services().names.get() or {}):
        raise NotFound
    chosen = period or next(map(format_period_key, found), "")
    return {
        "community": code,
        "phone": _find_phone(code) if found else "",
        "versions": [each for each in found if format_period_key(each) == chosen],
        "others": {
            format_period_key(each): each.content.title for each in found if format_period_key(each) != chosen
        },
    }


def _find_phone(community: str) -> str:
    """Return a community's phone number; empty if it was dissolved or registry is unavailable."""
    try:
        return send_query(GetOffices(code=community)).centre.number
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return ""


def format_period_key(report: CommunityReport) -> str:
    """Return a report's period as it stands in the page's address."""
    return f"{report.year}-{report.quarter}"
