"""The problems that the operations page shows and the gateway mails, for `status` and `doctor`."""

import io
from collections.abc import Sequence
from contextlib import redirect_stdout, suppress
from datetime import UTC, datetime

from msgspec.structs import replace

from chassis.rpc_client import ServiceUnavailable
from gateway.operations.answers import Operations
from gateway.operations.mailing import fetch_department_names
from gateway.operations.observer import create_observer
from gateway.operations.watch import FRESH_STATE, fetch_state
from gateway.settings import GatewaySettings
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.process_counts import GATEWAY
from ops.runtime.processes import build_monitoring_variables
from ops.runtime.status import NO_ANSWER, OK, STOPPED, Component
from ops.servers.servers import Servers

# The gateway waits for the public address, and then for the slowest process.
_TIMEOUT_S = 30.0


def read_state(cell: Cell, components: Sequence[Component]) -> Operations:
    """Return the present state of a running cell. Raises: OperatorError.

    The gateway is asked, because it knows since when each problem has lasted. If it does not answer, the
    same checks are made here.
    """
    [gateway] = (each for each in components if each.name == GATEWAY)
    if gateway.state != STOPPED and gateway.detail != NO_ANSWER:
        with suppress(ServiceUnavailable):
            port = cell.ports[f"{GATEWAY}-metrics"]
            state = fetch_state(LOOPBACK, port, path=FRESH_STATE, timeout_s=_TIMEOUT_S)
            if state.problems and gateway.state == OK:
                departments = fetch_department_names("{}:{}".format(*cell.gateway))
                return replace(state, names={**departments, **state.names})
            return state
    return _look(cell, {})


def read_stopped_state(cell: Cell) -> Operations:
    """Return what can be checked without a process: disk, backups, certificate. Raises: OperatorError."""
    return _look(cell, {"QIAOTOU_OBSERVED": ""})


def _look(cell: Cell, changes: dict[str, str]) -> Operations:
    servers = Servers(cell)
    variables = build_monitoring_variables(cell, servers) | changes
    variables |= {"QIAOTOU_MODE": cell.mode, "QIAOTOU_TRIAL": str(int(cell.is_trial))}
    if variables["QIAOTOU_OBSERVED"]:
        variables["QIAOTOU_DATABASE_URL"] = servers.databases.url(GATEWAY)
    observer = create_observer(GatewaySettings.from_env(variables))
    # The gateway's code logs to standard output, which may have to be JSON.
    with redirect_stdout(io.StringIO()):
        return observer.look(lambda: datetime.now(UTC), at_once=True)
