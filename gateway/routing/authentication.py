"""Authentication and authorization, which come before anything else of a request is read."""

from urllib.parse import urlsplit

from flask import Request, Response, after_this_request, g

from chassis.refusal import Forbidden, Unavailable
from gateway.app_services import app_services
from gateway.auth.access import Access
from gateway.auth.sessions import PROGRAM
from gateway.http.headers import ACCOUNT
from gateway.http.refusals import Unauthenticated

COOKIE = "qiaotou_session"
_SCHEME = "bearer "
_SAFE = frozenset({"GET", "HEAD"})
# A report may be an emergency, so it is accepted with its files although registry does not answer.
_REPORTING = frozenset({"cases.report_case", "media.upload"})
_UPLOADS = "uploads"


def authorize(access: Access, asked: Request) -> None:
    """Check that the caller may use the route. Raises: Unauthenticated, Forbidden, Unavailable."""
    if not access.signed_in:
        return
    token = _token(asked)
    found = app_services().sessions.find(token)
    if found is None:
        raise _ended(token, asked)
    # Tabs of one browser share a cookie. Without this check, what one person has made offline could be sent
    # with the session of the next one.
    if not _speaks_for(asked, found.principal.subject):
        raise Unauthenticated
    # The key of a program only reports by Open311.
    if found.session.kind == PROGRAM:
        raise Unauthenticated
    g.caller = found
    if not access.allows(found.principal.roles):
        raise Forbidden
    if not found.is_confirmed and asked.endpoint not in _REPORTING and asked.blueprint != _UPLOADS:
        raise Unavailable


def _speaks_for(asked: Request, account_id: str) -> bool:
    return asked.headers.get(ACCOUNT, account_id) == account_id


def _ended(token: str, asked: Request) -> Unauthenticated:
    """Return the refusal of a token without a session, with the reason if its client has to drop data."""
    ended = app_services().sessions.ended(token)
    if ended is None or not _speaks_for(asked, ended.account_id):
        return Unauthenticated()
    # A browser takes long to do this, so it is asked once: by the request with which the client signs out.
    if asked.method == "DELETE":
        after_this_request(_clear_cache)
    return Unauthenticated(ended=ended.reason.value)


def _clear_cache(response: Response) -> Response:
    """Have the browser drop the photos that it has cached, which no script can."""
    response.headers["Clear-Site-Data"] = '"cache"'
    return response


def _token(asked: Request) -> str:
    """Return the token of a request, empty if it has none. Raises: Forbidden."""
    header = asked.headers.get("Authorization")
    if header is not None:
        # If there is a header, it alone counts, so that no forgotten cookie is used.
        return header[len(_SCHEME) :].strip() if _is_bearer(header) else ""
    token = asked.cookies.get(COOKIE)
    if token is None:
        return ""
    if asked.method not in _SAFE and not _from_our_page(asked):
        raise Forbidden("a browser's session is used from its own pages alone")
    return token


def _is_bearer(header: str) -> bool:
    return header[: len(_SCHEME)].lower() == _SCHEME


def _from_our_page(asked: Request) -> bool:
    """Refuse other hosts of the same site, which the cookie's SameSite=Strict allows."""
    site = asked.headers.get("Sec-Fetch-Site")
    if site is not None:
        return site in ("same-origin", "none")
    origin = asked.headers.get("Origin")
    return origin is None or urlsplit(origin).netloc == asked.host
