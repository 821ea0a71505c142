"""Blacking out a passage or a file of a case, by two people."""

from http import HTTPStatus

from flask import Response, request
from msgspec.structs import replace

from contracts.intake.commands.erasure import DecideErasure, ProposeErasure
from contracts.intake.erasure_queries import ListErasures, ListProposedErasures
from contracts.intake.views.erasure import Erasures
from contracts.vocabulary import Role
from gateway.app_services import app_services
from gateway.auth.access import only
from gateway.routes.common import CASE
from gateway.routes.intake.notes import fetch_display_names
from gateway.routing.routes import Routes

routes = Routes("erasures", "Blacking out a passage or a file of a case, which takes two people.")

_CENTRE = (Role.DISPATCHER, Role.INSPECTOR)
_STAFF = only(*_CENTRE, Role.CLERK, Role.COMMITTEE, Role.HOTLINE, Role.ARCHIVIST)


def wake_eraser(response: Response) -> Response:
    """Start the eraser after a request that may have queued work for it."""
    if request.method == "POST" and response.status_code == HTTPStatus.OK:
        app_services().erasure_signal.send()
    return response


def _add_staff_names(found: Erasures) -> Erasures:
    accounts = {account for each in found.items for account in (each.proposed_by, each.decided_by) if account}
    return replace(
        found, staff={str(account): name for account, name in fetch_display_names(accounts).items()}
    )


routes.blueprint.after_request(wake_eraser)
routes.query(f"{CASE}/erasures", ListErasures, _STAFF, finish=_add_staff_names, problems=("not_found",))
routes.query("/erasures", ListProposedErasures, only(*_CENTRE), finish=_add_staff_names)
routes.command(
    f"{CASE}/erasures",
    ProposeErasure,
    _STAFF,
    makes="erasure",
    status=201,
    problems=("not_found", "key_reused"),
    example={"cause": "third_party", "passage": "患有抑郁症"},
)
routes.command(
    "/erasures/<uuid:erasure_id>/decision",
    DecideErasure,
    _STAFF,
    problems=("not_found", "conflict", "key_reused"),
    example={"agreed": True},
)
