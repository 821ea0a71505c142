"""The preconditions of a production cell: an administrator, its port, and safe servers."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from urllib.parse import unquote, urlsplit

import psycopg

from chassis.bus.nodes import split_node_urls
from chassis.data.engine import Database
from ops.cell import DATABASES, Cell
from ops.errors import OperatorError
from ops.servers.databases import Databases
from ops.servers.servers import Servers
from services.registry.accounts.first_administrator import has_administrator

# Of images, packages and tutorials.
_WELL_KNOWN = frozenset(
    {"guest", "postgres", "rabbitmq", "admin", "password", "secret", "changeme", "qiaotou"}
)
# With other values, a crash loses accepted reports, or the server's log quotes them.
_SAFE_SETTINGS = {
    "fsync": ("on",),
    "synchronous_commit": ("on", "remote_apply", "remote_write", "local"),
    "log_error_verbosity": ("terse",),
    "log_statement": ("none", "ddl"),
    "log_min_duration_statement": ("-1",),
    "log_min_duration_sample": ("-1",),
    "log_transaction_sample_rate": ("0",),
}
_SETTINGS = "SELECT name, setting FROM pg_settings WHERE name = ANY(%s)"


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


def check_database_settings(databases: Databases) -> None:
    """Refuse a PostgreSQL that would lose the services' commits or log their data. Raises: OperatorError."""
    unsafe: set[str] = set()
    for service in DATABASES:
        # A role or a database may have settings of its own.
        with psycopg.connect(databases.url(service)) as connection:
            found = connection.execute(_SETTINGS, (list(_SAFE_SETTINGS),))
            unsafe |= {name for name, value in found if value not in _SAFE_SETTINGS[name]}
    if unsafe:
        # Recommend the first of each setting's safe values.
        changes = "".join(
            f"  ALTER SYSTEM SET {name} = '{_SAFE_SETTINGS[name][0]}';\n" for name in sorted(unsafe)
        )
        raise OperatorError(
            "The PostgreSQL in DATABASE_URL is set up to write residents' data to its log, or to lose "
            "accepted reports in a crash. Have its superuser run this, or set the same in your provider's "
            f"console or for the cell's roles, and try again:\n{changes}  SELECT pg_reload_conf();"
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
