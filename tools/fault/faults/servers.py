"""Faults of the broker and the database: killed, stopped, suspended, or without resources."""

import os
import signal
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field

import psycopg

from ops.cell import PROCESSES, SERVICES
from ops.errors import OperatorError
from ops.program import find_processes, is_alive
from ops.runtime.status import check_alarms
from ops.servers.rabbitmq import MEMORY_BYTES, RabbitNode
from tools.fault.faults.fault import Fault, Measurements
from tools.fault.target import Target

BROKER, POSTGRES = "broker", "postgres"
_PROGRAMS = {BROKER: "rabbitmq", POSTGRES: "postgres"}
_ENDED_S, _ALARM_S = 20.0, 15.0
_MAX_CONNECTIONS = 400


def wait_until_back(target: Target, server: str) -> float:
    """Wait until a server accepts clients and every process is healthy; return the seconds it took.

    Raises: OperatorError.
    """
    began = time.monotonic()
    if server == BROKER:
        target.servers.broker.wait(_keep_waiting)
    elif target.servers.postgres is not None:
        target.servers.postgres.wait(_keep_waiting)
    target.wait_until_healthy(PROCESSES)
    return time.monotonic() - began


def _keep_waiting() -> None:
    """Do nothing: supervisor keeps restarting a failed server, so a wait is never aborted early."""


@dataclass
class EndedServer:
    """A server that is ended by a signal and restarted by supervisor.

    With `whole_group`, the signal goes to all of the server's processes, not only to the main process.
    """

    name: str
    component: str
    by: signal.Signals
    whole_group: bool
    lasts_s: float = 2.0

    def inject(self, target: Target) -> None:
        """Send the signal, and wait until the server has exited."""
        pid = target.wait_for_pid(_PROGRAMS[self.component])
        # RabbitMQ's node is a child of its start script: killing only the script would leave it running.
        members = _list_process_group(target, pid) if self.whole_group else [pid]
        for each in members:
            with suppress(ProcessLookupError):
                os.kill(each, self.by)
        target.wait(lambda: not any(map(is_alive, members)), f"{self.component} has ended", within_s=_ENDED_S)

    def heal(self, target: Target) -> Measurements:
        """Wait until the server has restarted."""
        return {"back_s": round(wait_until_back(target, self.component), 3)}


@dataclass
class StoppedServer:
    """A server that is shut down cleanly and stays down."""

    name: str
    component: str
    lasts_s: float

    def inject(self, target: Target) -> None:
        """Stop the server."""
        target.supervisor.stop([_PROGRAMS[self.component]])

    def heal(self, target: Target) -> Measurements:
        """Start the server again."""
        target.supervisor.launch([_PROGRAMS[self.component]])
        return {"back_s": round(wait_until_back(target, self.component), 3)}


@dataclass
class SuspendedBroker:
    """A broker that is suspended with all connections open."""

    name: str = "SIGSTOP broker"
    component: str = BROKER
    lasts_s: float = 15.0
    _members: list[int] = field(default_factory=list, init=False)

    def inject(self, target: Target) -> None:
        """Suspend all processes of the broker."""
        self._members = _list_process_group(target, target.wait_for_pid(_PROGRAMS[BROKER]))
        _signal_all(self._members, signal.SIGSTOP)

    def heal(self, target: Target) -> Measurements:
        """Resume the broker's processes."""
        _signal_all(self._members, signal.SIGCONT)
        return {"back_s": round(wait_until_back(target, BROKER), 3)}


@dataclass
class MemoryAlarm:
    """A broker without free memory, which blocks all publishers."""

    name: str = "memory alarm"
    component: str = BROKER
    lasts_s: float = 12.0

    def inject(self, target: Target) -> None:
        """Set the broker's memory limit below its current usage."""
        _get_rabbit_node(target).ctl("set_vm_memory_high_watermark", "absolute", "1MiB")
        port = target.cell.ports["rabbitmq-metrics"]
        target.wait(lambda: "memory alarm" in check_alarms(port)[1], "the alarm is raised", within_s=_ALARM_S)

    def heal(self, target: Target) -> Measurements:
        """Restore the memory limit."""
        _get_rabbit_node(target).ctl("set_vm_memory_high_watermark", "absolute", str(MEMORY_BYTES))
        return {"back_s": round(wait_until_back(target, BROKER), 3)}


