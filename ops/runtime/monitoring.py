"""Adds Prometheus to a cell that is already serving, so that it can neither delay nor fail the start."""

import os

from gateway.operations.observer import OFF
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import is_listening
from ops.runtime.display import Display
from ops.runtime.supervision import Supervisor
from ops.servers import debian, prometheus
from ops.servers.servers import Servers
from ops.waiting import wait_until

_START_S = 30


def apply_prometheus_choice(cell: Cell, display: Display, *, wanted: bool | None) -> None:
    """Start or stop the cell's own Prometheus; a failure is only a warning.

    By default Prometheus is started, unless a setting turns it off, another Prometheus is configured, or the
    cell is for tests.
    """
    if wanted is None and os.environ.get("QIAOTOU_PROMETHEUS", "").lower() in OFF:
        wanted = False
    if wanted is None and (cell.mode == "test" or prometheus.read_external_variables()):
        return
    if wanted is False:
        with cell.locked("cell"):
            Supervisor(cell).remove(prometheus.NAME)
        return
    try:
        with display.stage("Starting Prometheus for alerts and graphs"):
            _start(cell)
    except (OperatorError, OSError) as error:
        display.warning(
            f"The cell works, but has no graphs, and no alerts about messages and departments. {error}\n"
            "Then run ./qiaotou up again. To do without them: ./qiaotou settings set QIAOTOU_PROMETHEUS=off"
        )


def _start(cell: Cell) -> None:
    # Outside the lock, so that `down` does not have to wait for a download.
    debian.install_prometheus()
    supervisor = Supervisor(cell)
    with cell.locked("cell"):
        if not supervisor.is_running():
            return
        supervisor.add(prometheus.prepare_program(cell, Servers(cell)))
        supervisor.launch([prometheus.NAME])
    if not wait_until(lambda: is_listening(cell.ports[prometheus.NAME]), seconds=_START_S):
        raise OperatorError(f"Prometheus does not start; see {cell.logs / prometheus.NAME}.log.")
