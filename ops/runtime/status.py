"""The state of each component, as the component itself reports it."""

import http.client
import json
from collections.abc import Callable
from contextlib import closing
from typing import Any
from urllib.parse import urlsplit

import msgspec
import psycopg
from prometheus_client.parser import text_string_to_metric_families

from chassis.bus.nodes import split_node_urls
from gateway.operations.parts import BROKER_ALARMS, have_queues_stopped
from ops.cell import Cell
from ops.failures import describe
from ops.ports import LOOPBACK, is_listening
from ops.process_counts import GATEWAY, get_kind
from ops.runtime.department_settings import get_api_url
from ops.runtime.supervision import ProcessInfo, Supervisor
from ops.servers import prometheus
from ops.servers.servers import Servers

OK, STARTING, FAILING, STOPPED = "ok", "starting", "failing", "stopped"
NO_ANSWER = "no answer"
_TIMEOUT_S = 5
_AMQP_PORT = 5672


class Component(msgspec.Struct, frozen=True, kw_only=True):
    """The state of one process or server. `since` is its start time in epoch seconds."""

    name: str
    state: str
    address: str
    pid: int | None = None
    since: float | None = None
    detail: str = ""


def list_components(cell: Cell) -> list[Component]:
    """Return the components of a cell, the servers first. Raises: OperatorError if its secrets are lost."""
    cell.secrets.read_all()
    servers = Servers(cell)
    known = Supervisor(cell).processes()
    found = [
        _build_component(
            "postgres", known, _get_database_address(cell, servers), lambda: _probe_database(servers)
        ),
        _build_component(
            "rabbitmq", known, _get_broker_address(cell, servers), lambda: _probe_broker(cell, servers)
        ),
        *(
            _build_component(name, known, _get_process_url(cell, name), _make_health_probe(cell, name))
            for name in cell.processes
        ),
    ]
    if prometheus.NAME in known:
        where = prometheus.get_url(cell)
        found.append(_build_component(prometheus.NAME, known, where, lambda: _probe_prometheus(cell)))
    return found


def check_health(port: int) -> tuple[bool, str]:
    """Return whether an application process is healthy, and the names of its failing checks."""
    answer = _fetch_health_report(port)
    if answer is None:
        return False, NO_ANSWER
    failing = [name for name, well in answer.get("checks", {}).items() if not well]
    return answer.get("status") == "ok", ", ".join(failing)


def fetch_version(cell: Cell, name: str) -> str:
    """Return the version that an application process reports, or an empty string."""
    return str((_fetch_health_report(_get_health_port(cell, name)) or {}).get("version", ""))


def _fetch_health_report(port: int) -> dict[str, Any] | None:
    try:
        answer: dict[str, Any] = json.loads(_fetch(port, "/health"))
    except OSError, http.client.HTTPException, ValueError:
        return None
    return answer


def _fetch(port: int, path: str) -> str:
    with closing(http.client.HTTPConnection(LOOPBACK, port, timeout=_TIMEOUT_S)) as connection:
        connection.request("GET", path)
        return connection.getresponse().read().decode()


def check_alarms(port: int) -> tuple[bool, str]:
    """Return whether a broker accepts messages, and if not, why.

    A broker that hangs accepts connections and does not respond. One whose log has failed, for example on a
    full disk, responds to everything, but its quorum queues have stopped.
    """
    try:
        families = text_string_to_metric_families(_fetch(port, "/metrics"))
        values = {each.name: each.value for family in families for each in family.samples}
    except OSError, http.client.HTTPException, ValueError:
        return False, NO_ANSWER
    if have_queues_stopped(values):
        return False, "its queues have stopped: restart it, see docs/runbook/broker-alarm.md"
    alarms = [name for metric, name in BROKER_ALARMS.items() if values.get(metric)]
    return not alarms, f"takes no messages: {', '.join(alarms)}" if alarms else ""


def is_healthy(cell: Cell, name: str) -> bool:
    """Return whether an application process reports that it is healthy."""
    return check_health(_get_health_port(cell, name))[0]


def _build_component(
    name: str, processes: dict[str, ProcessInfo], address: str, probe: Callable[[], tuple[bool, str]]
) -> Component:
    """Combine supervisor's information on a process with the result of its health probe."""
    process = processes.get(name)
    if processes and process is None:
        # A server that the cell does not manage.
        healthy, detail = _run_probe(probe)
        return Component(name=name, state=OK if healthy else FAILING, address=address, detail=detail)
    if process is None or not process.pid:
        described = process.description if process else ""
        return Component(name=name, state=STOPPED, address=address, detail=described)
    healthy, detail = _run_probe(probe)
    unhealthy_state = STARTING if process.statename == "STARTING" else FAILING
    state = OK if healthy else unhealthy_state
    return Component(
        name=name, state=state, address=address, pid=process.pid, since=process.start, detail=detail
    )


def _run_probe(probe: Callable[[], tuple[bool, str]]) -> tuple[bool, str]:
    try:
        return probe()
    except Exception as error:  # noqa: BLE001 - the other components must still be shown
        return False, describe(error)


def _probe_database(servers: Servers) -> tuple[bool, str]:
    try:
        psycopg.connect(servers.databases.url("intake"), connect_timeout=_TIMEOUT_S).close()
    except psycopg.OperationalError as error:
        return False, str(error).strip().splitlines()[-1]
    return True, ""


def _probe_broker(cell: Cell, servers: Servers) -> tuple[bool, str]:
    nodes = map(urlsplit, split_node_urls(servers.broker.url("operator")))
    if not any(is_listening(node.port or _AMQP_PORT, host=node.hostname or LOOPBACK) for node in nodes):
        return False, NO_ANSWER
    return check_alarms(cell.ports["rabbitmq-metrics"]) if servers.rabbitmq else (True, "")


def _probe_prometheus(cell: Cell) -> tuple[bool, str]:
    well = is_listening(cell.ports[prometheus.NAME])
    return well, "" if well else NO_ANSWER


def _make_health_probe(cell: Cell, name: str) -> Callable[[], tuple[bool, str]]:
    return lambda: check_health(_get_health_port(cell, name))


def _get_health_port(cell: Cell, name: str) -> int:
    return cell.ports[f"{name}-metrics"]


def _get_process_url(cell: Cell, name: str) -> str:
    return (
        get_api_url(cell)
        if get_kind(name) == GATEWAY
        else f"http://{LOOPBACK}:{_get_health_port(cell, name)}"
    )


def _get_database_address(cell: Cell, servers: Servers) -> str:
    return f"{LOOPBACK}:{cell.ports['postgres']}" if servers.postgres else "DATABASE_URL"


def _get_broker_address(cell: Cell, servers: Servers) -> str:
    return f"{LOOPBACK}:{cell.ports['amqp']}" if servers.rabbitmq else "AMQP_URI"
