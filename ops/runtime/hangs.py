"""Tells a process that hangs from one that is slow, starting, or waiting for a server."""

import http.client
import time
from concurrent.futures import Executor, Future
from contextlib import closing, suppress
from datetime import UTC, datetime
from enum import Enum, auto
from pathlib import Path
from typing import NamedTuple

import psutil

from chassis.health_server import ALIVE
from ops.ports import LOOPBACK

ROUND_S = 10.0
# How long a process may be silent while it does nothing, and how much CPU time it may use while it is silent.
MAX_IDLE_S, MAX_COMPUTING_S = 60.0, 300.0
# A process is idle if it runs, or waits for a CPU, for less than this share of a period.
_IDLE_SHARE = 0.05
# A longer period means that the observer itself was held up, as when a virtual machine is paused.
_MAX_PERIOD_S = 1.5 * ROUND_S
_TIMEOUT_S = 30.0
# States of a thread: it runs or waits for a CPU; it waits for the disk or for swapped memory; it is stopped.
_WORKING, _STOPPED = frozenset("RD"), "T"


class Reply(Enum):
    """What came of asking a process whether it is alive."""

    ANSWERED = auto()
    SILENT = auto()
    NOT_LISTENING = auto()


class Activity(NamedTuple):
    """The seconds that a process has computed and waited for a CPU so far, and its threads' states."""

    computed_s: float
    queued_s: float
    states: frozenset[str]


class Silence:
    """The time for which one process has not answered, without the time for which the machine held it up."""

    def __init__(self, activity: Activity, *, now: float) -> None:
        self._before, self._seen_at = activity, now
        self._idle_s = self._computing_s = 0.0

    def note(self, reply: Reply, activity: Activity, *, now: float) -> None:
        """Add the period since the last call; `now` is in monotonic seconds."""
        period_s = min(now - self._seen_at, _MAX_PERIOD_S)
        computed_s = activity.computed_s - self._before.computed_s
        # The sum falls when a thread ends.
        queued_s = max(0.0, activity.queued_s - self._before.queued_s)
        self._before, self._seen_at = activity, now
        is_starting = reply is Reply.NOT_LISTENING and _STOPPED not in activity.states
        if reply is Reply.ANSWERED or is_starting:
            self._idle_s = self._computing_s = 0.0
            return
        self._computing_s += computed_s
        if computed_s + queued_s < _IDLE_SHARE * period_s and _WORKING.isdisjoint(activity.states):
            self._idle_s += period_s

    def describe_hang(self) -> str | None:
        """Return why the process counts as hung, or None if it does not."""
        if self._idle_s >= MAX_IDLE_S:
            return f"it has neither answered nor worked for {self._idle_s:.0f} s"
        if self._computing_s >= MAX_COMPUTING_S:
            return f"it has computed for {self._computing_s:.0f} s without answering"
        return None


class WatchedProcess:
    """Watches one process. A liveness request stays open across rounds, so a late answer counts too."""

    def __init__(self, pid: int, pool: Executor) -> None:
        self._process = psutil.Process(pid)
        self._port = int(self._process.environ()["QIAOTOU_METRICS_PORT"])
        self._pool = pool
        self._silence = Silence(read_activity(self._process), now=time.monotonic())
        self._question: Future[Reply] = pool.submit(ask, self._port)

    def describe_hang(self) -> str | None:
        """Look at the process again; return why it counts as hung, or None. Raises: psutil.Error."""
        reply = Reply.SILENT
        if self._question.done():
            reply, self._question = self._question.result(), self._pool.submit(ask, self._port)
        self._silence.note(reply, read_activity(self._process), now=time.monotonic())
        return self._silence.describe_hang()

    def kill(self, *, record: Path) -> None:
        """Kill the process and its children, which could keep its ports, and write the time to a file.

        Raises: psutil.Error.
        """
        for each in (self._process, *self._process.children(recursive=True)):
            with suppress(psutil.NoSuchProcess):
                each.kill()
        # A full disk must not stop the restart.
        with suppress(OSError):
            record.parent.mkdir(exist_ok=True)
            record.write_text(datetime.now(UTC).isoformat(), encoding="ascii")


def ask(port: int) -> Reply:
    """Ask a process whether it is alive. It answers without its database and the broker."""
    try:
        with closing(http.client.HTTPConnection(LOOPBACK, port, timeout=_TIMEOUT_S)) as connection:
            connection.request("GET", ALIVE)
            connection.getresponse().read()
    except TimeoutError:
        return Reply.SILENT
    except OSError, http.client.HTTPException:
        return Reply.NOT_LISTENING
    return Reply.ANSWERED


def read_activity(process: psutil.Process) -> Activity:
    """Return what the kernel knows of a process's work. Raises: psutil.Error."""
    states = set()
    for each in Path(f"/proc/{process.pid}/task").glob("*/stat"):
        with suppress(OSError, IndexError):
            states.add(each.read_text(errors="replace").rpartition(")")[2].split()[0])
    times = process.cpu_times()
    return Activity(times.user + times.system, read_run_queue_s(process.pid), frozenset(states))


def read_run_queue_s(pid: int) -> float:
    """Return the seconds that a process's threads have waited for a CPU, according to schedstat."""
    waited_ns = 0
    for each in Path(f"/proc/{pid}/task").glob("*/schedstat"):
        with suppress(OSError):
            waited_ns += int(each.read_text().split()[1])
    return waited_ns / 1e9
