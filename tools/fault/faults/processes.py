"""Faults of the cell's own processes: killed, stopped, suspended or hung."""

import math
import os
import signal
import time
from dataclasses import dataclass, field

from ops.cell import SERVICES
from ops.ports import pick_free
from ops.program import RunningProgram, find_processes, is_alive
from ops.runtime.processes import build_applications
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.figures import MAX_HANG_S, NEVER
from tools.fault.target import Target
from tools.fault.traffic import read_metric

RELAY, GATEWAY = "relay", "gateway"
_LEADS = "qiaotou_relay_leader"
_WORKER_S, _LEADS_S = 30.0, 15.0
# Longer than any request may wait.
_FROZEN_S = 15.0


def get_component(process: str) -> str:
    """Return the `Fault.component` of a process: `relay`, `gateway`, or `service` for all others."""
    return process if process in (RELAY, GATEWAY) else "service"


@dataclass
class EndedProcess:
    """A process that is ended by a signal and started again by supervisor."""

    process: str
    by: signal.Signals
    lasts_s: float = 2.0
    _took_s: float = field(default=0.0, init=False)

    @property
    def name(self) -> str:
        """E.g. `kill -9 intake`."""
        return f"{'kill -9' if self.by == signal.SIGKILL else 'SIGTERM'} {self.process}"

    @property
    def component(self) -> str:
        """The component that the process belongs to."""
        return get_component(self.process)

    def inject(self, target: Target) -> None:
        """End the process."""
        self._took_s = target.end(target.wait_for_pid(self.process), self.by)

    def heal(self, target: Target) -> Measurements:
        """Wait until the new process is healthy; `stopped_s` is how long the old process took to exit."""
        well_s = target.wait_until_healthy([self.process])
        return {"stopped_s": round(self._took_s, 3), "well_s": round(well_s, 3)}


@dataclass
class KilledWorker:
    """A gateway worker that is killed and replaced by its master."""

    name: str = "kill -9 of one gateway worker"
    component: str = GATEWAY
    lasts_s: float = 2.0
    _before: int = field(default=0, init=False)

    def inject(self, target: Target) -> None:
        """Kill a random worker."""
        workers = _find_gateway_workers(target)
        self._before = len(workers)
        target.end(target.random.choice(workers), signal.SIGKILL)

    def heal(self, target: Target) -> Measurements:
        """Wait until the gateway has as many workers as before."""
        target.wait(
            lambda: len(_find_gateway_workers(target)) >= self._before,
            "the gateway has its workers",
            within_s=_WORKER_S,
        )
        return {"well_s": round(target.wait_until_healthy([GATEWAY]), 3)}


@dataclass
class SuspendedProcess:
    """A process that is suspended but keeps its locks and connections, as under heavy swapping."""

    process: str
    lasts_s: float
    _pid: int = field(default=0, init=False)

    @property
    def name(self) -> str:
        """E.g. `SIGSTOP intake`."""
        return f"SIGSTOP {self.process}"

    @property
    def component(self) -> str:
        """The component that the process belongs to."""
        return get_component(self.process)

    def inject(self, target: Target) -> None:
        """Suspend the process, and tell the watchdog to ignore that it does not respond."""
        self._pid = target.wait_for_pid(self.process)
        target.frozen_until[self.process] = math.inf
        os.kill(self._pid, signal.SIGSTOP)

    def heal(self, target: Target) -> Measurements:
        """Resume the process."""
        if is_alive(self._pid):
            os.kill(self._pid, signal.SIGCONT)
        well_s = target.wait_until_healthy([self.process])
        target.frozen_until[self.process] = time.monotonic()
        return {"well_s": round(well_s, 3)}


@dataclass
class HungProcess:
    """A process that is suspended and never resumed, so that the cell has to replace it."""

    process: str
    lasts_s: float = 0.0
    _restarted_s: float = field(default=NEVER, init=False)

    @property
    def name(self) -> str:
        """E.g. `hung intake`."""
        return f"hung {self.process}"

    @property
    def component(self) -> str:
        """The component that the process belongs to."""
        return get_component(self.process)

    def inject(self, target: Target) -> None:
        """Suspend the process, and wait until another one answers in its place. Raises: OperatorError."""
        pid, began = target.wait_for_pid(self.process), time.monotonic()
        target.frozen_until[self.process] = math.inf
        os.kill(pid, signal.SIGSTOP)
        try:
            target.wait(lambda: not is_alive(pid), f"{self.process} is killed", within_s=MAX_HANG_S)
            target.wait_until_healthy([self.process])
            self._restarted_s = round(time.monotonic() - began, 3)
        finally:
            if is_alive(pid):
                os.kill(pid, signal.SIGCONT)
            target.frozen_until[self.process] = time.monotonic()

    def heal(self, _target: Target) -> Measurements:
        """Return the seconds from the suspension to the first answer; the cell has healed itself."""
        return {"hang_restarted_s": self._restarted_s}


@dataclass
class TwoRelays:
    """A failover between two relays: the first relay is killed while it is the leader."""

    name: str = "two relays, the first killed"
    component: str = RELAY
    lasts_s: float = 6.0
    _second: RunningProgram | None = field(default=None, init=False)
    _port: int = field(default=0, init=False)

    def inject(self, target: Target) -> None:
        """Start the second relay, then kill the first, and wait until the second leads."""
        programs = build_applications(target.cell, target.servers, mode=target.cell.mode)
        program = next(each for each in programs if each.name == RELAY)
        self._port = pick_free()
        program.environment["QIAOTOU_METRICS_PORT"] = str(self._port)
        self._second = RunningProgram(program, target.cell.logs / "relay-second.log")
        time.sleep(2.0)
        self._second.check()
        target.end(target.wait_for_pid(RELAY), signal.SIGKILL)
        target.wait(self._is_second_relay_leader, "one of two relays leads", within_s=_LEADS_S)

    def heal(self, target: Target) -> Measurements:
        """Stop the second relay, so that the first leads again."""
        well_s = target.wait_until_healthy([RELAY])
        if self._second is not None:
            self._second.stop()
        return {"well_s": round(well_s, 3)}

    def _is_second_relay_leader(self) -> bool:
        """Return whether the second relay is the leader for any database."""
        try:
            return read_metric(self._port, _LEADS) > 0
        except OSError:
            # It does not listen yet.
            return False


def list_gateway_faults() -> list[Fault]:
    """Return each fault of the gateway once."""
    return [EndedProcess(GATEWAY, signal.SIGKILL), KilledWorker()]


def list_relay_faults() -> list[Fault]:
    """Return each fault of the relay once."""
    return [EndedProcess(RELAY, signal.SIGKILL), TwoRelays()]


def list_service_faults() -> list[Fault]:
    """Return each fault of each service once."""
    ended = [EndedProcess(service, by) for service in SERVICES for by in (signal.SIGKILL, signal.SIGTERM)]
    return [*ended, *(SuspendedProcess(service, _FROZEN_S) for service in SERVICES)]


def _find_gateway_workers(target: Target) -> list[int]:
    master = target.wait_for_pid(GATEWAY)
    return sorted(pid for pid, parent in find_processes(target.cell.folder).items() if parent == master)
