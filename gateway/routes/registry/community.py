"""Community life: neighbour watches, volunteers, nearby facilities and the one-window service."""

from typing import Any
from uuid import UUID

from flask import Response

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.dispatch.queries import ListOrdersOfCase
from contracts.intake.queries import GetCase
from contracts.registry.commands import community, volunteers
from contracts.registry.commands.watches import AgreeWatch, LeaveWatch, ReportAway, SeeWell
from contracts.registry.queries.rounds import (
    GetCertificate,
    GetCommunityLife,
    GetDirectory,
    GetOffices,
    GetVolunteering,
    ListWatches,
    RevealWatchContacts,
)
from contracts.registry.views.watches import WatchContacts, Watches
from contracts.states import OPEN_ORDER_STATES, SETTLED_CASE_STATES, PartState
from contracts.vocabulary import Role
from gateway.app_services import principal, send_query
from gateway.auth.access import CLERK, PUBLIC, RESIDENT, SIGNED_IN, only
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routing.forwarding import make_query_view
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of, query_of

routes = Routes("community", "Neighbour watches, volunteers, nearby amenities, and the one-stop window.")

_CARERS = only(Role.GRID_WORKER, Role.CLERK)
_ALL = only(Role.GRID_WORKER, Role.CLERK, Role.RESIDENT)
_PLANNERS = only(Role.CLERK, Role.COMMITTEE, Role.DISPATCHER, Role.INSPECTOR)
_STEP = ("not_found", "illegal_transition")
_WATCH, _TASK = "/watches/<uuid:commitment_id>", "/volunteers/tasks/<uuid:commitment_id>"
# The fields that the gateway looks up itself, and that a caller may not set.
_FINDINGS = {"has_order", "is_case_open"}
_ONE, *_PAIR = (f"01893f5a-0000-7000-8000-00000000000{each}" for each in (1, 2, 3))


@routes.view("GET", "/watches", SIGNED_IN, answer=Watches, query=query_of(ListWatches, without=_FINDINGS))
def watches(query: dict[str, Any]) -> Response:
    """Return your own watches, and those in your grids that need attention or whose person is away.

    Staff may ask for one household's watches, or for the watch behind a case. A department may ask for the
    watch behind a case while it has that case's order. There is no list of all watches.
    """
    return make_query_view(ListWatches)(query | _look_up_case(query.get("case_id")))


@routes.view(
    "POST",
    f"{_WATCH}/contacts",
    only(Role.GRID_WORKER, Role.CLERK, Role.COMMITTEE, Role.DISPATCHER, Role.DEPARTMENT),
    body=body_of(RevealWatchContacts, without={"commitment_id", *_FINDINGS}),
    answer=WatchContacts,
    keyed=False,
    problems=("not_found", "no_watch_alarm"),
    example={"case_id": _ONE},
)
def watch_contacts(body: dict[str, Any], commitment_id: UUID) -> Response:
    """Return the names and numbers of a watched person, the neighbours and relatives. The access is logged.

    This request is allowed only while the alarm lasts or its case is open. The grid's worker and the
    community's clerks may send it. Once the alarm is a case, so may the committee, dispatchers and the
    departments that have the case's order.
    """
    findings = _look_up_case(body.get("case_id"))
    return answer(send_query(RevealWatchContacts(commitment_id=commitment_id, **findings, **body)))


def _look_up_case(case_id: UUID | None) -> dict[str, Any]:
    """Return whether a department has a case's order, or whether other staff find the case open."""
    if case_id is None or principal().has(Role.RESIDENT):
        return {}
    if principal().has(Role.DEPARTMENT):
        return {"has_order": _has_order(case_id)}
    try:
        return {"is_case_open": send_query(GetCase(case_id=case_id)).state not in SETTLED_CASE_STATES}
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return {}


def _has_order(case_id: UUID) -> bool:
    """Return whether the caller's department has an open part in a case's order.

    An order that is offered but not signed counts too, so that a rescuer need not sign first.
    """
    return any(
        part.department == principal().department and part.state == PartState.OPEN
        for order in send_query(ListOrdersOfCase(case_id=case_id)).items
        if order.state in OPEN_ORDER_STATES
        for part in order.parts
    )


