"""Debian's Prometheus beside a cell, with the configuration and the alerts of `deploy/prometheus`."""

import os
import shutil

from deploy.prometheus import targets
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.program import CELL_VARIABLE, Program
from ops.servers import debian
from ops.servers.servers import Servers

NAME = "prometheus"
_ALERTMANAGER = "QIAOTOU_ALERTMANAGER"
_URL = "QIAOTOU_PROMETHEUS_URL"
# Whichever is reached first.
_KEPT, _KEPT_BYTES = "30d", "2GB"


def get_url(cell: Cell) -> str:
    """Return the URL of Prometheus's web interface, which is only reachable from this machine."""
    return f"http://{LOOPBACK}:{cell.ports[NAME]}"


def read_external_variables() -> dict[str, str]:
    """Return the variable that names a Prometheus which others manage, if it is set."""
    return {_URL: os.environ[_URL]} if os.environ.get(_URL) else {}


def prepare_program(cell: Cell, servers: Servers) -> Program:
    """Write the configuration and return the program. Raises: OperatorError if it cannot be installed."""
    debian.install_prometheus()
    folder = cell.folder / NAME
    # The metrics of a broker that others manage are not known.
    observed = cell.processes if servers.rabbitmq is None else (*cell.processes, targets.BROKER)
    ports = {f"{process}-metrics": cell.ports[f"{process}-metrics"] for process in observed}
    written = targets.write(folder, ports, alertmanager=os.environ.get(_ALERTMANAGER, ""))
    command = (
        shutil.which(NAME) or NAME,
        f"--config.file={written}",
        f"--storage.tsdb.path={folder / 'data'}",
        f"--storage.tsdb.retention.time={_KEPT}",
        f"--storage.tsdb.retention.size={_KEPT_BYTES}",
        f"--web.listen-address={LOOPBACK}:{cell.ports[NAME]}",
    )
    return Program(
        name=NAME, command=command, environment={CELL_VARIABLE: str(cell.folder)}, directory=folder
    )
