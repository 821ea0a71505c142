"""A private PostgreSQL server, run by the installed programs that can read its data."""

import os
import shutil
import subprocess
import time
from collections.abc import Callable
from hashlib import sha256
from pathlib import Path

import psycopg

from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from ops.program import (
    CELL_VARIABLE,
    CONFIGURATION_VARIABLE,
    Program,
    build_user_arguments,
    get_base_environment,
    is_alive,
)
from ops.servers import debian, postgres_programs, system_user
from ops.servers.postgres_programs import Installation, explain_installation

SUPERUSER = "postgres"
# A server that hangs is found earlier, by `check`. After a crash it first reads its log.
_START_S = 1800
_CHECKSUMS_BY_DEFAULT = 18
_SETTINGS = """
# Written by ./qiaotou at every start.
listen_addresses = '{host}'
port = {port}
unix_socket_directories = ''
max_connections = 300
shared_buffers = 128MB
fsync = {durable}
synchronous_commit = {durable}
full_page_writes = {durable}
max_wal_size = 512MB
timezone = 'UTC'
log_timezone = 'UTC'
datestyle = 'iso, ymd'
log_line_prefix = '%m [%p] %q%u@%d '
# An error's detail quotes rows, as of a ballot that came twice, beside the time: no log may have that.
log_error_verbosity = terse
"""
# `all` does not include replication, which a backup needs.
_ACCESS = (
    f"host all all {LOOPBACK}/32 scram-sha-256\nhost replication {SUPERUSER} {LOOPBACK}/32 scram-sha-256\n"
)


class PostgresServer:
    """The private PostgreSQL server of one cell. `durable=False` is for temporary test databases only.

    `durable=False` is for temporary test databases only. `major` selects the version of the server's
    programs. By default that is the version of the existing data or, for a new cell, the preferred version.
    """

    def __init__(self, cell: Cell, *, durable: bool = True, major: int | None = None) -> None:
        self._cell = cell
        self._durable = durable
        self._major = major
        user = system_user.choose_unprivileged_user("qiaotou", "postgres")
        self._home = system_user.choose_server_folder(cell, user) / "postgres"
        self.data = self._home / "data"
        # Installing PostgreSQL adds the user postgres, who cannot read the data of a cell made before that.
        self._user = system_user.find_owner(self.data) or user
        # For commands that run with another environment than the start did, as a backup may.
        self._last_programs = cell.run / "postgresql-programs"

    @property
    def url(self) -> str:
        """The URL of the superuser."""
        password = self._cell.secrets.ensure("postgres")
        return f"postgresql://{SUPERUSER}:{password}@{LOOPBACK}:{self._cell.ports['postgres']}/postgres"

    @property
    def user(self) -> str | None:
        """The system user that the server runs as, or None for the current user."""
        return self._user

    def tool(self, name: str) -> Path:
        """Return the path of a program that comes with the server. Raises: OperatorError."""
        path = self._require_programs().folder / name
        if not path.exists():
            raise OperatorError(f"The installed PostgreSQL lacks the program {name}.")
        return path

    @property
    def data_major(self) -> int | None:
        """The PostgreSQL major version of the cell's data, or None if there is no data."""
        path = self.data / "PG_VERSION"
        return int(path.read_text().partition(".")[0]) if path.exists() else None

    def major(self) -> int:
        """Return the major version of the server's programs. Raises: OperatorError."""
        return self._require_programs().major

    def prepare(self) -> Program:
        """Create the cluster if necessary, write the configuration, and return the program to run."""
        self.make_home()
        binaries = self._require_programs().folder
        if self.data_major is None:
            self.create(self.data)
        self._last_programs.write_bytes(bytes(binaries))
        self._remove_stale_lock()
        settings = _SETTINGS.format(
            host=LOOPBACK, port=self._cell.ports["postgres"], durable="on" if self._durable else "off"
        )
        (self.data / "postgresql.conf").write_text(settings)
        (self.data / "pg_hba.conf").write_text(_ACCESS)
        return Program(
            name="postgres",
            command=(str(binaries / "postgres"), "-D", str(self.data)),
            environment={
                CELL_VARIABLE: str(self._cell.folder),
                "HOME": str(self._home),
                CONFIGURATION_VARIABLE: sha256(settings.encode()).hexdigest(),
            },
            directory=self._home,
            user=self._user,
            stop_signal="INT",
        )

    def make_home(self) -> None:
        """Create the server's home folder, which holds its data."""
        system_user.make_private_folder(self._home, self._user)

    def wait(self, check: Callable[[], None], *, within_s: float = _START_S) -> None:
        """Wait until the server accepts queries. Raises: OperatorError.

        `check` is called while waiting, and raises if the server has stopped.
        """
        until = time.monotonic() + within_s
        while True:
            try:
                psycopg.connect(self.url, connect_timeout=2).close()
            except psycopg.OperationalError as error:
                check()
                if time.monotonic() > until:
                    raise OperatorError(
                        f"PostgreSQL did not start within {within_s:.0f} s: {error}"
                    ) from error
                time.sleep(0.05)
            else:
                return

    def _remove_stale_lock(self) -> None:
        """Remove the lock file of a killed server.

        In many containers the first process does not reap orphans. PostgreSQL takes such a zombie for a
        running server and refuses to start.
        """
        lock = self.data / "postmaster.pid"
        if lock.exists() and not is_alive(int(lock.read_text().split()[0])):
            lock.unlink()

    def create(self, data: Path, *, checksums: bool = True) -> None:
        """Create an empty cluster in `data`, inside the server's home folder. Raises: OperatorError."""
        # initdb refuses a folder that an interrupted start has left.
        shutil.rmtree(data, ignore_errors=True)
        without_checksums = ["--no-data-checksums"] if self.major() >= _CHECKSUMS_BY_DEFAULT else []
        password = self._home / "password"
        password.write_text(self._cell.secrets.ensure("postgres"))
        password.chmod(0o644)  # only this user can enter the folder
        made = subprocess.run(
            [
                self.tool("initdb"),
                f"--pgdata={data}",
                f"--username={SUPERUSER}",
                f"--pwfile={password}",
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C.UTF-8",
                *(["--data-checksums"] if checksums else without_checksums),
            ],
            capture_output=True,
            text=True,
            check=False,
            cwd=self._home,
            env=get_base_environment(),
            **build_user_arguments(self._user),  # type: ignore[call-overload]
        )
        password.unlink()
        if made.returncode != 0:
            raise OperatorError(f"initdb failed: {made.stderr.strip()}")

    def find_programs(self) -> Installation | None:
        """Return the server's programs, None if they are not installed. Raises: OperatorError."""
        wanted = self._major or self.data_major
        found = postgres_programs.list_installations(self._user)
        if wanted is None:
            return next(iter(found), None)
        if fitting := next((each for each in found if each.major == wanted), None):
            return fitting
        if self._last_programs.exists():
            last = postgres_programs.find_in_folder(
                Path(os.fsdecode(self._last_programs.read_bytes())), self._user
            )
            if last is not None and last.major == wanted:
                return last
        return None

    def _require_programs(self) -> Installation:
        """Return the server's programs. Raises: OperatorError."""
        if found := self.find_programs():
            return found
        if (wanted := self._major or self.data_major) is None:
            raise OperatorError(debian.NO_POSTGRESQL)
        raise OperatorError(
            f"The cell's data is of PostgreSQL {wanted}, which is not installed; "
            f"./qiaotou upgrade --postgresql needs it too. {explain_installation(wanted)}"
        )
