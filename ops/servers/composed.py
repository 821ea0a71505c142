"""The PostgreSQL server of docker-compose.yml: named by `DATABASE_URL`, and yet the cell's own to back up."""

import os
from pathlib import Path
from urllib.parse import unquote, urlsplit

import psutil

from ops.cell import BACKUPS, COMPOSED, Cell
from ops.errors import OperatorError
from ops.servers.postgres import PostgresServer


class ComposedPostgres(PostgresServer):
    """The server in the container `postgres`; this container has programs of the same major version."""

    @property
    def url(self) -> str:
        """The URL of the superuser."""
        return os.environ["DATABASE_URL"]


def is_composed() -> bool:
    """Return whether `DATABASE_URL` names the server of docker-compose.yml."""
    return bool(os.environ.get(COMPOSED) and os.environ.get("DATABASE_URL"))


def find_server(cell: Cell) -> ComposedPostgres | None:
    """Return the server of docker-compose.yml, or None outside of its containers."""
    return ComposedPostgres(cell) if is_composed() else None


def check_backups_are_mounted(folder: Path) -> None:
    """Refuse a container that lacks the backups' volume, since no restore would find a backup made in it.

    Raises: OperatorError.
    """
    mounted = {Path(each.mountpoint) for each in psutil.disk_partitions(all=True)}
    if is_composed() and folder / BACKUPS not in mounted:
        raise OperatorError("This container has no backups. Run: docker compose exec backup qiaotou backup")


def read_password() -> str:
    """Return the superuser's password in `DATABASE_URL`."""
    return unquote(urlsplit(os.environ["DATABASE_URL"]).password or "")


def save_password(cell: Cell) -> None:
    """Save the superuser's password among the secrets, so that a backup can be restored without `.env`."""
    if is_composed():
        cell.secrets.restore(
            cell.secrets.read_all() | {"postgres": read_password()},
            sealing_version=cell.secrets.sealing_version,
        )
