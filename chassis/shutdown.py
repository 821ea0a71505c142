"""Helpers for shutting down a process."""

import os
import sys
import threading
import time
from collections.abc import Sequence
from typing import NoReturn


def wait_for(threads: Sequence[threading.Thread], *, within_s: float) -> list[threading.Thread]:
    """Wait for threads to end, at most `within_s` in total; return those still running."""
    until = time.monotonic() + within_s
    for thread in threads:
        thread.join(max(0.0, until - time.monotonic()))
    return [thread for thread in threads if thread.is_alive()]


def exit_process(code: int) -> NoReturn:
    """Flush the output and exit immediately, skipping the interpreter's shutdown.

    A normal exit stops daemon threads wherever they are, even while they hold locks, and may then wait for
    one of those locks for ever.
    """
    sys.stdout.flush()
    sys.stderr.flush()
    os._exit(code)
