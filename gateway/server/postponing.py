"""Long polling: a few waiting requests keep their thread, and the others are postponed without one."""

import errno
from collections.abc import Iterator
from contextlib import contextmanager
from threading import BoundedSemaphore

from flask import Response, request

# The worker answers a postponed request after this time.
POSTPONED_S = 1.0
_MAX_WAITING_THREADS = 4
_threads = BoundedSemaphore(_MAX_WAITING_THREADS)


@contextmanager
def reserve_waiting_thread(*, wanted: bool) -> Iterator[bool]:
    """Try to reserve a long-polling slot for the block, and yield whether that succeeded.

    A request with a slot may keep its thread while it waits. No slot is reserved unless `wanted` is true.
    """
    may_wait = wanted and _threads.acquire(blocking=False)
    try:
        yield may_wait
    finally:
        if may_wait:
            _threads.release()


def can_postpone() -> bool:
    """Return whether the worker can postpone the current request, which it does only once."""
    client = request.environ.get("gunicorn.socket")
    return client is not None and not getattr(client, "was_postponed", False)


def postpone_request() -> Response:
    """Return a response that sends nothing: the worker calls the application again later."""
    return Response(_build_postponing_body(request.environ["gunicorn.socket"]))


def _build_postponing_body(client: object) -> Iterator[bytes]:
    """Return a response body that marks the request as postponed instead of sending data."""
    client.is_postponed = True  # type: ignore[attr-defined]
    # gunicorn treats this as a closed connection: it sends nothing.
    raise OSError(errno.EPIPE, "postponed")
    yield b""  # makes this a generator, which runs when gunicorn sends the response
