"""What a department's software needs to connect: its broker user, its token and the address of the API."""

import os
import shlex
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

from chassis.bus.nodes import split_node_urls
from chassis.data.engine import Database
from contracts.topology import name_department_user
from gateway import tokens
from gateway.auth.repository import SqlSessions
from ops.cell import Cell
from ops.department_list import DepartmentList
from ops.files import replace_private
from ops.ports import LOOPBACK
from ops.servers import broker_tls
from ops.servers.servers import DEPARTMENTS_API, Servers, load_saved_servers

_TOKEN = "QIAOTOU_TOKEN"  # noqa: S105 - the name of a setting


def get_api_url(cell: Cell) -> str:
    """Return the address of the cell's API."""
    return f"http://{cell.host_address or LOOPBACK}:{cell.ports['gateway']}"


def get_public_api_url(cell: Cell, configured: Mapping[str, str]) -> str:
    """Return the address at which departments reach the API, under the `configured` settings."""
    return (
        configured.get(DEPARTMENTS_API) or configured.get(broker_tls.PUBLIC_URL) or get_api_url(cell)
    ).rstrip("/")


def get_settings_path(cell: Cell, code: str) -> Path:
    """Return the path of a department's settings."""
    return cell.departments / f"{code}.env"


def format_load_command(cell: Cell, code: str) -> str:
    """Return the shell command that loads a department's settings."""
    return f". {shlex.quote(str(get_settings_path(cell, code)))}"


def read_settings(cell: Cell, code: str) -> dict[str, str]:
    """Return a department's settings, empty where it has none."""
    path = get_settings_path(cell, code)
    lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
    return dict(line.removeprefix("export ").split("=", 1) for line in lines if "=" in line)


def write_settings(cell: Cell, servers: Servers, *, renewed: Collection[str] = ()) -> None:
    """Write every department's settings.

    A department gets a new token only if it is in `renewed` or has no token yet.
    """
    codes = DepartmentList(cell).codes()
    known = {
        code: token
        for code in codes
        if code not in renewed and (token := read_settings(cell, code).get(_TOKEN))
    }
    known |= _issue_tokens(servers, [code for code in codes if code not in known])
    # Under Compose, only the container that prepares the cell is given the addresses.
    configured = os.environ if servers.rabbitmq else load_saved_servers(cell) | dict(os.environ)
    listener = broker_tls.read_listener(
        configured | {"AMQP_URI": load_saved_servers(cell).get("AMQP_URI", "")}
    )
    broker = listener.url if listener else configured.get(broker_tls.DEPARTMENTS_BROKER) or None
    authorities = {
        "QIAOTOU_BROKER_CA": listener.get_authorities(cell) if listener else "",
        "QIAOTOU_API_CA": broker_tls.read_district_authorities(configured),
    }
    for code in codes:
        values = {
            "QIAOTOU_DEPARTMENT": code,
            "QIAOTOU_AMQP_URI": _build_external_broker_url(
                servers.broker.url(name_department_user(code)), broker
            ),
            "QIAOTOU_API": get_public_api_url(cell, configured),
            _TOKEN: known[code],
        } | {name: broker_tls.encode_as_setting(pem) for name, pem in authorities.items() if pem}
        lines = (f"export {name}={value}\n" for name, value in values.items())
        replace_private(get_settings_path(cell, code), "".join(lines))


def _build_external_broker_url(uri: str, address: str | None) -> str:
    """Return a broker URL with the address that departments use, such as `amqps://broker.example:5671`.

    It names a single node, since most client libraries read no list.
    """
    url = split_node_urls(uri)[0]
    if address is None:
        return url
    own, public = urlsplit(url), urlsplit(address)
    login = own.netloc.rpartition("@")[0]
    return f"{public.scheme}://{login}@{public.netloc}{own.path}"


def revoke_tokens(servers: Servers, code: str) -> None:
    """Revoke every token of a department."""
    with open_sessions(servers) as sessions:
        tokens.revoke(sessions, code)


def revoke_all_sessions(servers: Servers, code: str) -> None:
    """Revoke every token of a department, and the sessions of its staff."""
    with open_sessions(servers) as sessions:
        sessions.revoke_at(code)


def _issue_tokens(servers: Servers, codes: Iterable[str]) -> dict[str, str]:
    with open_sessions(servers) as sessions:
        return {code: tokens.issue(sessions, code) for code in codes}


@contextmanager
def open_sessions(servers: Servers) -> Iterator[SqlSessions]:
    """Open the sessions of the cell's gateway."""
    database = Database(servers.databases.url("gateway"), pool_size=1)
    try:
        yield SqlSessions(database)
    finally:
        database.close()
