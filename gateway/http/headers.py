"""Headers of requests: the idempotency key, the expected version and the request id."""

import re
from uuid import UUID, uuid4, uuid5

from flask import Request, request

from chassis.refusal import MalformedRequest
from gateway.http.refusals import MissingKey

IDEMPOTENCY_KEY = "Idempotency-Key"
REQUEST_ID = "X-Request-ID"
# Whom a client speaks for. The session of another account is refused like one that has ended.
ACCOUNT = "Qiaotou-Account"
SYSTEM_TIME = "Qiaotou-Time"

# The namespace of command ids, which are made from the caller and the key. It must never change: a repeat
# after an upgrade would be carried out twice.
_COMMANDS = UUID("6f1b6a52-0c3f-5c1e-9a53-2f5f9f1d7a10")
_KEY = re.compile(r"[\x21-\x7e]{1,255}")
# A proxy that compresses an answer makes its tag weak. It still names the same version.
_VERSION = re.compile(r'(?:W/)?"v([1-9][0-9]{0,8})"')
_REQUEST_ID = re.compile(r"[A-Za-z0-9._-]{1,64}")


def command_id(account_id: str) -> UUID:
    """Return the command id for an account and the request's key. Raises: MissingKey, MalformedRequest."""
    key = request.headers.get(IDEMPOTENCY_KEY, "")
    if not key:
        raise MissingKey
    if not _KEY.fullmatch(key):
        raise MalformedRequest(
            "an Idempotency-Key has 1 to 255 visible ASCII characters", header=IDEMPOTENCY_KEY
        )
    return uuid5(_COMMANDS, f"{account_id}:{key}")


def derived_id(command: UUID, kind: str) -> UUID:
    """Derive the id of an object from the command that creates it, so that a retry gets the same id."""
    return uuid5(command, kind)


def expected_version() -> int | None:
    """Return the version in `If-Match: "v3"`, None if there is none. Raises: MalformedRequest."""
    sent = request.headers.get("If-Match")
    if sent is None or sent.strip() == "*":
        return None
    version = _VERSION.fullmatch(sent.strip())
    if version is None:
        raise MalformedRequest('If-Match is one entity tag such as "v3"', header="If-Match")
    return int(version[1])


def etag(version: int) -> str:
    """Return the entity tag of a version."""
    return f'"v{version}"'


def client_has_version(version: int) -> bool:
    """Return whether `If-None-Match` shows that the client already has this version."""
    return request.if_none_match.contains_weak(f"v{version}")


def request_id(http_request: Request) -> str:
    """Return the request id that the client has sent, or a new one."""
    sent = http_request.headers.get(REQUEST_ID, "")
    return sent if sent and _REQUEST_ID.fullmatch(sent) else str(uuid4())
