"""One request to a vendor, and whether it may have arrived if there is no answer."""

import http.client
import json
import ssl
from collections.abc import Mapping
from functools import cache
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from services.registry.messaging.delivery.message import Outcome, State

_TIMEOUT_S = 10.0
_LONGEST_ANSWER = 2**20


class Answer(NamedTuple):
    """What a vendor has answered."""

    status: int
    body: bytes


def request(
    method: str, url: str, *, body: bytes | None = None, headers: Mapping[str, str] | None = None
) -> Answer | Outcome:
    """Return the answer, or the outcome of a request without one.

    Each request has a connection of its own: on one that the vendor has closed meanwhile, nobody could tell
    whether it was read. Addresses contain phones and secrets, so no error that quotes one is raised.
    """
    parts = urlsplit(url)
    connection = (
        http.client.HTTPSConnection(parts.netloc, timeout=_TIMEOUT_S, context=_tls())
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
        return Answer(response.status, response.read(_LONGEST_ANSWER))
    except (OSError, http.client.HTTPException, ValueError):
        return Outcome(State.UNKNOWN, reason="no_answer")
    finally:
        connection.close()


def document(answer: Answer | Outcome, *, below: int) -> dict[str, Any] | Outcome:
    """Return the JSON object of an answer with a status `below` this; otherwise the outcome is unknown."""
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
def _tls() -> ssl.SSLContext:
    """Read the authorities' certificates once: it takes longer than many requests."""
    return ssl.create_default_context()
