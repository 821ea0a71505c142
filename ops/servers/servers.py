"""The database server and the broker of a cell: private ones, or those that the environment names."""

import json
import os
from collections.abc import Callable
from typing import Protocol

from ops.cell import Cell
from ops.department_list import DepartmentList
from ops.program import Program
from ops.servers.broker_tls import DEPARTMENTS_BROKER
from ops.servers.databases import Databases
from ops.servers.external_broker import ExternalBroker
from ops.servers.postgres import PostgresServer
from ops.servers.rabbitmq import RabbitNode

DEPARTMENTS_API = "QIAOTOU_DEPARTMENTS_API"
_NAMED = ("DATABASE_URL", "AMQP_URI", DEPARTMENTS_API, DEPARTMENTS_BROKER)


class Broker(Protocol):
    """A broker with the cell's definitions."""

    def url(self, user: str) -> str:
        """Return the URL of a broker user of the cell."""

    def wait(self, check: Callable[[], None]) -> None:
        """Wait until the broker accepts clients."""

    def check_departments(self) -> None:
        """Check the topic permissions and limits of each department user. Raises: OperatorError."""

    def import_definitions(self) -> None:
        """Import the cell's current definitions, also for the broker's next start."""

    def delete_user(self, user: str) -> None:
        """Delete a broker user if it exists."""

    def close_connections(self, user: str) -> None:
        """Try to close the connections of a user."""

    def has_connections(self, user: str) -> bool:
        """Return whether a user has connections."""


class Servers:
    """The servers of one cell; `postgres` and `rabbitmq` are None if the cell does not manage them."""

    def __init__(self, cell: Cell) -> None:
        configured = load_saved_servers(cell)
        departments = DepartmentList(cell).codes()
        database_url, amqp_uri = configured.get("DATABASE_URL", ""), configured.get("AMQP_URI", "")
        self.postgres = None if database_url else PostgresServer(cell)
        self.rabbitmq = None if amqp_uri else RabbitNode(cell, departments)
        self.broker: Broker = self.rabbitmq or ExternalBroker(cell, departments, amqp_uri)
        self.databases = Databases(cell, self.postgres.url if self.postgres else database_url)

    def programs(self) -> list[Program]:
        """Configure the private servers and return their programs."""
        programs: list[Program] = []
        if self.rabbitmq is not None:
            programs.extend(self.rabbitmq.prepare())
        if self.postgres is not None:
            programs.append(self.postgres.prepare())
        return programs


def read_servers_from_environment() -> dict[str, str]:
    """Return the servers that the environment names, and the addresses that departments use."""
    return {name: os.environ[name] for name in _NAMED if os.environ.get(name)}


def save_servers(cell: Cell) -> dict[str, str]:
    """Save and return the servers that the environment names, for later commands."""
    configured = read_servers_from_environment()
    path = cell.run / "servers.json"  # in a private folder
    path.write_text(json.dumps(configured))
    return configured


def load_saved_servers(cell: Cell) -> dict[str, str]:
    """Return the servers that the environment named at the last start."""
    path = cell.run / "servers.json"
    return dict(json.loads(path.read_text())) if path.exists() else {}
