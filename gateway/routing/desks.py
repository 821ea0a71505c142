"""Limits the session of a desk that is locked, or outside the district's address ranges.

Both get 401, after which clients keep their unsent work.
"""

from collections.abc import Iterable

from flask import Request

from gateway.app_services import app_services
from gateway.auth.session_values import STAFF, Session
from gateway.http.refusals import AddressNotAllowed, Unauthenticated

_SIGN_OUT = "sessions.end_session"
# Anybody may report from anywhere, and any report may be an emergency.
_REPORTING = frozenset({"cases.report_case", "media.upload"})
# None of these tells anything about a resident. The last four are what a wall display reads.
ALLOWED_WHILE_LOCKED = frozenset(
    {
        _SIGN_OUT,
        "sessions.who_am_i",
        "locks.get_desk_lock",
        "locks.postpone_desk_lock",
        "figures.overview",
        "assessment.assessment",
        "assessment.bulletin",
        "live.changes",
    }
)


def restrict_desk(session: Session, http_request: Request) -> None:
    """Check a request against the address ranges and the session's lock. Raises: Unauthenticated."""
    if session.kind != STAFF or http_request.endpoint == _SIGN_OUT:
        return
    if _is_outside(session.roles, http_request) and http_request.endpoint not in _REPORTING:
        raise Unauthenticated("this account works only on the office network; connect to it")
    if (
        session.is_locked
        and http_request.endpoint not in ALLOWED_WHILE_LOCKED
        and not _reports_danger(http_request)
    ):
        raise Unauthenticated("this desk was idle and has locked; sign in again", locked=True)


def check_address(roles: Iterable[str], http_request: Request) -> None:
    """Check that somebody with these roles may sign in from here. Raises: AddressNotAllowed."""
    if not _is_outside(roles, http_request):
        return
    if _has_unknown_proxy(http_request):
        raise AddressNotAllowed(
            "the administrator has to set QIAOTOU_TRUSTED_PROXIES, since a proxy hides your address"
        )
    raise AddressNotAllowed


def _is_outside(roles: Iterable[str], http_request: Request) -> bool:
    rules = app_services().desk_rules
    return rules.restricts(roles) and (
        _has_unknown_proxy(http_request) or not rules.admits(http_request.remote_addr or "")
    )


def _has_unknown_proxy(http_request: Request) -> bool:
    """Return whether the request came through a proxy that is not configured as trusted.

    The proxy's address must not be checked against the allowed ranges, because a match would admit everybody
    who uses that proxy.
    """
    forwarded = http_request.headers.get("X-Forwarded-For")
    return forwarded is not None and not 0 < app_services().settings.trusted_proxies <= len(
        forwarded.split(",")
    )


def _reports_danger(http_request: Request) -> bool:
    if http_request.endpoint != "cases.report_case":
        return False
    body = http_request.get_json(silent=True)
    return isinstance(body, dict) and body.get("danger") is True
