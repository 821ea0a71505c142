"""Canvasses 排查: door-to-door checks."""

from typing import Any
from uuid import UUID

from flask import Response
from msgspec import UNSET
from msgspec.structs import asdict, replace

from chassis.refusal import Conflict, Invalid
from chassis.rpc_client import RemoteRefusal
from contracts.envelope import uuid7
from contracts.intake.commands.cases import ReportCase
from contracts.intake.incident_queries import GetPublicIncident
from contracts.intake.views.cases import Channel
from contracts.intake.views.incidents import IncidentState
from contracts.registry.commands.canvasses import AddCanvassPremises, AnswerCanvass, EndCanvass, StartCanvass
from contracts.registry.queries.canvasses import (
    DraftCanvassCase,
    GetCanvass,
    ListCanvasses,
    ListRunningCanvasses,
)
from contracts.registry.views.canvasses import CanvassCaseDraft, CanvassReceipt, CanvassResult
from contracts.vocabulary import Role
from gateway.app_services import app_services, principal, send_command, send_query
from gateway.auth.access import only
from gateway.emergencies import find_dangers
from gateway.http.headers import command_id
from gateway.http.responses import answer
from gateway.routes.common import WORDS
from gateway.routes.locating import locate_report
from gateway.routes.registry.reported_homes import add_reports, add_reports_to_all, find_address
from gateway.routing.pairs import send_pair
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of
from gateway.schemas.fields import Strict, evidence

routes = Routes("canvasses", "Door-to-door checks 排查 of people, doors or premises.")

_CARERS, _CENTRE = only(Role.GRID_WORKER, Role.CLERK), only(Role.CLERK)
_TARGET = "0d4f6c1e-6a53-5d2b-8a70-3f6b7e0c9a11"

routes.query("/canvasses", ListCanvasses, _CENTRE)
routes.query("/canvasses/<uuid:canvass_id>", GetCanvass, _CENTRE, finish=add_reports, problems=("not_found",))
routes.query("/round/canvasses", ListRunningCanvasses, _CARERS, finish=add_reports_to_all)
routes.command(
    "/canvasses",
    StartCanvass,
    _CENTRE,
    makes="canvass",
    status=201,
    problems=WORDS,
    example={
        "title": "商铺消防排查",
        "subject": "premises",
        "questions": ["通道畅通"],
        "due_on": "2026-03-31",
    },
)
routes.command(
    "/canvasses/<uuid:canvass_id>/premises",
    AddCanvassPremises,
    _CARERS,
    problems=("not_found", "conflict", *WORDS),
    example={"target_id": _TARGET, "building": "c02-g01-s01", "name": "示例便利店", "use": "shop"},
)


@routes.view(
    "POST",
    "/canvasses/<uuid:canvass_id>/ending",
    only(Role.CLERK, Role.DISPATCHER),
    body=body_of(EndCanvass, without=("command_id", "canvass_id")),
    answer=CanvassReceipt,
    keyed=True,
    problems=("not_found", *WORDS),
    example={"reopens": False},
)
def end_canvass(body: dict[str, Any], canvass_id: UUID) -> Response:
    """结束排查: end a canvass in your community. Unvisited targets remain unvisited in its totals.

    Once an incident is over, a dispatcher can end its whole roll call with a `reason`.
    """
    message = EndCanvass(command_id=command_id(principal().subject), canvass_id=canvass_id, **body)
    if principal().has(Role.DISPATCHER) and message.reason and not message.reopens:
        incident = send_query(GetPublicIncident(incident_id=canvass_id))
        if incident.state not in {IncidentState.ENDED, IncidentState.DISMISSED}:
            raise Invalid("the incident is not over; end it before its roll call")
    return answer(send_command(message))


@routes.view(
    "POST",
    "/canvasses/<uuid:canvass_id>/answers",
    _CARERS,
    body=body_of(
        AnswerCanvass,
        without=("command_id", "canvass_id", *AnswerCanvass.worked_out),
        base=Strict.from_dict({"evidence": evidence()}),
    ),
    answer=CanvassReceipt,
    keyed=True,
    problems=("not_found", "unknown_media", *WORDS),
    example={"target_id": _TARGET, "answer_id": "5b1c2f0a-7d34-4e6b-9c58-1a2b3c4d5e6f", "result": "passed"},
)
def answer_canvass(body: dict[str, Any], canvass_id: UUID) -> Response:
    """Record a visit to a target, or correct its result. The visit enters the diary.

    Questions that newly fail there become one case, with the `evidence`. The case of a person
    or a door is confidential. In a roll call it is a danger, whose rescuer reads the note and the address.
    So is a roll call's answer `passed` whose note describes a danger, unless it `corrects` an earlier one.
    """
    uploads = body.pop("evidence")
    message = AnswerCanvass(command_id=command_id(principal().subject), canvass_id=canvass_id, **body)
    message = _escalate_danger_in_note(message)
    if message.failed:
        # The case comes first, so that no failure is ever on record without one.
        draft = send_query(DraftCanvassCase(given=message))
        if draft.case_id is not None:
            message = replace(message, case_id=draft.case_id)
            return answer(_report_and_answer(_build_report(draft, uploads), message))
    if message.needs_supplies:
        message = replace(message, address=find_address(send_query(DraftCanvassCase(given=message))) or UNSET)
    return answer(send_command(message))


def _escalate_danger_in_note(message: AnswerCanvass) -> AnswerCanvass:
    """Turn a roll call's "safe" into "in danger" if its note describes a danger to life."""
    if message.result is not CanvassResult.PASSED or message.corrects or not find_dangers([message.note]):
        return message
    # Only a roll call's draft is marked as a danger.
    is_roll_call = send_query(DraftCanvassCase(given=message)).danger
    if not is_roll_call:
        return message
    # `failed` lists questions by their index, and a roll call asks only one.
    return replace(message, result=CanvassResult.FAILED, failed=(0,), needs_supplies=UNSET)


def _build_report(draft: CanvassCaseDraft, uploads: list[UUID]) -> ReportCase:
    """Build the command that reports a failed answer as a case."""
    files = app_services().uploads.evidence(uploads, owner=principal().subject, on_record=False)
    fields: dict[str, Any] = asdict(draft) | {"evidence": files, "for_rescuer": draft.danger}
    if fields.pop("report_id"):
        fields["address"] = find_address(draft)
    return ReportCase(
        command_id=uuid7(), channel=Channel.APP, separate=True, **fields, **locate_report(fields)
    )


def _report_and_answer(report: ReportCase, message: AnswerCanvass) -> CanvassReceipt:
    """Report a case unless its id exists, and record the answer.

    If the category is refused, the case is reported without one, and a dispatcher chooses.
    """
    try:
        _, receipt = send_pair(report, message)
    except RemoteRefusal as refusal:
        if refusal.code == Conflict.code:
            return send_command(message)
        if report.category is None:
            raise
        return _report_and_answer(replace(report, command_id=uuid7(), category=None), message)
    return receipt
