"""The steps of a mediation 人民调解."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from flask import Response

from chassis.refusal import Invalid
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.intake.commands.mediation import OpenMediation, RecordDispute, RecordMediationMeeting
from contracts.intake.proceeding_queries import GetProceeding
from contracts.intake.views.cases import CaseReceipt
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import HANDLERS, only
from gateway.emergencies import find_dangers
from gateway.http.headers import command_id, expected_version
from gateway.http.responses import answer
from gateway.routes.common import CASE, STEP, WORDS
from gateway.routes.intake.notes import list_colleagues
from gateway.routes.locating import locate_report
from gateway.routes.proceedings.persons import check_and_keep_persons
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("mediation", "The steps of a mediation 人民调解.")

_PARTIES = ("5f0c1c1e-3d0a-5b52-9a55-0c7a4f1b2d01", "5f0c1c1e-3d0a-5b52-9a55-0c7a4f1b2d02")


def _look_up_place_and_parties(dispute: Mapping[str, Any]) -> dict[str, Any]:
    """Check a dispute's parties, and return the looked-up fields of its command.

    If the parties cannot be checked, a dispute with violence or a danger is recorded without them.
    """
    try:
        check_and_keep_persons(dispute["parties"])
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        if not (dispute["violence"] or find_dangers((dispute["text"], dispute["terms"]))):
            raise
        return locate_report(dispute) | {"parties": ()}
    return locate_report(dispute)


routes.command(
    "/disputes",
    RecordDispute,
    only(Role.GRID_WORKER, Role.CLERK, Role.COMMITTEE),
    makes="case",
    status=201,
    location="/cases/{case_id}",
    work_out=_look_up_place_and_parties,
    problems=(
        *WORDS,
        "foreign_grid",
        "unknown_grid",
        "place_unclear",
        "not_found",
        "occurred_in_future",
        "key_reused",
        "conflict",
    ),
    example={
        "grid": "c01-g01",
        "category": "0602",
        "text": "楼上卫生间漏水, 两家发生争吵。",
        "occurred_at": "2026-03-02T09:10:00+08:00",
        "violence": False,
        "parties": list(_PARTIES),
        "terms": "楼上一周内修好防水。",
    },
)
routes.command(
    f"{CASE}/mediation/meetings",
    RecordMediationMeeting,
    HANDLERS,
    problems=(*STEP, *WORDS, "occurred_in_future"),
    example={"on": "2026-03-03", "text": "双方同意先请师傅查找漏点。"},
)


@routes.view(
    "POST",
    f"{CASE}/mediation",
    HANDLERS,
    body=body_of(
        OpenMediation, without={"command_id", "case_id", "expected_version", *OpenMediation.worked_out}
    ),
    answer=CaseReceipt,
    versioned=True,
    problems=(*STEP, "conflict"),
    example={"parties": [{"person_id": each, "agrees": True} for each in _PARTIES], "violence": False},
)
def open_mediation(body: dict[str, Any], case_id: UUID) -> Response:
    """受理调解: name the parties, their consent and the mediator, or correct them. This signs the order."""
    command = OpenMediation(
        command_id=command_id(principal().subject),
        case_id=case_id,
        expected_version=expected_version(),
        mediator_roles=_fetch_mediator_roles(case_id, body.get("mediator_id")),
        **body,
    )
    known = {each.person_id for each in send_query(GetProceeding(case_id=case_id)).proceeding.persons}
    named = {*(each.person_id for each in command.parties), *filter(None, [command.lay_mediator_id])}
    check_and_keep_persons(named - known)
    return answer(send_command(command))


def _fetch_mediator_roles(case_id: UUID, mediator_id: UUID | None) -> tuple[Role, ...]:
    """Return the roles of the colleague who is to mediate. Raises: Invalid."""
    if mediator_id in {None, principal().account}:
        return ()
    for each in list_colleagues(case_id).items:
        if each.account_id == mediator_id and {Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER} & {*each.roles}:
            return each.roles
    raise Invalid("choose a member of the community's staff as the mediator", field="mediator_id")
