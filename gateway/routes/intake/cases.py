"""Reporting and reading cases."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

import msgspec
from flask import Response

from chassis.refusal import NotFound
from contracts.dispatch.queries import GetLedger, ListOrdersOfCase
from contracts.dispatch.views import Ledger, OrderPage
from contracts.intake.commands import cases as commands
from contracts.intake.queries import GetCase, GetSeal, GetTimeline, ListCases, ListNearbyCases
from contracts.intake.views.cases import CaseView
from contracts.intake.views.erasure import BLACK
from contracts.vocabulary import Evidence, MediaKind, Role
from gateway.app_services import app_services, principal, send_query
from gateway.auth.access import GRID_WORKER, SIGNED_IN, only
from gateway.caches.places import check_report
from gateway.http.headers import client_has_version, etag
from gateway.http.responses import answer
from gateway.media.serving import SHOWN_TYPES
from gateway.routes import decided, evidence, lists
from gateway.routes.common import CASE, PHOTO, WORDS
from gateway.routes.intake.supervisors import add_supervisor_names
from gateway.routes.intake.timeline import add_resolutions
from gateway.routes.locating import locate_and_check_report, locate_report
from gateway.routing.guests import check_report_allowance
from gateway.routing.private_cases import record_report
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of, query_of
from gateway.server.postponing import can_postpone, postpone_request, reserve_waiting_thread

routes = Routes("cases", "Cases.")

READERS = only(*(role for role in Role if role is not Role.DEPARTMENT))
REPORTING = only(Role.RESIDENT, Role.GRID_WORKER, Role.CLERK, Role.HOTLINE)
_REPORTED = (
    *WORDS,
    "foreign_grid",
    "unknown_grid",
    "unknown_category",
    "unknown_media",
    "occurred_in_future",
    "key_reused",
    "conflict",
    "evidence_missing",
)


def _check_grid(body: dict[str, Any]) -> None:
    if body.get("grid"):
        check_report(principal(), body["grid"], app_services().places)


def _prepare_report(report: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields that the gateway adds to a report: its place, and whether a guest is over the limit.

    It also arranges that a limited session, as on a shared phone, may open the new case.
    """
    record_report(report)
    return check_report_allowance() | locate_and_check_report(report)


routes.command(
    "/cases",
    commands.ReportCase,
    REPORTING,
    public_api=True,
    makes="case",
    status=201,
    location="/cases/{case_id}",
    check=_check_grid,
    work_out=_prepare_report,
    problems=(*_REPORTED, "place_unclear", "guest_limit"),
    example={
        "grid": "c01-g01",
        "category": "0202",
        "text": "路灯不亮, 夜间行走不便, 请尽快维修。",
        "occurred_at": "2026-03-02T19:30:00+08:00",
        "channel": "app",
        "evidence": [PHOTO],
    },
)
routes.command(
    "/cases/on-the-spot",
    commands.SettleOnSpot,
    GRID_WORKER,
    public_api=True,
    makes="case",
    status=201,
    location="/cases/{case_id}",
    check=_check_grid,
    work_out=locate_report,
    problems=(*_REPORTED, "not_small", "not_confirmed"),
    example={
        "grid": "c01-g01",
        "category": "0101",
        "text": "单元门口堆放的杂物已和住户一起清走。",
        "occurred_at": "2026-03-02T09:10:00+08:00",
        "before": [PHOTO],
        "after": ["7c1d2f57-5b0e-5a7a-8f0f-1f0d3b6c9e22"],
        "confirmed": True,
    },
)
routes.query(
    "/cases",
    ListCases,
    SIGNED_IN,
    without=("q", "related", "without_private"),
    public_api=True,
    finish=lists.enrich_cases,
    problems=("invalid", "malformed_cursor"),
)
routes.command(
    f"{CASE}/support",
    commands.SupportCase,
    only(Role.RESIDENT, Role.GRID_WORKER),
    public_api=True,
    problems=(
        "not_found",
        "illegal_transition",
        "stale_version",
        "key_reused",
        "foreign_grid",
        "guest_limit",
    ),
)
routes.query(
    f"{CASE}/timeline",
    GetTimeline,
    SIGNED_IN,
    public_api=True,
    finish=add_resolutions,
    problems=("not_found",),
)
routes.query(f"{CASE}/seal", GetSeal, READERS, public_api=True, problems=("not_found",))


