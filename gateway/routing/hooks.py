"""Hooks around every request: id, authorization and size limit before; metrics and log after."""

import time
from collections.abc import Mapping
from http import HTTPStatus
from threading import BoundedSemaphore

from flask import Flask, Response, g, request

from chassis.refusal import MalformedRequest, Unavailable
from gateway import metrics
from gateway.app_services import app_services
from gateway.auth.access import Access
from gateway.http.headers import REQUEST_ID, SYSTEM_TIME, request_id
from gateway.http.refusals import PayloadTooLarge
from gateway.http.responses import PREFIX
from gateway.media.inspection import MAX_UPLOAD_BYTES
from gateway.routing.authentication import authorize
from gateway.routing.guests import end_turn
from gateway.server.paced_socket import SHORT_BODY_BYTES, SILENCE_S
from gateway.settings import MIB

JSON_MAX_BYTES = MIB
UPLOAD_MAX_BYTES = MAX_UPLOAD_BYTES + 64 * 1024
IMPORT_MAX_BYTES = 5 * MIB + 64 * 1024
LONG_IMPORT_MAX_BYTES = 20 * MIB + 64 * 1024
HISTORY_MAX_BYTES = 50 * MIB + 64 * 1024
_UPLOADING = "media.upload"
_LIMITS = {
    _UPLOADING: UPLOAD_MAX_BYTES,
    "outlines.load_outlines": IMPORT_MAX_BYTES,
    "outlines.preview_outlines": IMPORT_MAX_BYTES,
    "reference changes.start_reference_job": IMPORT_MAX_BYTES,
    "bulletin files.replace_bulletin_template": IMPORT_MAX_BYTES,
    "imports.start_import": LONG_IMPORT_MAX_BYTES,
    "tickets.import_city_tickets": IMPORT_MAX_BYTES,
    "tickets.city_ticket_results": IMPORT_MAX_BYTES,
    "tickets.import_history": HISTORY_MAX_BYTES,
    "uploads.begin_upload": MAX_UPLOAD_BYTES,
    "uploads.add_piece": MAX_UPLOAD_BYTES,
}
_HEALTH = f"{PREFIX}/healthz"
# Long enough for photos to finish, but not for slow videos.
_SLOT_WAIT_S = 0.5
# Other bodies have at most a megabyte.
BODY_S = 10.0


def register(app: Flask, policy: Mapping[str, Access], *, threads: int) -> None:
    """Register the hooks of an application.

    At most three quarters of the threads receive files, and an eighth other long bodies, so that slow
    clients do not block everybody else.
    """
    upload_slots = BoundedSemaphore(max(1, threads * 3 // 4))
    body_slots = BoundedSemaphore(max(1, threads // 8))

    def before() -> None:
        g.started = time.perf_counter()
        g.request_id = request_id(request)
        endpoint = request.endpoint
        if endpoint is None:
            return
        authorize(policy[endpoint], request)
        if endpoint in _LIMITS:
            if not upload_slots.acquire(timeout=_SLOT_WAIT_S):
                raise Unavailable("many files are arriving; try again")
            g.upload_slot = upload_slots
        _check_body_size(_LIMITS.get(endpoint, JSON_MAX_BYTES))
        if endpoint not in _LIMITS and _is_arriving():
            _read_body(body_slots)

    app.before_request(before)
    app.after_request(_after_request)
    app.teardown_request(_release_slot)
    app.teardown_request(end_turn)


def _release_slot(_error: BaseException | None) -> None:
    """Release the slot of an upload."""
    slot: BoundedSemaphore | None = g.pop("upload_slot", None)
    if slot is not None:
        slot.release()


def _check_body_size(limit_bytes: int) -> None:
    """Refuse a body that is too large before it is read. Raises: PayloadTooLarge, MalformedRequest."""
    request.max_content_length = limit_bytes
    length = request.content_length
    if length is None and request.headers.get("Transfer-Encoding") and request.endpoint == _UPLOADING:
        raise MalformedRequest("an upload needs a Content-Length", header="Content-Length")
    if length is not None and length > limit_bytes:
        raise PayloadTooLarge(limit_bytes=limit_bytes)


def _is_arriving() -> bool:
    """Return whether part of the body may still be in transit; never true for short bodies."""
    if "Transfer-Encoding" in request.headers:
        return True
    length = request.content_length or 0
    return length > SHORT_BODY_BYTES or (length > 0 and "Expect" in request.headers)


def _read_body(body_slots: BoundedSemaphore) -> None:
    """Read a long body, limiting how many are read concurrently. Raises: Unavailable."""
    if not body_slots.acquire(timeout=_SLOT_WAIT_S):
        raise Unavailable("many long requests are arriving; try again")
    try:
        _set_socket_budget(BODY_S)
        request.get_data()
    finally:
        body_slots.release()
        _set_socket_budget(SILENCE_S)


def _set_socket_budget(seconds: float) -> None:
    """Set the time budget of the client's socket, which gunicorn provides."""
    sock = request.environ.get("gunicorn.socket")
    if sock is not None:
        sock.wait_at_most(seconds)


def _close_after_answer() -> None:
    """Close the connection after the answer. The worker discards data that still arrives."""
    sock = request.environ.get("gunicorn.socket")
    if sock is not None:
        sock.close_after_answer()


def _after_request(response: Response) -> Response:
    services = app_services()
    status = response.status_code
    if status >= HTTPStatus.BAD_REQUEST and _is_arriving():
        _close_after_answer()
    seconds = time.perf_counter() - g.started
    rule = request.url_rule
    route = metrics.UNMATCHED if rule is None else rule.rule
    method = metrics.get_method_label(request.method)
    response.headers[REQUEST_ID] = g.request_id
    if (now := services.clock.now()) is not None:
        response.headers[SYSTEM_TIME] = now.isoformat(timespec="milliseconds").replace("+00:00", "Z")
    metrics.observe(method=method, route=route, status=status, seconds=seconds)
    # Whoever watches the gateway asks every few seconds, and learns nothing new.
    if route != _HEALTH or status != HTTPStatus.OK:
        services.log.record(
            method=method, route=route, status=status, seconds=seconds, request_id=g.request_id
        )
    return response
