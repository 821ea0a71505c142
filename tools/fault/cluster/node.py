"""One node of a broker cluster, configured as docs/operator/deployment.md advises."""

import os
import signal
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import requests

from ops import definitions
from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK, is_listening, pick_free
from ops.program import RunningProgram, end_processes
from ops.servers import erlang
from ops.servers.rabbitmq import RabbitNode
from ops.waiting import wait_until
from tools.fault.traffic import read_metric

ADMINISTRATOR = "administrator"
_EPMD_S, _ANSWER_S = 60, 10
_CONFIGURATION = """\
management.tcp.ip = {host}
management.tcp.port = {port}
cluster_partition_handling = pause_minority
net_ticktime = 20
cluster_formation.peer_discovery_backend = classic_config
"""


class ClusterNode(RabbitNode):
    """A node with its own folder, ports and epmd. It starts with an administrator and nothing else."""

    def __init__(self, folder: Cell, *, password: str, address: str = LOOPBACK) -> None:
        super().__init__(folder, (), plugins=("rabbitmq_management",))
        self.ports = folder.ports
        self._api_port = pick_free(self.ports.values())
        self._address = address
        self.api = f"http://{address}:{self._api_port}"
        self._password = password
        self._members: Sequence[str] = ()
        self._mapper: RunningProgram | None = None
        self._running: RunningProgram | None = None

    def configure(self, members: Sequence[str]) -> None:
        """Write the configuration for a cluster of these nodes, and start epmd. Raises: OperatorError."""
        self._members = members
        mapper, self._server = self.prepare()
        self._mapper = RunningProgram(mapper, self._cell.logs / "epmd.log")
        if not wait_until(lambda: is_listening(self.ports["epmd"]), seconds=_EPMD_S):
            raise OperatorError(f"epmd did not start; see {self._mapper.log}.")

    def launch(self) -> None:
        """Start the node without waiting for it."""
        self._running = RunningProgram(self._server, self._cell.logs / "rabbitmq.log")

    def wait_until_started(self) -> None:
        """Wait until the launched node accepts clients. Raises: OperatorError."""
        assert self._running is not None
        self.wait(self._running.check)

    def kill(self) -> None:
        """Send SIGKILL to the node and its start script."""
        if self._running is not None:
            with suppress(ProcessLookupError):
                os.killpg(self._running.process.pid, signal.SIGKILL)
            self._running.process.wait()
            self._running = None

    def close(self) -> None:
        """End all processes of the node."""
        self.kill()
        if self._mapper is not None:
            self._mapper.stop()
        end_processes(self._cell.folder)

    def is_serving(self) -> bool:
        """Return whether the node listens for clients; one that is in the minority does not."""
        return is_listening(self.ports["amqp"])

    def connections(self) -> int:
        """Return the number of connected clients. Raises: OSError."""
        return int(read_metric(self.ports["rabbitmq-metrics"], "rabbitmq_connections"))

    def listing(self, kind: str) -> list[dict[str, Any]]:
        """Return the cluster's `nodes` or `queues` as this node sees them. Raises: OSError."""
        login = (ADMINISTRATOR, self._password)
        answer = requests.get(f"{self.api}/api/{kind}", auth=login, timeout=_ANSWER_S)
        answer.raise_for_status()
        return list(answer.json())

    def _accepts_clients(self) -> bool:
        return self.is_serving() and is_listening(self._api_port, host=self._address)

    def _format_configuration(self) -> str:
        members = "".join(
            f"cluster_formation.classic_config.nodes.{number} = {name}\n"
            for number, name in enumerate(self._members, start=1)
        )
        own = _CONFIGURATION.format(host=self._address, port=self._api_port)
        if self._address != LOOPBACK:
            own += f"listeners.tcp.2 = {self._address}:{self.ports['amqp']}\n"
        return super()._format_configuration() + own + members

    def _write_definitions(self) -> None:
        users = [definitions.build_administrator_entry(ADMINISTRATOR, self._password)]
        self._write("definitions.json", definitions.to_text({"users": users}))

    def _admit_restricted_users(self) -> None:
        """Do nothing: the cell adds its users through the management API."""

    def _build_environment(self) -> dict[str, str]:
        return super()._build_environment() | {
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": erlang.build_options(alone=False)
        }
