"""Sends one HTTP request to a vendor, distinguishing "not sent" from "may have arrived"."""

import http.client
import json
import ssl
from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from services.registry.messaging.delivery.message import Outcome, State

_TIMEOUT_S = 10.0
_MAX_RESPONSE_BYTES = 2**20


class Response(NamedTuple):
    """A vendor's HTTP status and body."""

    status: int
    body: bytes


def request(
    method: str, url: str, *, body: bytes | None = None, headers: Mapping[str, str] | None = None
) -> Response | Outcome:
    """Send an HTTP request; return the response, or a failure outcome if there is none.

    Each request opens a new connection. If the vendor closed a reused connection, we could not tell whether
    it had read the request. Errors that quote the URL are never raised, because URLs contain phone numbers
    and secrets.
    """
    parts = urlsplit(url)
    connection = (
        http.client.HTTPSConnection(parts.netloc, timeout=_TIMEOUT_S, context=_get_tls_context())
        if parts.scheme == "https"
        else http.client.HTTPConnection(parts.netloc, timeout=_TIMEOUT_S)
    )
    try:
        connection.connect()
    except OSError as error:
        return Outcome(State.WAITING, reason=type(error).__name__)
    try:
        target = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
        connection.request(method, target, body, headers or {})
        response = connection.getresponse()
        return Response(response.status, response.read(_MAX_RESPONSE_BYTES))
    except OSError, http.client.HTTPException, ValueError:
        return Outcome(State.UNKNOWN, reason="no_answer")
    finally:
        connection.close()


def parse_json(answer: Response | Outcome, *, below: int) -> dict[str, Any] | Outcome:
    """Return the JSON object in a response whose HTTP status is less than `below`.

    For any other response, return an outcome with the state `UNKNOWN`. An outcome that is passed in is
    returned unchanged.
    """
    if isinstance(answer, Outcome):
        return answer
    try:
        found = json.loads(answer.body)
    except ValueError:
        found = None
    if answer.status >= below or not isinstance(found, dict):
        return Outcome(State.UNKNOWN, reason=f"http_{answer.status}")
    return found


@cache
def _get_tls_context() -> ssl.SSLContext:
    """Create the TLS context once, because loading the CA certificates is slow."""
    return ssl.create_default_context()
