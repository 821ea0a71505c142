"""Limits a guest's session to reporting and following reports, within the day's allowance.

A route is closed to a guest until it is listed here or in `window`.
"""

from collections.abc import Callable
from contextlib import AbstractContextManager, ExitStack, nullcontext
from http import HTTPStatus
from typing import Any

from flask import Request, Response, after_this_request, g

from chassis.refusal import Forbidden
from contracts.intake.commands.cases import Allowance
from gateway.app_services import app_services, client_address, principal
from gateway.auth.allowances import JOINS, REPORTS, SUPPORTS
from gateway.http.refusals import GuestLimit
from gateway.routing import window

ALLOWED = window.ALLOWED | {
    "announcements.announcements",
    "guests.delete_guest",
    "live.changes",
    "messages.list_messages",
    "messages.read_message",
    "messages.get_notifications",
    "messages.change_notifications",
    "contacts.list_own_contacts",
    "sessions.own_sessions",
    "sessions.end_other_sessions",
    "sessions.end_own_session",
}
# A report that leaves an incident reaches a dispatcher, like a new one.
_LIMITS = {"cases.support_case": SUPPORTS, "nearby.follow_case": SUPPORTS, "joining.leave_incident": REPORTS}


def restrict_guest(http_request: Request) -> None:
    """Check that a guest may use the route, and has not reached a limit. Raises: Forbidden, GuestLimit."""
    if http_request.endpoint not in ALLOWED:
        raise Forbidden("this is for people on the register; the community service centre can add you")
    if counted := _LIMITS.get(http_request.endpoint or ""):
        allowances = app_services().allowances
        sender = (principal().subject, client_address())
        if allowances.is_exceeded(counted, *sender):
            raise GuestLimit
        _run_if_accepted(lambda _: allowances.count(counted, *sender))


def reserve_file_quota(size_bytes: int) -> AbstractContextManager[None]:
    """Count a new file against the caller's allowance, if the caller is a guest. Raises: GuestFileLimit."""
    if not principal().is_guest:
        return nullcontext()
    return app_services().allowances.reserve_file(principal().subject, client_address(), size_bytes)


def take_turn() -> None:
    """Hold one of the slots for guests' requests until the current request ends. Raises: Unavailable."""
    g.guest_turn = ExitStack()
    g.guest_turn.enter_context(app_services().allowances.turn(client_address()))


def end_turn(_error: BaseException | None) -> None:
    """Release the guest slot of the current request, if it holds one."""
    if turn := g.pop("guest_turn", None):
        turn.close()


def check_report_allowance() -> dict[str, Any]:
    """Check a guest's daily limit of reports, and count the report once it is accepted.

    If the limit is reached, return the command fields that say so to intake. The gateway does not refuse the
    report itself, because only intake can tell whether the report describes a danger.

    Raises: Unavailable.
    """
    if not principal().is_guest:
        return {}
    take_turn()
    allowances = app_services().allowances
    sender = (principal().subject, client_address())
    is_exceeded = allowances.is_exceeded(REPORTS, *sender)

    def count(response: Response) -> None:
        receipt = response.get_json()
        has_joined = "incident_id" in receipt
        if has_joined and receipt.get("repeated"):
            return
        if has_joined and not allowances.is_exceeded(JOINS, *sender):
            allowances.count(JOINS, *sender)
        elif has_joined or not is_exceeded:
            allowances.count(REPORTS, *sender)
        else:
            allowances.count_alarm()

    _run_if_accepted(count)
    if not is_exceeded:
        return {}
    return {
        "allowance": Allowance.FLOODED if allowances.has_alarmed() else Allowance.EXCEEDED,
        "may_join": not allowances.is_exceeded(JOINS, *sender),
    }


def _run_if_accepted(count: Callable[[Response], None]) -> None:
    @after_this_request
    def after(response: Response) -> Response:
        if response.status_code < HTTPStatus.BAD_REQUEST:
            count(response)
        return response
