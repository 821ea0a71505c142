"""The preconditions of a production cell: an administrator, its port, and no well-known passwords."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from urllib.parse import unquote, urlsplit

from chassis.bus.nodes import split_node_urls
from chassis.data.engine import Database
from ops.cell import Cell
from ops.errors import OperatorError
from ops.servers.servers import Servers
from services.registry.accounts.first_administrator import has_administrator

# Of images, packages and tutorials.
_WELL_KNOWN = frozenset(
    {"guest", "postgres", "rabbitmq", "admin", "password", "secret", "changeme", "qiaotou"}
)


def check_passwords(urls: Mapping[str, str]) -> None:
    """Refuse well-known passwords in server URLs, given by variable name. Raises: OperatorError."""
    nodes = [(variable, url) for variable, value in urls.items() for url in split_node_urls(value)]
    for variable, url in nodes:
        parts = urlsplit(url)
        # Without a login, RabbitMQ's clients use guest.
        password = unquote(parts.password or ("guest" if variable == "AMQP_URI" else ""))
        if password in _WELL_KNOWN or (password and password == unquote(parts.username or "")):
            raise OperatorError(
                f"{variable} contains a default password, which a production cell refuses. Give the user "
                "a random one."
            )


def check_public_port(cell: Cell) -> None:
    """Check that the port to which the proxy forwards is free. Raises: OperatorError."""
    if "gateway" in cell.list_taken_ports():
        port = cell.ports["gateway"]
        raise OperatorError(
            f"Another program uses port {port}, at which people reach this cell. Find it with "
            f"ss -ltnp sport = :{port} and stop it, or change the proxy and run ./qiaotou up --port NUMBER."
        )


def check_administrator(servers: Servers) -> None:
    """Check that the cell has an administrator. Raises: OperatorError."""
    with open_registry_database(servers) as database:
        if not has_administrator(database):
            raise OperatorError(
                "This production cell has no administrator yet. Create the first one with ./qiaotou init."
            )


@contextmanager
def open_registry_database(servers: Servers) -> Iterator[Database]:
    """Yield registry's database, which holds the accounts."""
    database = Database(servers.databases.url("registry"), source="registry", pool_size=1)
    try:
        yield database
    finally:
        database.close()
