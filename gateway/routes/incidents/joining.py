"""Reports join and leave an incident."""

from functools import partial
from typing import Any, cast
from uuid import UUID

from flask import Response

from contracts.intake.commands.corrections import LeaveIncident
from contracts.intake.incident_queries import GetPublicIncident, ListPublicIncidents
from contracts.intake.views.incidents import PublicIncident, PublicIncidents
from contracts.rpc import Query
from contracts.vocabulary import Role
from gateway.app_services import app_services, send_query
from gateway.auth.access import PUBLIC, only
from gateway.http.responses import answer
from gateway.routes.common import CASE, INCIDENT, STEP
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of

routes = Routes("joining", "Adding reports to an incident, and removing them.")


@routes.view(
    "GET",
    "/incidents/public",
    PUBLIC,
    public_api=True,
    query=query_of(ListPublicIncidents),
    answer=PublicIncidents,
)
def list_public_incidents(query: dict[str, Any]) -> Response:
    """The open and planned incidents; with `place`, those that touch this community, grid or building.

    While many people ask, the answer can be ten seconds old.
    """
    place = query.get("place")
    grids = app_services().places.get() or {}
    if place not in grids and place not in grids.values():
        return answer(_share(ListPublicIncidents(place=place)))
    # Home pages ask for hundreds of grids, and the district's list answers them all.
    found = _share(ListPublicIncidents()).items
    touching = tuple(each for each in found if place in each.grids or place in each.communities)
    return answer(PublicIncidents(items=touching))


@routes.view(
    "GET", f"{INCIDENT}/public", PUBLIC, public_api=True, answer=PublicIncident, problems=("not_found",)
)
def get_public_incident(incident_id: UUID) -> Response:
    """An incident with its latest update and estimate.

    While many people ask, the answer can be ten seconds old.
    """
    return answer(_share(GetPublicIncident(incident_id=incident_id)))


def _share[A](query: Query[A]) -> A:
    return cast("A", app_services().public_answers.get(query, partial(send_query, query)))


routes.command(
    f"{CASE}/leave-incident",
    LeaveIncident,
    only(Role.RESIDENT, Role.GRID_WORKER, Role.CLERK, Role.HOTLINE),
    public_api=True,
    problems=(*STEP, "guest_limit"),
    example={},
)
