"""Desks: the work lists of each role, oldest first. Each is a service's list with fixed filters."""

from typing import Any

from flask import Response

from chassis.refusal import Forbidden
from contracts.intake.queries import ListCases, ListTriage
from contracts.intake.views.cases import CasePage, PageOrder
from contracts.states import CaseState
from gateway.app_services import principal, send_query
from gateway.auth.access import DISPATCHER, GRID_WORKER
from gateway.http.responses import answer
from gateway.routes import lists
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of, query_of

routes = Routes("desks", "Work lists.")

_PROBLEMS = ("malformed_cursor",)
_FIXED = (
    *(
        "confidential",
        "to_redact",
        "follow_up",
        "unheard",
        "time_claimed",
        "live_danger",
        "state",
        "category",
        "lead",
        "mine",
        "archivable",
    ),
    *("q", "related", "without_private"),
)


_OWN_PLACE = query_of(ListCases, without=(*_FIXED, "community", "grid"))


routes.query(
    "/desks/triage",
    ListTriage,
    DISPATCHER,
    name="triage",
    without=("q",),
    finish=lists.enrich_triage,
    problems=_PROBLEMS,
)


@routes.view(
    "POST",
    "/desks/triage/search",
    DISPATCHER,
    body=body_of(ListTriage),
    answer=ListTriage.answer_type(),
    keyed=False,
    problems=_PROBLEMS,
    example={"q": "停水", "order": "due"},
)
def search_triage(body: dict[str, Any]) -> Response:
    """Return the same reports as `GET /desks/triage`, with a text search whose terms stay out of the URL."""
    return answer(lists.enrich_triage(send_query(ListTriage(**body))))


@routes.view("GET", "/desks/checks", GRID_WORKER, query=_OWN_PLACE, answer=CasePage, problems=_PROBLEMS)
def checks(query: dict[str, Any]) -> Response:
    """Return the answered cases of your own grids that wait for your check, oldest first by default."""
    own = principal().scope.get("grid")
    if own is None:
        raise Forbidden("your account has no grid")
    # Without a grid, the list has those of every grid that the caller looks after.
    grid = own if len(principal().grids) == 1 else None
    # A cursor already encodes the sort order.
    usual: dict[str, Any] = {} if query.get("cursor") else {"order": PageOrder.OLDEST}
    asked = ListCases(state=CaseState.ANSWERED, grid=grid, follow_up=True, **usual | query)
    return answer(lists.enrich_cases(send_query(asked)))
