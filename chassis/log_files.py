"""Compresses rotated log files, and deletes old ones."""

import gzip
import os
import shutil
import threading
import time
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

import structlog

log = structlog.get_logger()

# Often enough that the process manager, which keeps three rotated files, does not overwrite one.
EVERY_S = 60.0
# The law on network security asks for six months.
RETENTION = timedelta(days=183)
# A file that the process manager has rotated, e.g. `intake.log.1`, and its names during compression.
_ROTATED, _RENAMED, _COMPRESSED, _UNFINISHED = "*.log.[0-9]*", "*-*Z.log", "*-*Z.log.gz", ".partial"


class LogArchiver(threading.Thread):
    """A thread that compresses and deletes the log files of a folder until `stopping` is set."""

    def __init__(self, folder: Path, stopping: threading.Event) -> None:
        super().__init__(name="logs", daemon=True)
        self._folder = folder
        self._stopping = stopping

    def run(self) -> None:
        """Periodically compress rotated logs and delete expired ones."""
        while not self._stopping.wait(EVERY_S):
            try:
                compress(self._folder)
                delete_old(self._folder)
            except OSError as error:
                log.warning("logs.not_compressed", error=type(error).__name__)


def compress(folder: Path) -> None:
    """Compress the rotated logs of a folder, naming each after the time of its last line. Raises: OSError."""
    for rotated in sorted(folder.glob(_ROTATED)):
        # The process manager may have renamed it.
        with suppress(FileNotFoundError):
            ended = datetime.fromtimestamp(rotated.stat().st_mtime, UTC)
            rotated.rename(folder / f"{rotated.name.partition('.')[0]}-{ended:%Y%m%dT%H%M%S.%fZ}.log")
    for renamed in sorted(folder.glob(_RENAMED)):
        unfinished = renamed.with_name(f"{renamed.name}{_UNFINISHED}")
        with renamed.open("rb") as source, gzip.open(unfinished, "wb", compresslevel=6) as target:
            shutil.copyfileobj(source, target)
        times = renamed.stat()
        os.utime(unfinished, ns=(times.st_atime_ns, times.st_mtime_ns))
        unfinished.rename(renamed.with_name(f"{renamed.name}.gz"))
        renamed.unlink()


def delete_old(folder: Path) -> None:
    """Delete compressed logs whose last line is older than the retention period."""
    before = time.time() - RETENTION.total_seconds()
    for compressed in folder.glob(_COMPRESSED):
        if compressed.stat().st_mtime < before:
            compressed.unlink(missing_ok=True)
