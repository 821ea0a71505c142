"""Applies changed settings to a cell that is running."""

import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from chassis.version import read_version
from ops import settings
from ops.cell import Cell
from ops.errors import OperatorError
from ops.program import Program
from ops.runtime.delivery import read_environment
from ops.runtime.department_settings import write_settings
from ops.runtime.display import Display
from ops.runtime.processes import Wiring, build_applications
from ops.runtime.startup import Startup, build_upkeep_programs
from ops.runtime.status import fetch_version, is_healthy
from ops.runtime.supervision import Supervisor
from ops.servers import prometheus
from ops.servers.servers import Servers
from ops.waiting import wait_until

_HEALTHY_S = 120
_OURS = "QIAOTOU_"


def change_process_counts(cell: Cell, display: Display, counts: dict[str, int]) -> None:
    """Save new process counts and, in a running cell, start or stop processes to match.

    Raises: OperatorError, also if the cell runs older code: its processes must not be mixed with newer ones.
    """
    supervisor = Supervisor(cell)
    if supervisor.is_running() and fetch_version(cell, "gateway") not in {read_version(), ""}:
        raise OperatorError("The cell runs another version of the code. Run ./qiaotou upgrade first.")
    cell.save_process_counts(counts)
    if not supervisor.is_running():
        return
    changed = supervisor.reconfigure(build_programs(cell, Servers(cell), supervisor))
    for name in cell.processes:
        # A stopped process was left behind by an interrupted reconfiguration.
        if name in changed or not supervisor.processes()[name].pid:
            _replace_process(cell, supervisor, display, name, is_changed=name in changed)


def restart_broker(cell: Cell, display: Display) -> None:
    """Restart the broker of a running cell with new settings, and rewrite those of the departments.

    Raises: OperatorError.
    """
    supervisor = Supervisor(cell)
    servers = Servers(cell)
    if servers.rabbitmq is not None:
        with display.stage("Stopping RabbitMQ"):
            changed = supervisor.reconfigure(build_programs(cell, servers, supervisor))
            supervisor.replace("rabbitmq", is_changed="rabbitmq" in changed)
        Startup(cell, display, mode=cell.mode).wait_for_broker(servers)
    write_settings(cell, servers)
    with display.stage("Waiting for the services to reconnect"):
        if not wait_until(lambda: all(is_healthy(cell, name) for name in cell.processes), seconds=_HEALTHY_S):
            raise OperatorError("The change is made, but not every process is healthy: ./qiaotou doctor.")


def _replace_process(
    cell: Cell, supervisor: Supervisor, display: Display, name: str, *, is_changed: bool
) -> None:
    """Replace one process, and wait until its successor is healthy. Raises: OperatorError."""
    does = "Replacing" if supervisor.processes()[name].pid else "Starting"
    with display.stage(f"{does} {name}"):
        supervisor.replace(name, is_changed=is_changed)
        if not wait_until(lambda: is_healthy(cell, name), seconds=_HEALTHY_S):
            log = cell.logs / f"{name}.log"
            raise OperatorError(f"{name} is not healthy after {_HEALTHY_S} s; see {log}.")


def build_programs(cell: Cell, servers: Servers, supervisor: Supervisor) -> list[Program]:
    """Return the programs of a running cell with its current settings, for `Supervisor.reconfigure`.

    They keep what its last start chose: the address to listen on, and whether Prometheus runs.
    """
    processes = supervisor.processes()
    pids = (processes[name].pid for name in cell.processes if name in processes)
    with _inherit_settings(pids) as inherited:
        host, _, _port = inherited.get("QIAOTOU_HTTP_BIND", "").rpartition(":")
        wiring = Wiring(host=host) if host else Wiring()
        programs = [*servers.programs(), *build_applications(cell, servers, mode=cell.mode, wiring=wiring)]
        if prometheus.NAME in processes:
            programs.append(prometheus.prepare_program(cell, servers))
    return [*programs, *build_upkeep_programs(cell)]


@contextmanager
def _inherit_settings(pids: Iterator[int]) -> Iterator[Mapping[str, str]]:
    """Temporarily inherit the variables of running processes, except settings, and yield them."""
    own = dict(os.environ)
    started = {
        name: value
        for pid in pids
        if pid
        for name, value in read_environment(pid).items()
        if name.startswith(_OURS) and name not in settings.NAMES
    }
    os.environ.update(started | own)
    try:
        yield started
    finally:
        os.environ.clear()
        os.environ.update(own)
