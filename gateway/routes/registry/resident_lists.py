"""Counts and lists of residents. Filters are sent in bodies, since they tell what somebody looks for."""

from typing import Any

from flask import Response

from contracts.registry.queries.lists import CountResidents, RevealResidentList
from contracts.registry.views.lists import ResidentCounts, ResidentListing
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import only
from gateway.http.errors import wants_chinese
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("resident_lists", "Counts and lists of residents.")

_LIST_TIMEOUT_S = 30.0
_EXAMPLE = {"filter": {"min_age": 80, "needs": ["lives_alone"]}}


@routes.view(
    "POST",
    "/residents/counts",
    only(Role.CLERK, Role.GRID_WORKER, Role.COMMITTEE, Role.DISPATCHER, Role.INSPECTOR),
    body=body_of(CountResidents),
    answer=ResidentCounts,
    keyed=False,
    problems=("not_found",),
    example=_EXAMPLE,
)
def count_residents(body: dict[str, Any]) -> Response:
    """Count the residents of your community or your grids who match a filter.

    The smallest `place` is a building. The committee and the district may filter only by community. A count
    that is narrowed to fewer than five people of a grid is logged, and those people can see the log entry.
    """
    return answer(send_query(CountResidents(**body)))


@routes.view(
    "POST",
    "/residents/list",
    only(Role.CLERK, Role.GRID_WORKER),
    body=body_of(RevealResidentList, without=("in_chinese",)),
    answer=ResidentListing,
    keyed=False,
    example={**_EXAMPLE, "columns": ["name", "household", "phone"], "purpose": "visits"},
)
def reveal_resident_list(body: dict[str, Any]) -> Response:
    """Return the residents of your community or your grids who match a filter, unmasked.

    The smallest `place` is a building. The request is logged, and everybody on the list can see the log
    entry.
    """
    query = RevealResidentList(in_chinese=wants_chinese(), **body)
    return answer(send_query(query, timeout_s=_LIST_TIMEOUT_S))
