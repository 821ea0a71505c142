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
    """Run one of psycopg's generators to completion. Raises: WaitTimeout."""
    until = monotonic() + timeout_s
    try:
        events = next(gen)
        while True:
            events = gen.send(_wait_until_ready(fileno, events, until))
            # Checked after reading: a complete response counts, however late this process reads it.
            if monotonic() >= until:
                raise WaitTimeout
    except StopIteration as done:
        result: RV = done.value
        return result


def _wait_until_ready(fileno: int, events: int, until: float) -> int:
    """Wait until the socket is ready, and return psycopg's readiness flags."""
    # There is nearly always room to write.
    if events != WAIT_R and (ready := _poll(fileno, events)):
        return ready
    try:
        _wait_on_hub(fileno, events, max(0.0, until - monotonic()))
    except WaitTimeout:
        # A process that was stopped or busy for as long can time out although data has arrived.
        if not (ready := _poll(fileno, events)):
            raise
        return ready
    return READY_R if events == WAIT_R else _poll(fileno, events)


def _wait_on_hub(fileno: int, events: int, seconds: float) -> None:
    """Let other threads run until the socket is ready. Raises: WaitTimeout."""
    from eventlet.hubs import trampoline  # noqa: PLC0415 - only nameko's processes have it

    if events == WAIT_RW:
        # A long statement: the server may send output before it reads more.
        if not any(select.select([fileno], [fileno], [], seconds)):
            raise WaitTimeout
    else:
        trampoline(
            fileno, read=events == WAIT_R, write=events == WAIT_W, timeout=seconds, timeout_exc=WaitTimeout
        )


def _poll(fileno: int, events: int) -> int:
    """Return the socket's readiness flags without waiting."""
    poll = _get_unpatched_select().poll()
    poll.register(
        fileno, (select.POLLIN if events & WAIT_R else 0) | (select.POLLOUT if events & WAIT_W else 0)
    )
    found = poll.poll(0)
    event = found[0][1] if found else 0
    # An error or the end of the connection shows when it is read.
    return (READY_R if event & ~select.POLLOUT else 0) | (READY_W if event & select.POLLOUT else 0)


@cache
def _get_unpatched_select() -> Any:
    """Return the `select` module as it was before eventlet patched it. Never block on it."""
    return sys.modules["eventlet.patcher"].original("select")
