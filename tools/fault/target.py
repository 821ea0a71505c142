"""The target of fault injection: a cell with its servers, processes and links."""

import os
import signal
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from random import Random

from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import is_alive
from ops.runtime.status import is_healthy
from ops.runtime.supervision import Supervisor
from ops.servers.servers import Servers
from ops.waiting import wait_until
from tools.fault.links import Links

_HEALTHY_S, _ENDED_S = 90.0, 40.0


@dataclass(frozen=True)
class Target:
    """A running cell to inject faults into, with the run's random generator.

    `frozen_until` has, by process, the time (monotonic seconds) at which the process was resumed after a
    SIGSTOP. The time is infinity while the process is suspended.
    """

    cell: Cell
    servers: Servers
    supervisor: Supervisor
    random: Random
    links: Links
    frozen_until: dict[str, float] = field(default_factory=dict)

    def pid(self, process: str) -> int:
        """Return the pid of a process, 0 while it is down."""
        return self.supervisor.processes()[process].pid

    def wait_for_pid(self, process: str) -> int:
        """Wait until a process has a pid, and return it. Raises: OperatorError."""
        pid = 0

        def runs() -> bool:
            nonlocal pid
            pid = self.pid(process)
            return pid != 0

        self.wait(runs, f"{process} has a pid")
        return pid

    def end(self, pid: int, number: signal.Signals) -> float:
        """End a process with signal `number`; return the seconds until it exited. Raises: OperatorError."""
        began = time.monotonic()
        with suppress(ProcessLookupError):
            os.kill(pid, number)
        self.wait(lambda: not is_alive(pid), f"process {pid} has ended", within_s=_ENDED_S)
        return time.monotonic() - began

    def wait_until_healthy(self, processes: Iterable[str]) -> float:
        """Wait until these processes are healthy; return the seconds it took. Raises: OperatorError."""
        began = time.monotonic()
        for name in processes:
            self.wait(lambda name=name: is_healthy(self.cell, name), f"{name} is healthy")  # type: ignore[misc]
        return time.monotonic() - began

    def wait(self, condition: Callable[[], bool], about: str, *, within_s: float = _HEALTHY_S) -> None:
        """Wait until a condition holds. Raises: OperatorError after `within_s`."""
        if not wait_until(condition, seconds=within_s):
            raise OperatorError(f"Not within {within_s:.0f} s: {about}.")
