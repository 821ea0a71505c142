"""The container `restore`: `qiaotou restore` into the volumes of docker-compose.yml.

The servers' volumes are mounted where a cell keeps the data of private servers. So the ordinary restore fills
them, and what remains is to hand the cluster over to the container `postgres`.
"""

import os
import shutil
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import click
import psycopg
from psycopg import sql

from ops.cell import BACKUP_KEYS, BACKUPS, Cell
from ops.commands.restore import restore as restore_command
from ops.errors import OperatorError
from ops.ports import is_listening
from ops.program import RunningProgram
from ops.runtime import period_keys
from ops.runtime.startup import get_restore_marker
from ops.servers import composed
from ops.servers.postgres import SUPERUSER, PostgresServer
from ops.servers.servers import save_servers

_USER = "qiaotou"
_SERVERS = ("postgres", "rabbitmq")
# docker-compose.yml gives the server its other settings.
_SETTINGS = "listen_addresses = '*'\ndatestyle = 'iso, ymd'\nlog_timezone = 'UTC'\n"


def restore(folder: Path, options: Sequence[str]) -> int:
    """Restore the backup that the options of `qiaotou restore` name; return the exit code.

    Raises: OperatorError.
    """
    try:
        with restore_command.make_context("docker compose run --rm restore", list(options)) as context:
            _check_servers_are_down()
            has_backup = context.params["out"] is not None or not Path(context.params["keys"] or "").is_file()
            if has_backup and not context.params["replace"]:
                _check_volumes_are_empty(folder)
            password = composed.read_password()
            with _treat_as_private_cell(folder):
                restore_command.invoke(context)
                if has_backup:
                    _prepare_for_container(Cell(folder), password)
    except click.ClickException as error:
        error.show()
        return error.exit_code
    except click.exceptions.Exit as end:
        return end.exit_code
    except click.Abort:
        return 1
    return 0


def _check_servers_are_down() -> None:
    for variable in ("DATABASE_URL", "AMQP_URI"):
        url = urlsplit(os.environ[variable])
        if url.hostname and url.port and is_listening(url.port, host=url.hostname):
            raise OperatorError(f"{url.hostname} is running. Stop all containers first: docker compose down.")


def _check_volumes_are_empty(folder: Path) -> None:
    if any(folder.glob("postgres/*/*/PG_VERSION")) or any(folder.glob("rabbitmq/mnesia/*")):
        raise OperatorError("The volumes are not empty. Delete their data with --replace.")


@contextmanager
def _treat_as_private_cell(folder: Path) -> Iterator[None]:
    """Hide `DATABASE_URL` for the block, and afterwards give every volume back to its container's user."""
    volumes = {folder / name: (folder / name).stat() for name in _SERVERS}
    url = os.environ.pop("DATABASE_URL")
    try:
        save_servers(Cell(folder))
        yield
    finally:
        os.environ["DATABASE_URL"] = url
        cell = Cell(folder)
        save_servers(cell)
        for path in (*folder.iterdir(), period_keys.get_path(cell).parent):
            if path not in volumes and path.name not in (BACKUPS, BACKUP_KEYS):
                _change_owner(path, _USER)
        for path, before in volumes.items():
            os.chown(path, before.st_uid, before.st_gid)
            path.chmod(before.st_mode)


def _prepare_for_container(cell: Cell, password: str) -> None:
    """Set the cluster's password from `.env`, and give it the path and owner that its container expects."""
    get_restore_marker(cell).touch()
    server = PostgresServer(cell)
    running = RunningProgram(server.prepare(), cell.logs / "postgres.log")
    try:
        server.wait(running.check)
        with psycopg.connect(server.url, autocommit=True) as connection:
            connection.execute(
                sql.SQL("ALTER ROLE {} PASSWORD {}").format(sql.Identifier(SUPERUSER), sql.Literal(password))
            )
    finally:
        running.stop()
    (server.data / "postgresql.conf").write_text(_SETTINGS)
    version = server.data.parent / str(server.data_major)
    version.mkdir(exist_ok=True)
    server.data.rename(version / "docker")
    _change_owner(version, SUPERUSER)
    os.sync()
    get_restore_marker(cell).unlink()


def _change_owner(path: Path, user: str) -> None:
    """Make a user the owner of a file, or of a folder with all that is in it."""
    for each in (path, *path.rglob("*")):
        if not each.is_symlink():
            shutil.chown(each, user, user)
