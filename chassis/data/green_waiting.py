"""Waits for PostgreSQL directly on eventlet's hub, in processes whose threads are green.

psycopg's own function makes a selector for each wait, for which eventlet needs a listener, a timer and three
turns of its hub: about a seventh of a service's CPU time.
"""

import select
import sys
from functools import cache
from time import monotonic
from typing import Any

from psycopg.abc import RV, PQGen
from psycopg.waiting import READY_R, READY_W, WAIT_R, WAIT_RW, WAIT_W

from chassis.data.psycopg_internals import WaitTimeout


def is_green() -> bool:
    """Return whether `select` is eventlet's, as in nameko's processes."""
    patcher = sys.modules.get("eventlet.patcher")
    return patcher is not None and bool(patcher.is_monkey_patched("select"))


def wait(gen: PQGen[RV], fileno: int, timeout_s: float) -> RV:
    """Run one of psycopg's generators to its end. Raises: WaitTimeout."""
    until = monotonic() + timeout_s
    try:
        wanted = next(gen)
        while True:
            wanted = gen.send(_ready(fileno, wanted, until))
            # Only now: an answer that is there in full counts, however late this process reads it.
            if monotonic() >= until:
                raise WaitTimeout
    except StopIteration as done:
        result: RV = done.value
        return result


def _ready(fileno: int, wanted: int, until: float) -> int:
    """Return what the socket is ready for, once it is."""
    # There is nearly always room to write.
    if wanted != WAIT_R and (ready := _now(fileno, wanted)):
        return ready
    try:
        _wait_on_hub(fileno, wanted, max(0.0, until - monotonic()))
    except WaitTimeout:
        # A process that was stopped or busy for as long finds the time over before it has looked.
        if not (ready := _now(fileno, wanted)):
            raise
        return ready
    return READY_R if wanted == WAIT_R else _now(fileno, wanted)


def _wait_on_hub(fileno: int, wanted: int, seconds: float) -> None:
    """Let other threads run until the socket is ready. Raises: WaitTimeout."""
    from eventlet.hubs import trampoline  # noqa: PLC0415 - only nameko's processes have it

    if wanted == WAIT_RW:
        # A long statement: the server may want to be heard before it reads on.
        if not any(select.select([fileno], [fileno], [], seconds)):
            raise WaitTimeout
    else:
        trampoline(
            fileno, read=wanted == WAIT_R, write=wanted == WAIT_W, timeout=seconds, timeout_exc=WaitTimeout
        )


def _now(fileno: int, wanted: int) -> int:
    """Return what the socket is ready for at this moment."""
    poll = _select().poll()
    poll.register(
        fileno, (select.POLLIN if wanted & WAIT_R else 0) | (select.POLLOUT if wanted & WAIT_W else 0)
    )
    found = poll.poll(0)
    event = found[0][1] if found else 0
    # An error or the end of the connection shows when it is read.
    return (READY_R if event & ~select.POLLOUT else 0) | (READY_W if event & select.POLLOUT else 0)


@cache
def _select() -> Any:
    """Return the module without eventlet's changes. Its `poll` is used only to look, never to wait."""
    return sys.modules["eventlet.patcher"].original("select")
