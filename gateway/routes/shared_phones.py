"""Opening private matters on another device, where several people share a phone number."""

from typing import Any
from uuid import UUID

from flask import Response

from chassis.principal import require_account_id
from chassis.refusal import Invalid, NotFound
from chassis.rpc_client import RemoteRefusal
from contracts.registry.queries.sessions import SignInByWindowCode
from gateway.answers import CaseCode
from gateway.app_services import app_services, caller, principal, send_query
from gateway.auth import limits, lookup_codes
from gateway.auth.access import RESIDENT
from gateway.http.responses import answer
from gateway.routes.common import CASE
from gateway.routes.personal_data import fetch_reports, fetch_withheld_cases
from gateway.routing.routes import Routes
from gateway.schemas.bodies import PrivateMatterCode

routes = Routes("shared_phones", "Private matters of people who share a phone number.")


@routes.view("GET", f"{CASE}/code", RESIDENT, answer=CaseCode, problems=("not_found",))
def get_case_code(case_id: UUID) -> Response:
    """Return the code that opens one of your cases on another device, if you share a phone number.

    This device must have reported the case, or have opened it with a code.
    """
    if not (principal().shares_number and principal().may_open(case_id)):
        raise NotFound
    return answer(CaseCode(code=app_services().case_codes.derive(case_id, caller().session.last_sign_out)))


@routes.view(
    "POST",
    "/sessions/current/private-matters",
    RESIDENT,
    body=PrivateMatterCode,
    status=204,
    keyed=False,
    problems=("too_many_requests",),
    example={"code": "7K2M-9QXD-40BA-TR6E"},
)
@limits.guarded
def open_private_matters(body: dict[str, Any]) -> Response:
    """Let this session open your private cases, if you share a phone number.

    A case's own code opens that case. A code from the service window opens all that you have so far. The
    answer does not tell whether you have any.
    """
    if principal().shares_number:
        app_services().sessions.add_private_cases(caller().session, _find_opened_cases(body["code"]))
    return Response(status=204)


def _find_opened_cases(code: str) -> list[UUID]:
    """Return the caller's cases that a code unlocks: one for a case's code, and all for a window code.

    A session remembers only the last ids of a long list, so the cases that it cannot open yet come last.
    Raises: Invalid.
    """
    own = [each.case_id for each in reversed(fetch_reports(require_account_id(principal())))]
    codes, last_sign_out = app_services().case_codes, caller().session.last_sign_out
    if found := [each for each in own if codes.opens(code, each, last_sign_out)]:
        return found
    withheld = fetch_withheld_cases()
    try:
        send_query(SignInByWindowCode(code=lookup_codes.normalize(code)))
    except RemoteRefusal as refusal:
        if refusal.code != "wrong_code":
            raise
        raise Invalid(
            "this code opens nothing; check it, or ask the window or the guidance centre for a new one",
            field="code",
        ) from refusal
    return sorted(own, key=lambda each: each in withheld)
