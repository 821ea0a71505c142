"""Holds, which show who is working on a case."""

from uuid import UUID

from flask import Response

from contracts.intake.queries import GetCase
from contracts.vocabulary import Role
from gateway.answers import HoldView
from gateway.app_services import app_services, caller, principal, send_query
from gateway.auth.access import only
from gateway.http.responses import answer
from gateway.routes.common import CASE
from gateway.routing.routes import Routes

routes = Routes("holds", "Who is working on a case right now.")

_STAFF = only(*(role for role in Role if role is not Role.RESIDENT))
_HOLD = f"{CASE}/hold"


@routes.view("PUT", _HOLD, _STAFF, answer=HoldView, problems=("not_found",))
def hold(case_id: UUID) -> Response:
    """Mark a case as being worked on by you, and find out whether a colleague already is.

    A hold lasts a minute: renew it while the case is open on your screen. It blocks nobody; use `If-Match`
    for that.
    """
    # Intake checks whether the caller may see the case.
    send_query(GetCase(case_id=case_id))
    own = principal().subject
    held = app_services().holds.take(case_id, own, caller().session.display_name)
    if held is None or held.account_id == own:
        return answer(HoldView(held_by=None, until=None if held is None else held.until))
    return answer(HoldView(held_by=held.name, until=held.until))


@routes.view("DELETE", _HOLD, _STAFF, status=204)
def let_go(case_id: UUID) -> Response:
    """Release your hold on a case. Nothing happens if you have none."""
    app_services().holds.release(case_id, principal().subject)
    return Response(status=204)
