"""The processes of a cell with their environment and their order."""

import hashlib
import os
import sys
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from deploy.prometheus import targets
from ops.cell import HOSTS, REPOSITORY, SERVICES, Cell
from ops.ports import LOOPBACK
from ops.process_counts import GATEWAY, get_kind
from ops.program import CELL_VARIABLE, Program
from ops.runtime import hosts, period_keys, watchdog
from ops.runtime.delivery import read_alert_variables, read_delivery_variables
from ops.runtime.identity import read_provider_variables
from ops.runtime.speech import read_speech_variables
from ops.servers import prometheus
from ops.servers.broker_tls import get_certificate_path
from ops.servers.composed import is_composed
from ops.servers.servers import Servers
from ops.settings import PASSED_ON

SERVER_PROGRAMS = ("epmd", "rabbitmq", "postgres")
# Processes that accept work stop first, servers last.
STOP_STAGES = (
    ("gateway", "live", "prometheus", "backup", "watchdog"),
    ("relay", *SERVICES),
    ("rabbitmq", "postgres"),
    ("epmd",),
)
_CLASSES = {service: f"services.{service}.service:{service.capitalize()}Service" for service in SERVICES}
_SENDING = "relay"
WITHOUT_DATABASE = "live"
_SIGNING = frozenset({"intake", "governance"})
_KEEPING = "registry"
_VOTING = "governance"
_KNOWING_STAFF = frozenset({"registry", "intake"})
# Variables of the caller that are passed on to every process.
_PASSED_ON = (*PASSED_ON, "QIAOTOU_DUE_POLL_S")


def _keep_url(_process: str, url: str) -> str:
    """Return a server's URL unchanged: the default wiring, without a proxy."""
    return url


@dataclass(frozen=True)
class Wiring:
    """How a process connects to its servers, and which module runs a service.

    Fault tests use it to put proxies between them, and to add handlers that fail.
    """

    url_through: Callable[[str, str], str] = _keep_url
    modules: Mapping[str, str] = field(default_factory=dict)
    # The address on which the gateway listens.
    host: str = LOOPBACK
    # How many processes a service has at least; None if that is decided elsewhere, as for containers.
    processes: int | None = 1


DIRECT = Wiring()


def build_applications(cell: Cell, servers: Servers, *, mode: str, wiring: Wiring = DIRECT) -> list[Program]:
    """Return the programs of the services, the relay, live changes and the gateways."""
    services = [
        _build_service_program(cell, servers, name, mode, wiring)
        for name in cell.list_process_names(SERVICES)
    ]
    gateways = [
        _build_gateway_program(cell, servers, name, mode, wiring)
        for name in cell.list_process_names([GATEWAY])
    ]
    return [
        *services,
        _build_relay_program(cell, servers, mode, wiring),
        _build_live_program(cell, servers, mode, wiring),
        *gateways,
    ]


