"""The hotline finds the calls that it has taken."""

import re
from typing import Any

from flask import Response

from contracts.intake.queries import FindCalls
from contracts.intake.views.cases import CasePage
from contracts.registry.queries.people import ListCallers
from contracts.vocabulary import Role
from gateway.app_services import send_query
from gateway.auth.access import only
from gateway.http.responses import answer
from gateway.routes import lists
from gateway.routing.routes import Routes
from gateway.schemas.bodies import CallSearch

routes = Routes("calls", "The calls that the hotline has taken.")

_MAY_BE_PHONE = re.compile(r"(\W*\d){7,15}\W*")


@routes.view(
    "POST",
    "/calls/search",
    only(Role.HOTLINE),
    body=CallSearch,
    answer=CasePage,
    keyed=False,
    example={"q": "路灯"},
)
def find_calls(body: dict[str, Any]) -> Response:
    """Find up to fifty of the hotline's cases by number, words or the caller's phone, newest first.

    It is a POST so that no phone number is in a URL. A confidential case is not found by a phone.
    """
    typed = body["q"]
    callers = send_query(ListCallers(phone=typed)) if _MAY_BE_PHONE.fullmatch(typed) else ()
    return answer(lists.cases(send_query(FindCalls(q=typed, callers=callers))))
