"""Copies of a database cluster: for a backup, and a temporary one that is changed before its backup."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit, urlunsplit

import psycopg
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from ops.cell import Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK, pick_free
from ops.program import CELL_VARIABLE, Program, RunningProgram, build_user_arguments, get_base_environment
from ops.servers import system_user
from ops.servers.postgres import PostgresServer
from ops.waiting import wait_until

# The server first replays the log that was written while it was copied.
_START_S = 1800
# A restore writes both files anew.
_SETTINGS = """
listen_addresses = '{host}'
port = {port}
unix_socket_directories = ''
fsync = off
autovacuum = off
log_error_verbosity = terse
"""
_ACCESS = f"host all,replication all {LOOPBACK}/32 scram-sha-256\n"


def write_archives(postgres: PostgresServer, url: str, folder: Path) -> None:
    """Write the cluster at `url` into a folder, as tar files. Raises: OperatorError."""
    _run_base_backup(postgres, url, folder, "--format=tar", "--manifest-checksums=SHA256", user=None)


def write_files(postgres: PostgresServer, url: str, folder: Path) -> None:
    """Write the cluster at `url` into a temporary folder, as plain files. Raises: OperatorError."""
    _run_base_backup(postgres, url, folder, "--no-sync", "--manifest-checksums=SHA256", user=None)


@contextmanager
def run_temporary_copy(cell: Cell, postgres: PostgresServer) -> Iterator[str]:
    """Run a copy of the cluster on the cell's own disk; yield its superuser's URL. Raises: OperatorError."""
    home, port = _get_copy_folder(postgres), pick_free(cell.ports.values())
    data = home / "data"
    try:
        system_user.make_private_folder(home, postgres.user)
        _run_base_backup(postgres, postgres.url, data, "--no-sync", "--no-manifest", user=postgres.user)
        (data / "postgresql.conf").write_text(_SETTINGS.format(host=LOOPBACK, port=port))
        (data / "pg_hba.conf").write_text(_ACCESS)
        program = Program(
            name="The temporary copy of PostgreSQL",
            command=(str(postgres.tool("postgres")), "-D", str(data)),
            environment={CELL_VARIABLE: str(cell.folder)},
            directory=home,
            user=postgres.user,
            # Without a last checkpoint: nothing of it is kept.
            stop_signal="QUIT",
        )
        running = RunningProgram(program, home / "log")
        try:
            url = _replace_port(postgres.url, port)
            if not wait_until(lambda: _accepts_connections(url, running), seconds=_START_S):
                raise OperatorError(f"{program.name} did not start within {_START_S} s.")
            yield url
        finally:
            running.stop()
    finally:
        remove_temporary_copy(postgres)


def remove_temporary_copy(postgres: PostgresServer) -> None:
    """Delete the temporary copy, even one left by a killed backup. Its server then exits by itself."""
    shutil.rmtree(_get_copy_folder(postgres), ignore_errors=True)


def _get_copy_folder(postgres: PostgresServer) -> Path:
    return postgres.data.parent.with_name("postgres-copy")


def _replace_port(url: str, port: int) -> str:
    parts = urlsplit(url)
    return urlunsplit(parts._replace(netloc=f"{parts.netloc.rpartition('@')[0]}@{LOOPBACK}:{port}"))


def _accepts_connections(url: str, running: RunningProgram) -> bool:
    running.check()
    try:
        psycopg.connect(url, connect_timeout=2).close()
    except psycopg.OperationalError:
        return False
    return True


def _run_base_backup(
    postgres: PostgresServer, url: str, folder: Path, *options: str, user: str | None
) -> None:
    params = {name: str(value) for name, value in conninfo_to_dict(url).items()}
    # Other users of the machine see the arguments of every process.
    password = params.pop("password", "")
    done = subprocess.run(
        [
            postgres.tool("pg_basebackup"),
            f"--dbname={make_conninfo('', **params)}",
            f"--pgdata={folder}",
            "--wal-method=stream",
            "--checkpoint=fast",
            "--no-password",
            *options,
        ],
        capture_output=True,
        text=True,
        check=False,
        cwd=folder.parent,
        env=get_base_environment() | {"PGPASSWORD": password},
        **build_user_arguments(user),  # type: ignore[call-overload]
    )
    if done.returncode != 0:
        raise OperatorError(f"pg_basebackup failed: {done.stderr.strip()[-1500:]}")