def build_environment(
    cell: Cell, servers: Servers, name: str, *, mode: str, wiring: Wiring = DIRECT
) -> dict[str, str]:
    """Return the environment of a process. The relay has access to every outbox, but has no database."""
    process = get_kind(name)
    variables = {
        CELL_VARIABLE: str(cell.folder),
        # Libraries write files to the home directory, e.g. gunicorn its control socket.
        "HOME": str(cell.run),
        "PYTHONUNBUFFERED": "1",
        "QIAOTOU_AMQP_URI": wiring.url_through(process, servers.broker.url(process)),
        "QIAOTOU_METRICS_PORT": str(cell.ports[f"{name}-metrics"]),
        "QIAOTOU_MODE": mode,
    } | {variable: os.environ[variable] for variable in _PASSED_ON if os.environ.get(variable)}
    if cell.is_trial:
        variables["QIAOTOU_TRIAL"] = "1"
    if cell.host_address:
        variables["QIAOTOU_HOST_NUMBER"] = str(hosts.find_this_host(cell).number)
        variables["QIAOTOU_HOSTS_FILE"] = str(cell.shared / HOSTS)
    alike = cell.list_process_names([process])
    if len(alike) > 1:
        variables |= {"QIAOTOU_PROCESS": str(alike.index(name)), "QIAOTOU_PROCESSES": str(len(alike))}
    if process in _SIGNING:
        variables["QIAOTOU_SIGNING_KEY"] = derive_signing_key(cell)
    if process == _VOTING:
        variables["QIAOTOU_VOTE_KEYS"] = str(cell.ensure_vote_keys())
    if process in _KNOWING_STAFF:
        variables["QIAOTOU_STAFF_KEY"] = _derive_staff_key(cell)
    if process == _KEEPING:
        variables |= read_delivery_variables(os.environ) | build_person_key_variables(cell)
        variables["QIAOTOU_CODES_FILE"] = str(cell.run / "codes.jsonl")
    if process == _SENDING:
        urls = {
            service: wiring.url_through(process, url)
            for service, url in servers.databases.get_relay_urls().items()
        }
        joined = ",".join(f"{service}={url}" for service, url in urls.items())
        return variables | {"QIAOTOU_DATABASES": joined, "QIAOTOU_LOGS": str(cell.logs)}
    if process == WITHOUT_DATABASE:
        return variables
    return variables | {"QIAOTOU_DATABASE_URL": wiring.url_through(process, servers.databases.url(process))}


def derive_signing_key(cell: Cell) -> str:
    """Return the seed (hex) of the key that signs publications."""
    return _derive_key(cell, "signing key")


def build_person_key_variables(cell: Cell) -> dict[str, str]:
    """Return the variables with the keys for personal data."""
    return {
        "QIAOTOU_SEALING_KEYS": format_sealing_keys(cell),
        "QIAOTOU_INDEX_KEY": _derive_key(cell, "index key"),
        "QIAOTOU_PERIOD_KEYS": str(period_keys.ensure_file(cell)),
    }


def format_sealing_keys(cell: Cell) -> str:
    """Return every key for personal data of the cell, as `1:<hex>,2:<hex>`."""
    versions = range(1, cell.secrets.sealing_version + 1)
    return ",".join(f"{version}:{_derive_key(cell, f'sealing key {version}')}" for version in versions)


def _derive_pending_keys(cell: Cell) -> str:
    """Return the keys that encrypt the commands waiting in the gateway, as `1:<hex>,2:<hex>`.

    They are derived from the sealing keys, so that they are rotated and backed up with those.
    """
    versions = range(1, cell.secrets.sealing_version + 1)
    secrets = {version: cell.secrets.ensure(f"sealing key {version}") for version in versions}
    return ",".join(
        f"{version}:{hashlib.sha256(f'pending key {secret}'.encode()).hexdigest()}"
        for version, secret in secrets.items()
    )


def _derive_staff_key(cell: Cell) -> str:
    """Return the key that encrypts the names of staff on their way from registry to intake.

    It is derived from the index key, because a secret of its own would be missing from older backups.
    """
    return hashlib.sha256(f"staff key {cell.secrets.ensure('index key')}".encode()).hexdigest()


def _derive_key(cell: Cell, name: str) -> str:
    return hashlib.sha256(cell.secrets.ensure(name).encode()).hexdigest()


def _build_service_program(cell: Cell, servers: Servers, name: str, mode: str, wiring: Wiring) -> Program:
    service = get_kind(name)
    module = (wiring.modules.get(service, "chassis.run"), _CLASSES[service])
    return _build_python_program(
        name, module, build_environment(cell, servers, name, mode=mode, wiring=wiring)
    )


