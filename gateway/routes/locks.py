"""The lock of an idle desk. Signing in again opens it."""

from datetime import UTC, datetime
from math import ceil

import msgspec
from flask import Response

from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.intake.queries import ListDangers
from contracts.intake.views.danger import OpenDanger
from contracts.vocabulary import Role
from gateway.app_services import app_services, caller, send_query
from gateway.auth.access import SIGNED_IN
from gateway.auth.session_values import Session
from gateway.http.responses import answer
from gateway.routing.routes import Routes

routes = Routes("locks", "Desks that lock when idle.")

_PATH = "/sessions/current/lock"


class DeskLock(msgspec.Struct, frozen=True, kw_only=True):
    """The lock of a session. `locks_in_s` is 0 once it is locked, and null if it never locks.

    `dangers` counts the unanswered dangers to life for a locked dispatcher. It is 0 for anybody else, and
    null while the dangers cannot be counted. `only_possible` is present if dangers are waiting and all of
    them are only possible, not confirmed.
    """

    locks_in_s: int | None
    idle_limit_s: int
    dangers: int | None
    only_possible: bool | msgspec.UnsetType = msgspec.UNSET


@routes.view("GET", _PATH, SIGNED_IN, answer=DeskLock)
def get_desk_lock() -> Response:
    """Return when your session locks. A locked session may ask too."""
    return answer(_describe_lock(caller().session))


@routes.view("PUT", _PATH, SIGNED_IN, answer=DeskLock)
def postpone_desk_lock() -> Response:
    """Report that a person is working at this desk. No other request counts as activity.

    A locked session stays locked. If the session has a desk role and a `device`, it locks when idle from now
    on, even if it began without `lock_when_idle`.
    """
    services = app_services()
    session = caller().session
    if session.locks_at is not None or session.device is not None:
        session = services.sessions.postpone_lock(session, services.desk_rules.get_idle_limit(session.roles))
    return answer(_describe_lock(session))


def _describe_lock(session: Session) -> DeskLock:
    """Return when a session locks and, for a locked dispatcher, how many dangers are waiting."""
    left = None if session.locks_at is None else session.locks_at - datetime.now(UTC)
    dangers = _fetch_open_dangers() if session.is_locked and Role.DISPATCHER in session.roles else ()
    only_possible = bool(dangers and not any(each.certain for each in dangers))
    return DeskLock(
        locks_in_s=None if left is None else max(0, ceil(left.total_seconds())),
        idle_limit_s=app_services().settings.desk_idle_minutes * 60,
        dangers=None if dangers is None else len(dangers),
        only_possible=only_possible or msgspec.UNSET,
    )


def _fetch_open_dangers() -> tuple[OpenDanger, ...] | None:
    try:
        return send_query(ListDangers()).items
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return None
