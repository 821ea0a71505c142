"""Backups as folders, for the tests of a restore that need no repository."""

import shutil
import tarfile
from pathlib import Path

from msgspec.structs import replace

from gateway.media.storage import list_files_below
from ops.backup.staging import Backup
from ops.cell import Cell
from ops.recovery import keys, manifest, media
from ops.runtime.display import Display


def write_backup(cell: Cell, out: Path, keys_file: Path) -> None:
    """Write a backup as it comes back from a repository on another machine."""
    Backup(cell, Display(quiet=True)).stage(out, keys_file)
    working = shutil.ignore_patterns(*media.list_working_files(cell.media))
    shutil.copytree(cell.media, out / manifest.MEDIA_FOLDER, ignore=working)


def write_archives(cell: Cell, out: Path, keys_file: Path) -> None:
    """Write a backup in the format of `./qiaotou backup OUT` in the releases up to 0.5.0."""
    write_backup(cell, out, keys_file)
    cluster = (out / "postgres").rename(out / "cluster")
    (out / "postgres").mkdir()
    (cluster / "backup_manifest").move_into(out / "postgres")
    _pack(cluster / "pg_wal", out / "postgres/pg_wal.tar")
    _pack(cluster, out / "postgres/base.tar")
    _pack(out / "media", out / "media.tar")
    made = manifest.read(out)
    (out / "manifest.json").unlink()
    files = {str(each.relative_to(out)): manifest.digest_file(each) for each in list_files_below(out)}
    made = replace(made, format="qiaotou-backup/1", files=files)
    (out / "manifest.json").write_bytes(made.with_seal(cell.secrets.ensure(keys.SEAL)).encode())


def _pack(folder: Path, archive: Path) -> None:
    with tarfile.open(archive, "w") as tar:
        for each in folder.iterdir():
            tar.add(each, each.name)
    shutil.rmtree(folder)
