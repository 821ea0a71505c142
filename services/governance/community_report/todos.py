"""Posted reports whose money the ledger has changed since, as to-dos."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from sqlalchemy import Connection

from chassis.features import ListedTodos
from chassis.principal import Principal
from contracts.todos import TO_CORRECT_REPORT, Todo, TodoKind
from contracts.vocabulary import Role
from services.governance.community_report.report import list_current, matches_funds
from services.governance.community_report.repository import Reports
from services.governance.funds.reads import find_first_change, list_statements
from services.todos import build_todo

_OWN = "WHERE community = ANY(%(communities)s) ORDER BY posted_at DESC, report_id"


def _find_outdated(connection: Connection, principal: Principal, _now: datetime) -> Iterator[Todo]:
    """Yield a to-do for each posted report, also a predecessor's, whose amounts differ from the ledger."""
    posted = Reports.read(connection, _OWN, {"communities": list(principal.communities)})
    for each in list_current(posted):
        until = each.content.last_day + timedelta(days=1)
        funds = list_statements(connection, *each.covers, since=each.content.first_day, until=until)
        if not matches_funds(each.content, funds):
            since = find_first_change(connection, each.covers, until=until, after=each.posted_at)
            yield build_todo(
                TodoKind.REPORT_CORRECTION,
                f"{each.year}-{each.quarter}",
                since,
                community=principal.scope.get("community"),
                due_at=since + TO_CORRECT_REPORT,
            )


TODOS = (ListedTodos((TodoKind.REPORT_CORRECTION,), (Role.COMMITTEE,), _find_outdated),)
