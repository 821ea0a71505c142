"""Desks: the work lists of each role, oldest first. Each is a service's list with fixed filters."""

from typing import Any, NamedTuple

from flask import Response

from chassis.refusal import Forbidden
from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.dispatch import queries as dispatch
from contracts.dispatch.queries import ListOrders, Waiting
from contracts.dispatch.views import OrderPage
from contracts.governance import queries as governance
from contracts.intake import queries as intake
from contracts.intake.queries import ListCases, ListTriage
from contracts.intake.views.cases import CasePage, PageOrder
from contracts.rpc import Query
from contracts.states import CaseState
from contracts.vocabulary import Role
from gateway.answers import Approvals
from gateway.app_services import principal, send_query
from gateway.auth.access import ARCHIVIST, CLERK, DISPATCHER, GRID_WORKER, SIGNED_IN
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
# More than this would hold up whoever opens a desk.
_COUNTS_TIMEOUT_S = 1.0


class _DeskQuery(NamedTuple):
    """The query that counts a service's desks, and the roles that have desks there."""

    message: type[Query[DeskCounts]]
    roles: tuple[Role, ...]


_COUNTS = (
    _DeskQuery(
        intake.CountDesks,
        tuple(role for role in Role if role not in (Role.RESIDENT, Role.DEPARTMENT, Role.HOTLINE)),
    ),
    _DeskQuery(dispatch.CountDesks, (Role.DISPATCHER, Role.DEPARTMENT, Role.CLERK, Role.COMMITTEE)),
    _DeskQuery(governance.CountDesks, (Role.COMMITTEE,)),
)
_OWN_PLACE = query_of(ListCases, without=(*_FIXED, "community", "grid"))


@routes.view("GET", "/desks", SIGNED_IN, answer=DeskCounts)
def desks() -> Response:
    """Return the number of waiting and overdue entries at each of your desks, and the oldest one's time.

    A case that waits at several desks is counted at each.
    """
    found = [
        each for query in _COUNTS if principal().has(*query.roles) for each in _fetch_counts(query.message)
    ]
    return answer(DeskCounts(items=tuple(sorted(found, key=lambda each: list(Desk).index(each.desk)))))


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
    own = _get_own_place("grid")
    # Without a grid, the list has those of every grid that the caller looks after.
    return answer(
        _list_cases(
            CaseState.ANSWERED, grid=own if len(principal().grids) == 1 else None, follow_up=True, **query
        )
    )


@routes.view("GET", "/desks/visits", CLERK, query=_OWN_PLACE, answer=CasePage, problems=_PROBLEMS)
def visits(query: dict[str, Any]) -> Response:
    """Return the checked cases of your community that wait for a return visit, with the attempts made.

    They are listed oldest first by default. Cases that you worked on or reported are left out, and so are
    cases that the district centre follows up.
    """
    return answer(
        _list_cases(CaseState.CHECKED, community=_get_own_place("community"), follow_up=True, **query)
    )


@routes.view(
    "GET",
    "/desks/archive",
    ARCHIVIST,
    query=query_of(ListCases, without=(*_FIXED, "order")),
    answer=CasePage,
    problems=_PROBLEMS,
)
def archive(query: dict[str, Any]) -> Response:
    """Return the closed cases that can be archived now, oldest first."""
    return answer(_list_cases(CaseState.CLOSED, archivable=True, **query))


@routes.view("GET", "/desks/approvals", DISPATCHER, answer=Approvals)
def approvals() -> Response:
    """Return the first orders that wait for your decision, oldest first.

    `asked` lists the orders with a request for an extension or a suspension. `redirect` lists the orders that
    were returned or recalled and have no new order. For further pages, send the cursor to `GET
    /orders?waiting=approval&order=oldest`, or to the same path with `waiting=redirect`.
    """
    return answer(Approvals(asked=_list_orders(Waiting.APPROVAL), redirect=_list_orders(Waiting.REDIRECT)))


def _fetch_counts(message: type[Query[DeskCounts]]) -> tuple[DeskCount, ...]:
    """Return one service's desk counts; empty if it does not answer, so that other desks still show."""
    try:
        return send_query(message(), timeout_s=_COUNTS_TIMEOUT_S).items
    except ServiceUnavailable, NoAnswer:
        return ()


def _list_cases(state: str, **filters: Any) -> CasePage:
    # A cursor knows the order of its list.
    usual = {} if filters.get("cursor") else {"order": PageOrder.OLDEST}
    return lists.enrich_cases(send_query(ListCases(state=state, **{**usual, **filters})))


def _list_orders(waiting: Waiting) -> OrderPage:
    return lists.enrich_orders(send_query(ListOrders(waiting=waiting, order=PageOrder.OLDEST)))


def _get_own_place(place: str) -> str:
    """Return the caller's own place. Raises: Forbidden if the account has none."""
    code = principal().scope.get(place)
    if code is None:
        raise Forbidden(f"your account has no {place}")
    return code