@dataclass
class EndedBackend:
    """The end of the PostgreSQL process that serves one connection of a service.

    With `is_killed` it gets SIGKILL, which makes the whole server restart. Otherwise it is terminated
    cleanly.
    """

    is_killed: bool
    component: str = POSTGRES
    lasts_s: float = 1.0

    @property
    def name(self) -> str:
        """E.g. `kill -9 of one backend`."""
        return "kill -9 of one backend" if self.is_killed else "one backend terminated"

    def inject(self, target: Target) -> None:
        """End a random backend."""
        with _connect_as_superuser(target) as connection:
            pid = target.random.choice(_find_backends(connection, target, SERVICES))
            if self.is_killed:
                os.kill(pid, signal.SIGKILL)
            else:
                connection.execute("SELECT pg_terminate_backend(%s)", (pid,))

    def heal(self, target: Target) -> Measurements:
        """Wait until every process is healthy."""
        return {"back_s": round(wait_until_back(target, POSTGRES), 3)}


@dataclass
class ConnectionsExhausted:
    """Another client takes all connections of the server, including those of one service."""

    name: str = "connections exhausted"
    component: str = POSTGRES
    lasts_s: float = 5.0
    _taken: list[psycopg.Connection] = field(default_factory=list, init=False)

    def inject(self, target: Target) -> None:
        """Occupy all free connections; then terminate one service's connections and occupy those too."""
        self._occupy_free_connections(target)
        service = target.random.choice(SERVICES)
        for pid in _find_backends(self._taken[0], target, [service]):
            self._taken[0].execute("SELECT pg_terminate_backend(%s)", (pid,))
        self._occupy_free_connections(target)

    def heal(self, target: Target) -> Measurements:
        """Close the extra connections."""
        taken = len(self._taken)
        for connection in self._taken:
            connection.close()
        self._taken.clear()
        return {"taken": taken, "back_s": round(wait_until_back(target, POSTGRES), 3)}

    def _occupy_free_connections(self, target: Target) -> None:
        """Open connections until the server refuses more. Raises: OperatorError if it never does."""
        while len(self._taken) < _MAX_CONNECTIONS:
            try:
                self._taken.append(_connect_as_superuser(target))
            except psycopg.OperationalError as error:
                if "too many clients" in str(error):
                    return
                raise
        raise OperatorError(f"The database accepts more than {_MAX_CONNECTIONS} connections.")


def _connect_as_superuser(target: Target) -> psycopg.Connection:
    assert target.servers.postgres is not None
    return psycopg.connect(target.servers.postgres.url, autocommit=True, connect_timeout=5)


def _find_backends(connection: psycopg.Connection, target: Target, services: Sequence[str]) -> list[int]:
    """Return the pids of the PostgreSQL processes that serve these services' connections."""
    names = [target.servers.databases.name(service) for service in services]
    query = "SELECT pid FROM pg_stat_activity WHERE usename = ANY(%s) AND datname = ANY(%s)"
    return [row[0] for row in connection.execute(query, (names, names))]


def _get_rabbit_node(target: Target) -> RabbitNode:
    assert target.servers.rabbitmq is not None
    return target.servers.rabbitmq


def _list_process_group(target: Target, pid: int) -> list[int]:
    """Return every process in the process group of a program."""
    return [each for each in find_processes(target.cell.folder) if _get_process_group_id(each) == pid]


def _get_process_group_id(pid: int) -> int:
    try:
        return os.getpgid(pid)
    except ProcessLookupError:
        return 0


def _signal_all(pids: list[int], number: signal.Signals) -> None:
    for pid in pids:
        with suppress(ProcessLookupError):
            os.kill(pid, number)


def list_broker_faults() -> list[Fault]:
    """Return each fault of the broker once, except the stop for a minute."""
    return [
        EndedServer("kill -9 broker", BROKER, signal.SIGKILL, whole_group=True),
        StoppedServer("broker stopped", BROKER, lasts_s=10.0),
        MemoryAlarm(),
        SuspendedBroker(),
    ]


def list_postgres_faults() -> list[Fault]:
    """Return each fault of the database once."""
    return [
        EndedServer("postgres stopped at once", POSTGRES, signal.SIGQUIT, whole_group=False),
        EndedServer("kill -9 postgres", POSTGRES, signal.SIGKILL, whole_group=False),
        StoppedServer("postgres restarted", POSTGRES, lasts_s=0.5),
        EndedBackend(is_killed=True),
        EndedBackend(is_killed=False),
        ConnectionsExhausted(),
    ]