def _build_relay_program(cell: Cell, servers: Servers, mode: str, wiring: Wiring) -> Program:
    variables = build_environment(cell, servers, _SENDING, mode=mode, wiring=wiring)
    if wiring.processes is not None:
        counts = cell.process_counts
        most = max(counts.get(service, 1) for service in SERVICES)
        variables["QIAOTOU_PROCESSES"] = str(max(wiring.processes, most))
    return _build_python_program(_SENDING, ("chassis.relay",), variables)


def _build_live_program(cell: Cell, servers: Servers, mode: str, wiring: Wiring) -> Program:
    variables = build_environment(cell, servers, "live", mode=mode, wiring=wiring)
    return _build_python_program(
        "live", ("gateway.live",), variables | {"QIAOTOU_LIVE_SOCKET": str(cell.live_socket)}
    )


def _build_gateway_program(cell: Cell, servers: Servers, name: str, mode: str, wiring: Wiring) -> Program:
    return _build_python_program(
        name,
        ("gunicorn", "--no-control-socket", "--config", "gateway/gunicorn_conf.py", "gateway.wsgi:app"),
        build_environment(cell, servers, name, mode=mode, wiring=wiring)
        | read_provider_variables(os.environ, mode=mode)
        | read_speech_variables(os.environ)
        # One gateway tells people of alerts, or they would be told several times.
        | (read_alert_variables(os.environ) if name == GATEWAY else {})
        | build_monitoring_variables(cell, servers)
        | {
            "QIAOTOU_HTTP_BIND": f"{cell.host_address or wiring.host}:{cell.ports['gateway']}",
            "QIAOTOU_METRICS_DIR": str(cell.run),
            "QIAOTOU_FILE_KEY": cell.secrets.ensure("file links"),
            "QIAOTOU_PENDING_KEYS": _derive_pending_keys(cell),
            "QIAOTOU_LIVE_SOCKET": str(cell.live_socket),
            "QIAOTOU_SAMPLES_JOURNAL": str(cell.samples_journal),
            "QIAOTOU_ALERTS_RECORD": str(cell.run / "alerts-told.json"),
        },
    )


def build_monitoring_variables(cell: Cell, servers: Servers) -> dict[str, str]:
    """Return the variables that tell the gateway where to find the things that it monitors."""
    # Others back up a database server that the cell does not manage.
    is_backed_up = (servers.postgres or is_composed()) and not cell.is_trial
    return {
        "QIAOTOU_MEDIA_DIR": str(cell.media),
        "QIAOTOU_OBSERVED": format_scrape_targets(_list_metrics_addresses(cell, servers)),
        "QIAOTOU_BROKER_CERTIFICATE": str(get_certificate_path(cell)) if servers.rabbitmq else "",
        "QIAOTOU_BACKUP_RECORD": str(cell.backup_record) if is_backed_up else "",
        "QIAOTOU_EXTERNAL_BACKUP": os.environ.get("QIAOTOU_EXTERNAL_BACKUP", ""),
        "QIAOTOU_HANGS_FOLDER": str(watchdog.get_hangs_folder(cell)),
        "QIAOTOU_PROMETHEUS": os.environ.get("QIAOTOU_PROMETHEUS", ""),
        "QIAOTOU_OWN_PROMETHEUS": prometheus.get_url(cell),
    } | prometheus.read_external_variables()


def _list_metrics_addresses(cell: Cell, servers: Servers) -> dict[str, str]:
    """Return the metrics address of each process, except that of an external broker."""
    known = targets.addresses(cell.ports)
    return known if servers.rabbitmq else {name: known[name] for name in cell.processes}


def format_scrape_targets(addresses: Mapping[str, str]) -> str:
    """Format the processes' metrics addresses as the value of the gateway's `observed` setting."""
    return ",".join(f"{process}={address}" for process, address in addresses.items())


def _build_python_program(name: str, module: tuple[str, ...], variables: dict[str, str]) -> Program:
    command = (sys.executable, "-W", "ignore::DeprecationWarning", "-m", *module)
    return Program(name=name, command=command, environment=variables, directory=Path(REPOSITORY))
