"""Supervision 督办, progress reports, duty numbers, and the work inside a department."""

from typing import Any
from uuid import UUID

from flask import Response
from msgspec.structs import replace

from chassis.refusal import IllegalTransition, Invalid
from chassis.rpc_client import NoAnswer, ServiceUnavailable
from contracts.dispatch import steering
from contracts.dispatch.views import OrderReceipt
from contracts.intake.queries import GetCase, ListExcerpts
from contracts.registry.queries.accounts import ListHandlers
from contracts.registry.queries.duty import GetNightReach
from contracts.states import SETTLED_CASE_STATES
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import HANDLERS, only
from gateway.http.headers import command_id
from gateway.http.responses import answer
from gateway.routes import decided
from gateway.routes.common import WORDS
from gateway.routes.dispatch.department import ORDER
from gateway.routes.intake.notes import fetch_display_names
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of

routes = Routes("steering", "Supervision, progress reports, and the work inside a department.")

_SUPERVISION = "/orders/<uuid:order_id>/supervision"
_OF_CASE = "/cases/<uuid:case_id>/supervision"
_MAX_EXCERPTS = 100
_REACH_TIMEOUT_S = 2.0
_SUPERVISORS = only(Role.INSPECTOR, Role.DISPATCHER)
_HANDLING = (Role.DEPARTMENT, Role.CLERK, Role.COMMITTEE)
_OF_ORDER = ("unknown_order", "key_reused")
_OF_CURRENT = (*_OF_ORDER, "not_current", "not_the_sandbox")

routes.command(
    _SUPERVISION,
    steering.SuperviseOrder,
    _SUPERVISORS,
    problems=(*_OF_CURRENT, *WORDS),
    example={"text": "请主要负责人到场, 周五前恢复供水并反馈。", "due_on": "2026-03-20"},
)
routes.command(f"{_SUPERVISION}/end", steering.EndSupervision, _SUPERVISORS, problems=_OF_CURRENT)
routes.command(
    f"{ORDER}/progress",
    steering.ReportProgress,
    HANDLERS,
    public_api=True,
    problems=(*_OF_ORDER, *WORDS, "part_not_open"),
    example={"text": "抢修队已到场, 预计今晚八点恢复供水。"},
)
routes.command(f"{_OF_CASE}/end", steering.EndCaseSupervision, _SUPERVISORS, problems=("key_reused",))
routes.command(
    f"{_OF_CASE}/progress",
    steering.ReportCentreProgress,
    only(Role.DISPATCHER),
    problems=("not_found", "key_reused", *WORDS),
    example={"text": "正在核实产权单位, 今天下午派遣。"},
)


@routes.view(
    "POST",
    _OF_CASE,
    _SUPERVISORS,
    body=body_of(
        steering.SuperviseCase,
        without=("command_id", "case_id", "number", "community", "grid", "restriction"),
    ),
    answer=steering.SupervisionReceipt,
    problems=("not_found", "key_reused", "illegal_transition", *WORDS),
    example={"text": "今天明确承办部门, 周五前办结。", "due_on": "2026-03-20"},
)
def supervise_case(body: dict[str, Any], case_id: UUID) -> Response:
    """督办: put any open case under supervision, or replace the instruction and the date.

    The guidance centre is responsible for the case until a department gets the order.
    """
    command = command_id(principal().subject)
    case = send_query(GetCase(case_id=case_id))
    if case.state in SETTLED_CASE_STATES:
        raise IllegalTransition(case.state, "supervise")
    fields: dict[str, Any] = body | {
        "number": case.number,
        "community": case.community,
        "grid": case.grid,
        "restriction": case.restriction,
    }
    return answer(send_command(steering.SuperviseCase(command_id=command, case_id=case_id, **fields)))


@routes.view(
    "GET", _OF_CASE, only(Role.INSPECTOR, Role.DISPATCHER, Role.ARCHIVIST), answer=steering.CentreSupervisions
)
def case_supervision(case_id: UUID) -> Response:
    """Return the supervision of a case, even if it has ended; no item if there never was one."""
    found = send_query(steering.GetCaseSupervision(case_id=case_id))
    # Whoever supervises has read the report, and may quote it.
    if found.items and send_query(GetCase(case_id=case_id)).withheld:
        found = replace(found, items=())
    return answer(replace(found, items=tuple(map(_add_names, found.items))))


def _add_names(supervision: steering.CentreSupervision) -> steering.CentreSupervision:
    names = fetch_display_names({each.by for each in supervision.entries})
    return replace(
        supervision, entries=tuple(replace(each, name=names.get(each.by, "")) for each in supervision.entries)
    )


@routes.view("GET", "/centre-supervisions", _SUPERVISORS, answer=steering.CentreSupervisions)
def centre_supervisions() -> Response:
    """Return the supervised cases that no department has; the first hundred have an excerpt."""
    found = send_query(steering.ListCentreSupervisions())
    case_ids = tuple(each.case_id for each in found.items[:_MAX_EXCERPTS])
    cases = (
        decided.add_decisions_to_excerpts(send_query(ListExcerpts(case_ids=case_ids)).items)
        if case_ids
        else ()
    )
    excerpts = {each.case_id: each.excerpt for each in cases}
    items = tuple(replace(each, excerpt=excerpts.get(each.case_id, "")) for each in found.items)
    return answer(replace(found, items=items))


routes.query("/department/colleagues", ListHandlers, HANDLERS)


@routes.view(
    "POST",
    f"{ORDER}/assignment",
    HANDLERS,
    body=body_of(steering.AssignOrder, without=("command_id", "order_id")),
    answer=OrderReceipt,
    problems=(*_OF_ORDER, "text_too_long", "part_not_open"),
    example={"crew": "抢修一班"},
)
def assign_order(body: dict[str, Any], order_id: UUID) -> Response:
    """指派: assign your department's part of an order to a colleague, a crew 班组 or both.

    If you name neither, the part is assigned to nobody. The colleague gets a message. Every officer of the
    department can still act on the order.
    """
    command = command_id(principal().subject)
    to = body.get("assignee")
    if to is not None and all(each.account_id != to for each in send_query(ListHandlers()).items):
        raise Invalid("choose somebody who works in your department today", field="assignee")
    return answer(send_command(steering.AssignOrder(command_id=command, order_id=order_id, **body)))


routes.query(f"{ORDER}/notes", steering.ListOrderNotes, HANDLERS, problems=("unknown_order",))
routes.command(
    f"{ORDER}/notes",
    steering.AddOrderNote,
    HANDLERS,
    problems=(*_OF_ORDER, *WORDS),
    example={"text": "阀门井在东门内侧, 要带加长扳手。"},
)


def _add_night_reach(found: steering.DutyPhones) -> steering.DutyPhones:
    """Add how each unit is reached at night. A dispatcher gets the numbers even while registry is down."""
    try:
        reach = send_query(GetNightReach(phones=found.phones), timeout_s=_REACH_TIMEOUT_S)
    except ServiceUnavailable, NoAnswer:
        return found
    return replace(found, reach=reach.units)


routes.query(
    "/duty-phones",
    steering.ListDutyPhones,
    only(Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR, Role.OPERATOR, *_HANDLING),
    finish=_add_night_reach,
)
routes.command(
    "/duty-phones",
    steering.SetDutyPhone,
    only(Role.DISPATCHER, *_HANDLING),
    problems=("key_reused", "text_too_long"),
    example={"unit": "CGJ", "phone": "0353-2296000"},
)
