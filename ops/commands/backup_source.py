"""The options by which `backup` and `restore` find a repository and its keys."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import click
from msgspec.structs import replace

from ops.backup import local, target
from ops.backup.restic import S3Access
from ops.backup.target import POINTER, Connection, Target
from ops.cell import BACKUP_KEYS, Cell
from ops.errors import OperatorError
from ops.runtime import backup_schedule
from ops.servers import debian

ssh_key_option = click.option(
    "--ssh-key",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="A private key without a passphrase; by default those in ~/.ssh.",
)
scratch_option = click.option(
    "--scratch",
    type=click.Path(exists=True, file_okay=False, writable=True, resolve_path=True, path_type=Path),
    help="A folder with room for a whole backup; by default the cell's.",
)


def add_source_options[F: Callable[..., Any]](function: F) -> F:
    """Add the options by which a new machine finds the backups."""
    keys = click.option("--keys", metavar="PLACE", help="The place of the keys; by default this cell's.")
    repository = click.option(
        "--repository", help="The address of the repository, if it or its S3 key has changed."
    )
    return keys(repository(ssh_key_option(function)))


@contextmanager
def connect_to_source(
    folder: Path, *, keys: str | None, repository: str | None, ssh_key: Path | None
) -> Iterator[Connection]:
    """Connect to the backups that the options name, or else to the cell's own."""
    if keys is not None:
        known = Target(keys=keys)
    elif Cell.exists(folder) and _has_backups(Cell(folder)):
        known = target.load(Cell(folder))
    else:
        raise OperatorError(
            f"{folder} has made no backups. Name the place of their keys with --keys: the one that was given "
            f"to backup setup, or else the folder {BACKUP_KEYS} in the live cell's.\n"
            f"  这里没有备份。请用 --keys 指出存放密钥的地址；只在本机备份的，是数据目录里的 {BACKUP_KEYS}。"
        )
    debian.install_restic()
    with target.connect(replace(known, ssh_key=read_ssh_key(ssh_key) or known.ssh_key)) as connection:
        if cell_folder := local.find_cell(connection):
            # That folder may have been moved, so the repository's saved address is not used.
            connection.target = target.build_local(Cell(cell_folder))
        connection.discover()
        if repository is not None:
            # An S3 key in the environment replaces the saved one; the saved options stay.
            saved_s3 = connection.target.s3
            s3 = read_s3_access(repository, saved_s3.options if saved_s3 else ()) or saved_s3
            connection.target = replace(connection.target, repository=repository, s3=s3)
        yield connection


def _has_backups(cell: Cell) -> bool:
    """Return whether a cell has been told where to back up, or has backups in its own folder."""
    return backup_schedule.get_target_file(cell).exists() or (cell.folder / BACKUP_KEYS / POINTER).exists()


def read_s3_access(repository: str, options: tuple[str, ...]) -> S3Access | None:
    """Return the access to a bucket that the environment gives, if any."""
    key_id, secret = os.environ.get("AWS_ACCESS_KEY_ID"), os.environ.get("AWS_SECRET_ACCESS_KEY")
    return S3Access(key_id, secret, options) if repository.startswith("s3:") and key_id and secret else None


def read_ssh_key(ssh_key: Path | None) -> str:
    """Return the private key in a file, or nothing without one. Raises: OperatorError."""
    if ssh_key is None:
        return ""
    text = ssh_key.read_text(encoding="ascii", errors="replace")
    if "PRIVATE KEY" not in text:
        raise OperatorError(f"{ssh_key} is not a private SSH key. Name the file without .pub.")
    return text
