"""The cell's databases: one per service with its own role, and a relay role limited to messages."""

from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import parse_qsl, quote, urlencode, urlsplit, urlunsplit

import psycopg
from psycopg import sql

from chassis.data.migrate import SchemaTooNewError, list_pending, migrate
from ops.cell import DATABASES, SERVICES, Cell
from ops.errors import OperatorError

_RELAY = "relay"
_NEWER = (
    "The database of {service} was migrated by a newer version, which this one cannot read. Go on with that "
    "version, or go back to a backup from before the upgrade: docs/operator/upgrading.md#going-back."
)
# Every query is short: compiling it, or starting other processes for it, takes longer than running it.
_PLANNING = {"jit": "off", "max_parallel_workers_per_gather": "0", "random_page_cost": "1.1"}

_POOLER = (
    "DATABASE_URL leads to a connection pooler, which does not keep the sessions of the services with their "
    "locks and settings. Name the PostgreSQL server itself."
)
# What the URL of the administrator may say of that login alone; all else is for the services too.
_OF_THE_LOGIN = frozenset({"user", "password", "dbname"})


class Databases:
    """The databases of one cell on the server at `admin_url`."""

    def __init__(self, cell: Cell, admin_url: str) -> None:
        self._cell = cell
        self._admin_url = admin_url

    def name(self, service: str) -> str:
        """Return the name of a service's database and role."""
        return f"{self._cell.name}_{service}"

    def url(self, service: str) -> str:
        """Return the URL of a service's own database."""
        return self._build_service_url(service, service)

    def get_relay_urls(self) -> dict[str, str]:
        """Return the URLs that the relay uses for the services' databases."""
        return {service: self._build_service_url(service, _RELAY) for service in SERVICES}

    def create(self) -> None:
        """Create missing roles and databases; nobody may connect to another's database.

        Raises: OperatorError.
        """
        with self.connect() as connection:
            with self.connect() as other:
                check_sessions(connection, other)
            for role in (*DATABASES, _RELAY):
                self._ensure_role(connection, role)
            for service in DATABASES:
                self._ensure_database(connection, service)

    def migrate(self, service: str) -> None:
        """Migrate a database, and grant the relay access to its outbox. Raises: OperatorError."""
        try:
            migrate(self.url(service), get_migrations_package(service))
        except SchemaTooNewError as error:
            raise OperatorError(_NEWER.format(service=service)) from error
        if service in SERVICES:
            self.grant_outbox(self.name(service))

    def list_pending(self, service: str) -> list[str]:
        """Return the descriptions of a database's pending migrations. Raises: OperatorError."""
        try:
            return list_pending(self.url(service), get_migrations_package(service))
        except SchemaTooNewError as error:
            raise OperatorError(_NEWER.format(service=service)) from error

    def exist(self) -> bool:
        """Return whether the server has databases under this cell's name."""
        with self.connect() as connection:
            found = connection.execute(
                "SELECT 1 FROM pg_database WHERE datname = %s", (self.name("registry"),)
            )
            return found.fetchone() is not None

    def is_outdated(self) -> bool:
        """Return whether all databases exist, and any of them needs a migration. Raises: OperatorError."""
        with self.connect() as connection:
            existing = {name for (name,) in connection.execute("SELECT datname FROM pg_database")}
        if not existing.issuperset(map(self.name, DATABASES)):
            return False
        # The roles need their present passwords.
        self.create()
        return any(map(self.list_pending, DATABASES))

    def size(self, service: str) -> int:
        """Return the size of a database in bytes."""
        with self.connect() as connection:
            row = connection.execute("SELECT pg_database_size(%s)", (self.name(service),)).fetchone()
        return int(row[0]) if row else 0

    def rename(self, cell: str) -> None:
        """Rename databases and roles that were copied from another cell."""
        if cell == self._cell.name:
            return
        with self.connect() as connection:
            for kind, named in (("DATABASE", DATABASES), ("ROLE", (*DATABASES, _RELAY))):
                for each in named:
                    connection.execute(
                        sql.SQL("ALTER {} {} RENAME TO {}").format(
                            sql.SQL(kind), _to_identifier(f"{cell}_{each}"), _to_identifier(self.name(each))
                        )
                    )

    def admit_relay(self, database: str) -> None:
        """Let the relay connect to a database."""
        grant = sql.SQL("GRANT CONNECT ON DATABASE {} TO {}")
        with self.connect() as connection:
            connection.execute(grant.format(_to_identifier(database), _to_identifier(self.name(_RELAY))))

    def grant_outbox(self, database: str) -> None:
        """Grant the relay access to a database's outbox and to its record of applied events."""
        relay = sql.Identifier(self.name(_RELAY))
        self.admit_relay(database)
        with self.connect(database) as connection:
            connection.execute(sql.SQL("GRANT USAGE ON SCHEMA public TO {}").format(relay))
            for rights in (
                "SELECT, DELETE, UPDATE (sent_at) ON outbox",
                "SELECT (source, aggregate, sequence), DELETE ON inbox",
                "SELECT ON inbox_cursor",
            ):
                connection.execute(sql.SQL("GRANT {} TO {}").format(sql.SQL(rights), relay))

    def copy(self, template: str, name: str, *, owner: str) -> str:
        """Create a copy of a database; return its owner's URL."""
        # Copying files takes a third less work than the log for a small database.
        create = sql.SQL("CREATE DATABASE {} TEMPLATE {} OWNER {} STRATEGY FILE_COPY")
        with self.connect() as connection:
            connection.execute(
                create.format(
                    _to_identifier(name), _to_identifier(template), _to_identifier(self.name(owner))
                )
            )
            connection.execute(
                sql.SQL("REVOKE CONNECT ON DATABASE {} FROM PUBLIC").format(_to_identifier(name))
            )
        return self._build_url(name, owner)

    def drop(self, name: str) -> None:
        """Drop a database even if it has connections."""
        with self.connect() as connection:
            connection.execute(
                sql.SQL("DROP DATABASE IF EXISTS {} WITH (FORCE)").format(_to_identifier(name))
            )

    def _build_service_url(self, service: str, role: str) -> str:
        """Return the URL with which a role connects to a service's database."""
        return self._build_url(self.name(service), role)

    def _build_url(self, database: str, role: str) -> str:
        """Return the URL with which a role connects to the database of this name."""
        host = _read_host_and_port(self._admin_url)
        password = quote(self._cell.secrets.ensure(f"database:{role}"), safe="")
        params = parse_qsl(urlsplit(self._admin_url).query, keep_blank_values=True)
        # Encoded also because a comma separates the relay's databases.
        query = urlencode([(name, value) for name, value in params if name not in _OF_THE_LOGIN])
        return f"postgresql://{self.name(role)}:{password}@{host}/{database}{'?' * bool(query)}{query}"

    @contextmanager
    def connect(self, database: str | None = None) -> Iterator[psycopg.Connection]:
        """Yield an administrator's autocommit connection. Raises: OperatorError."""
        url = self._admin_url
        if database is not None:
            url = urlunsplit(urlsplit(url)._replace(path=f"/{database}"))
        try:
            # The services set parameters like this one when they connect.
            connection = psycopg.connect(
                url,
                autocommit=True,
                connect_timeout=10,
                options=f"{_read_server_options(url)}-c statement_timeout=0",
            )
        except psycopg.OperationalError as error:
            if "unsupported startup parameter" in str(error):
                raise OperatorError(_POOLER) from error
            raise OperatorError(
                f"PostgreSQL at {_read_host_and_port(url)} refuses the connection: {error}"
            ) from error
        with connection:
            yield connection

    def _ensure_role(self, connection: psycopg.Connection, role: str) -> None:
        name = self.name(role)
        known = connection.execute("SELECT 1 FROM pg_roles WHERE rolname = %s", (name,)).fetchone()
        # Only a superuser may change the attributes of a role that exists, even to what they are.
        ensured = sql.SQL(
            "ALTER ROLE {} LOGIN PASSWORD {}"
            if known
            else "CREATE ROLE {} LOGIN NOSUPERUSER NOCREATEDB NOCREATEROLE PASSWORD {}"
        )
        connection.execute(
            ensured.format(_to_identifier(name), sql.Literal(self._cell.secrets.ensure(f"database:{role}")))
        )
        for setting, value in _PLANNING.items():
            change = sql.SQL("ALTER ROLE {} SET {} = {}")
            connection.execute(
                change.format(_to_identifier(name), _to_identifier(setting), sql.Literal(value))
            )

    def _ensure_database(self, connection: psycopg.Connection, service: str) -> None:
        name = self.name(service)
        known = connection.execute("SELECT 1 FROM pg_database WHERE datname = %s", (name,)).fetchone()
        if not known:
            # The creator of a database must be a member of the role that owns it.
            connection.execute(sql.SQL("GRANT {} TO CURRENT_USER").format(_to_identifier(name)))
            connection.execute(
                sql.SQL("CREATE DATABASE {} OWNER {} ENCODING 'UTF8' TEMPLATE template0").format(
                    _to_identifier(name), _to_identifier(name)
                )
            )
        connection.execute(sql.SQL("REVOKE CONNECT ON DATABASE {} FROM PUBLIC").format(_to_identifier(name)))


def get_migrations_package(service: str) -> str:
    """Return the package with the migrations of a database."""
    return "gateway.migrations" if service == "gateway" else f"services.{service}.migrations"


def check_sessions(one: psycopg.Connection, other: psycopg.Connection) -> None:
    """Check that two connections each keep their own server process. Raises: OperatorError."""
    served = [each.execute("SELECT pg_backend_pid()").fetchone() for each in (one, other, other, one)]
    if served[0] == served[1] or served != served[::-1]:
        raise OperatorError(_POOLER)


def _read_server_options(url: str) -> str:
    """Return the server parameters that a URL sets, each followed by a space."""
    return "".join(f"{value} " for name, value in parse_qsl(urlsplit(url).query) if name == "options")


def _read_host_and_port(url: str) -> str:
    return urlsplit(url).netloc.rpartition("@")[2]


def _to_identifier(name: str) -> sql.Identifier:
    return sql.Identifier(name)