@routes.view(
    "POST",
    "/cases/nearby",
    REPORTING,
    public_api=True,
    body=body_of(ListNearbyCases),
    answer=ListNearbyCases.answer_type(),
    keyed=False,
    example={"grid": "c02-g01", "text": "路灯不亮"},
)
def find_nearby_cases(body: dict[str, Any]) -> Response:
    """Open cases of the last 30 days that may duplicate the one you are about to report.

    They are events and components within 300 m (in the same grid if either position is unknown), with the
    same category or one that the text suggests. Of other people's cases, a resident gets public matters only.
    """
    return answer(lists.enrich_nearby(send_query(ListNearbyCases(**body))))


@routes.view(
    "GET",
    CASE,
    SIGNED_IN,
    public_api=True,
    query=query_of(GetCase, without=("case_id",)),
    answer=CaseView,
    problems=("not_found",),
)
def get_case(query: dict[str, Any], case_id: UUID) -> Response:
    """Return a case; `min_version` waits up to two seconds for the effect of your last command."""
    wanted = query.get("min_version")
    with reserve_waiting_thread(wanted=wanted is not None) as may_wait:
        view = send_query(GetCase(case_id=case_id, min_version=wanted if may_wait else None))
    if wanted is not None and view.version < wanted and not may_wait and can_postpone():
        return postpone_request()
    # An erasure or a transcript changes words without a step, and so without a new version.
    has_server = bool(app_services().settings.speech_url)
    is_spoken = has_server and any(each.kind is MediaKind.SOUND for each in view.evidence)
    # The city's deadline, too, comes and goes without a step.
    may_differ = is_spoken or bool(view.city_ticket or view.city_due_at)
    if (
        client_has_version(view.version)
        and not may_differ
        and BLACK.encode() not in msgspec.json.encode(view)
    ):
        return Response(status=304, headers={"ETag": etag(view.version)})
    return answer(decided.add_decision(view))


@routes.view("GET", f"{CASE}/orders", SIGNED_IN, public_api=True, answer=OrderPage, problems=("not_found",))
def orders(case_id: UUID) -> Response:
    """Return the work orders of a case with the departments' results, newest first."""
    # Intake checks whether the caller may see the case.
    send_query(GetCase(case_id=case_id))
    return answer(lists.enrich_orders(add_supervisor_names(send_query(ListOrdersOfCase(case_id=case_id)))))


@routes.view("GET", f"{CASE}/deadlines", SIGNED_IN, public_api=True, answer=Ledger, problems=("not_found",))
def deadlines(case_id: UUID) -> Response:
    """Return every deadline that a case has had, oldest first. Entries of this ledger never change."""
    send_query(GetCase(case_id=case_id))
    return answer(send_query(GetLedger(case_id=case_id)))


@routes.view(
    "GET",
    f"{CASE}/media/<uuid:media_id>",
    READERS,
    public_api=True,
    binary=SHOWN_TYPES,
    problems=("not_found",),
)
def case_media(case_id: UUID, media_id: UUID) -> Response:
    """Return a file of a case, or of a department's result for it."""
    return evidence.send(_find_evidence(case_id, media_id))


def _find_evidence(case_id: UUID, media_id: UUID) -> Evidence:
    """Return the reference of a file of the case or of a result of its orders. Raises: NotFound."""
    held = evidence.find_in_case(case_id, media_id)
    if held is None:
        found = send_query(ListOrdersOfCase(case_id=case_id))
        results = [each for order in found.items for each in order.evidence]
        held = next((each for each in results if each.media_id == media_id), None)
    if held is None:
        raise NotFound
    return held


@routes.view(
    "POST",
    "/cases/search",
    SIGNED_IN,
    public_api=True,
    body=body_of(ListCases),
    answer=ListCases.answer_type(),
    keyed=False,
    problems=("invalid", "malformed_cursor"),
    example={"q": "路灯"},
)
def find_cases(body: dict[str, Any]) -> Response:
    """Search the cases of `GET /cases` for words, which stay out of the URL because proxies log it."""
    return answer(lists.enrich_cases(send_query(ListCases(**body))))
