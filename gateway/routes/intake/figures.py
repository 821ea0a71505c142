"""Figures, rankings and the archive's log."""

from typing import Any

from flask import Response

from contracts.intake.queries import (
    GetFigures,
    GetLogHead,
    GetOverview,
    GetWorkload,
    ListLogLeaves,
    RankCommunities,
)
from contracts.intake.views.figures import Figures, Overview
from contracts.vocabulary import Role
from gateway.app_services import YEAR_TIMEOUT_S, app_services, principal, send_query
from gateway.auth.access import DISTRICT, PUBLIC, only
from gateway.http.responses import PreparedResponse, answer
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of

routes = Routes("figures", "Figures, rankings and the archive's log.")
_SUPERVISORS = (Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR, Role.CLERK, Role.COMMITTEE)

routes.query("/figures", GetFigures, PUBLIC, public_api=True)
routes.query("/figures/ranking", RankCommunities, PUBLIC)
routes.query("/figures/workload", GetWorkload, DISTRICT, problems=("invalid",), timeout_s=YEAR_TIMEOUT_S)
routes.query("/archive/log", GetLogHead, PUBLIC, public_api=True, problems=("not_found",))
routes.query("/archive/log/leaves", ListLogLeaves, PUBLIC, public_api=True)


@routes.view(
    "GET",
    "/figures/grids",
    # A grid has one worker, so its figures are only for those who are responsible for grids.
    only(*_SUPERVISORS),
    query=query_of(GetFigures, without=("scope", "cut_on")),
    answer=Figures,
)
def grid_figures(query: dict[str, Any]) -> Response:
    """Return every figure of each grid."""
    return answer(send_query(GetFigures(scope="grid", **query)))


@routes.view(
    "GET",
    "/figures/overview",
    only(*_SUPERVISORS, Role.DEPARTMENT),
    query=query_of(GetOverview),
    answer=Overview,
)
def overview(query: dict[str, Any]) -> Response:
    """Return the district overview: waiting cases at each step, overdue cases and handling times.

    Requests for the district within a quarter of a second share one result. A community's staff get only the
    overview of their `community`, and a street office that of its `street`.
    """
    asked = GetOverview(**query)
    if asked != GetOverview() or not DISTRICT.allows(principal().roles):
        return answer(send_query(asked))
    return app_services().overview.get("district", lambda: PreparedResponse.of(send_query(asked))).answer()
