"""Authentication and authorization, which come before anything else of a request is read."""

from urllib.parse import urlsplit

from flask import Request, Response, after_this_request, g

from chassis.principal import Principal
from chassis.refusal import Forbidden, Unavailable
from gateway.app_services import app_services
from gateway.auth.access import Access
from gateway.auth.session_values import PROGRAM, Caller, Session
from gateway.http.headers import ACCOUNT
from gateway.http.refusals import Unauthenticated
from gateway.routing import desks, guests, private_cases, unconfirmed, window

COOKIE = "qiaotou_session"
_SCHEME = "bearer "
_SAFE = frozenset({"GET", "HEAD"})
# A report may be an emergency, so it is accepted with its files although registry does not answer.
_REPORTING = frozenset({"cases.report_case", "media.upload"})
_UPLOADS = "uploads"


def authorize(access: Access, http_request: Request) -> None:
    """Check that the caller may use the route. Raises: Unauthenticated, Forbidden, Unavailable."""
    if not access.signed_in:
        return
    token = _read_token(http_request)
    found = app_services().sessions.find(token)
    if found is None:
        raise _build_refusal(token, http_request)
    # Tabs of one browser share a cookie. Without this check, what one person has made offline could be sent
    # with the session of the next one.
    if not _matches_account_header(http_request, found.principal.subject):
        raise Unauthenticated
    # The key of a program opens only Open311.
    if found.session.kind == PROGRAM:
        raise Unauthenticated
    desks.restrict_desk(found.session, http_request)
    g.caller = found
    if not access.allows(found.principal.roles):
        raise Forbidden
    if (
        not found.is_confirmed
        and http_request.endpoint not in _REPORTING
        and http_request.blueprint != _UPLOADS
    ):
        raise Unavailable
    _restrict_by_sign_in(found.principal, http_request)


def _restrict_by_sign_in(principal: Principal, http_request: Request) -> None:
    """Apply the limits of a sign-in that does not show for certain who the resident is."""
    if principal.window_reports is not None:
        window.restrict_window_session(http_request)
    elif principal.unconfirmed_since is not None:
        unconfirmed.restrict_unconfirmed_phone(http_request)
    elif principal.shares_number:
        private_cases.restrict_shared_phone(http_request)
    if principal.is_guest:
        guests.restrict_guest(http_request)


def find_browser_caller(http_request: Request) -> Caller | None:
    """Return the caller whose session is in the browser's cookie."""
    return app_services().sessions.find(http_request.cookies.get(COOKIE, ""))


def find_locked_session(http_request: Request) -> Session | None:
    """Return the session in the browser's cookie if it is locked."""
    found = find_browser_caller(http_request)
    return found.session if found is not None and found.session.is_locked else None


def _matches_account_header(http_request: Request, account_id: str) -> bool:
    return http_request.headers.get(ACCOUNT, account_id) == account_id


def _build_refusal(token: str, http_request: Request) -> Unauthenticated:
    """Return the refusal for a token without a session, with a reason if the client must delete data."""
    ended = app_services().sessions.ended(token)
    if ended is None or not _matches_account_header(http_request, ended.account_id):
        return Unauthenticated()
    # A browser takes long to do this, so it is asked once: by the request with which the client signs out.
    if http_request.method == "DELETE":
        after_this_request(_clear_cache)
    return Unauthenticated(ended=ended.reason.value)


def _clear_cache(response: Response) -> Response:
    """Tell the browser to clear its cached photos, which a script cannot do."""
    response.headers["Clear-Site-Data"] = '"cache"'
    return response


def _read_token(http_request: Request) -> str:
    """Return the token of a request, empty if it has none. Raises: Forbidden."""
    header = http_request.headers.get("Authorization")
    if header is not None:
        # If there is a header, it alone counts, so that no forgotten cookie is used.
        return header[len(_SCHEME) :].strip() if _is_bearer(header) else ""
    token = http_request.cookies.get(COOKIE)
    if token is None:
        return ""
    if http_request.method not in _SAFE and not _is_same_origin(http_request):
        raise Forbidden("a browser's session is used from its own pages alone")
    return token


def _is_bearer(header: str) -> bool:
    return header[: len(_SCHEME)].lower() == _SCHEME


def _is_same_origin(http_request: Request) -> bool:
    """Return whether a request is same-origin.

    SameSite=Strict is not enough, because it also admits requests from other hosts of the same site.
    """
    site = http_request.headers.get("Sec-Fetch-Site")
    if site is not None:
        return site in ("same-origin", "none")
    origin = http_request.headers.get("Origin")
    return origin is None or urlsplit(origin).netloc == http_request.host