routes.command(
    "/watches",
    AgreeWatch,
    _CARERS,
    makes="commitment",
    status=201,
    problems=("not_found", "evidence_missing", *WORDS),
    example={
        "person_id": _ONE,
        "neighbours": _PAIR,
        "weekdays": [1, 3, 5],
        "hour": 9,
        "about": "窗帘拉开了",
        "signed": True,
    },
)
routes.command(
    f"{_WATCH}/signs", SeeWell, _ALL, problems=_STEP, example={"done_at": "2026-03-02T08:30:00+08:00"}
)
routes.command(
    f"{_WATCH}/absence",
    ReportAway,
    _ALL,
    problems=(*_STEP, "proof_needed"),
    example={"until": "2026-03-08"},
)
routes.command(f"{_WATCH}/leave", LeaveWatch, RESIDENT, problems=(*_STEP, "proof_needed"))

routes.query("/volunteers", GetVolunteering, _ALL)
routes.query(
    "/volunteers/certificate",
    GetCertificate,
    only(Role.CLERK, Role.RESIDENT),
    problems=("not_found", "proof_needed"),
)
routes.command(
    "/volunteers/teams",
    volunteers.FoundTeam,
    CLERK,
    makes="team",
    status=201,
    problems=WORDS,
    example={"name": "助老服务队"},
)
routes.command(
    "/volunteers/teams/<uuid:team_id>/members",
    volunteers.JoinTeam,
    _ALL,
    problems=("not_found",),
    example={"joins": True},
)
routes.command(
    "/volunteers/teams/<uuid:team_id>/acceptance",
    volunteers.AcceptMember,
    only(Role.CLERK, Role.RESIDENT),
    problems=("not_found", "proof_needed"),
    example={"person_id": _ONE},
)
routes.command(
    "/volunteers/teams/<uuid:team_id>/leader",
    volunteers.NameLeader,
    CLERK,
    problems=("not_found",),
    example={"person_id": _ONE},
)
routes.command(
    "/volunteers/tasks",
    volunteers.AskForHelp,
    _ALL,
    makes="commitment",
    status=201,
    problems=("not_found", "unknown_household", *WORDS),
    example={"about": "腿脚不便，想请人上门理发", "on": "2026-03-07"},
)
routes.command(
    f"{_TASK}/offer",
    volunteers.OfferTask,
    _CARERS,
    problems=(*_STEP, *WORDS),
    example={"team_id": _ONE, "task": "上门理发"},
)
routes.command(f"{_TASK}/volunteers", volunteers.JoinTask, _ALL, problems=_STEP, example={"joins": True})
routes.command(
    f"{_TASK}/hours",
    volunteers.RecordHours,
    _CARERS,
    problems=_STEP,
    example={"given": [{"person_id": _ONE, "minutes": 90}]},
)

routes.query("/directory", GetDirectory, PUBLIC)
routes.query("/communities/<string:code>", GetCommunityLife, _PLANNERS, problems=("not_found",))
routes.command(
    "/directory",
    community.SaveListing,
    CLERK,
    makes="listing",
    status=201,
    problems=("not_found", *WORDS),
    example={
        "name": "老年活动室",
        "premises": {"use": "activity", "area_hundredths_m2": 12000, "tenure": "lent", "step_free": True},
    },
)
routes.command(
    "/directory/<uuid:listing_id>/removal",
    community.RemoveListing,
    CLERK,
    problems=("not_found", *WORDS),
    example={"reason": "已停业"},
)
routes.command("/window/contacts", community.CountContact, CLERK, example={"settled": True})
routes.query("/offices/<string:code>", GetOffices, PUBLIC, problems=("not_found",))
routes.command(
    "/offices/<string:code>",
    community.SaveOffice,
    CLERK,
    problems=("not_found", "text_too_long"),
    example={"number": "010-12345678", "hours": "周一至周五 8:30-17:30", "location": "3号楼一层"},
)
