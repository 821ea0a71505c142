"""Starts a new cell from a copy of databases that were migrated and seeded once.

A template is named by a hash of all that it was made from, and by the hour, so a stale one is never found.
"""

import fcntl
import hashlib
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import cache
from pathlib import Path

from ops.cell import DATABASES, REPOSITORY, Cell
from ops.department_list import DepartmentList
from ops.program import RunningProgram
from ops.runtime.display import Display
from ops.runtime.processes import DIRECT, Wiring
from ops.runtime.startup import Startup, migrate, seed
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers
from tests.support.cheap_passwords import hash_passwords_cheaply
from tests.support.servers import remove, temporary_cell

FOLDER = REPOSITORY / "var" / "test-templates"
SOURCES = ("chassis", "contracts", "demo", "gateway", "ops", "requirements", "services", "tests/support")
# The variables that change what is seeded.
_VARIABLES = ("QIAOTOU_ARGON2", "QIAOTOU_WORKING_HOURS")
_KEYS = ("secrets.json", "period-keys.json", "period-keys-made")
_FOLDER_NAME, _CELL_NAME = "template", "qiaotou_template"


class TemplateStartup(Startup):
    """Starts a cell that has no data yet. Its broker and its processes start as in any other."""

    def __init__(self, cell: Cell, display: Display, *, mode: str, wiring: Wiring = DIRECT) -> None:
        super().__init__(cell, display, mode=mode, wiring=wiring)
        postgres = PostgresServer(cell)
        postgres.make_home()
        with _template(mode, DepartmentList(cell).path) as template:
            _copy([template / "data"], postgres.data.parent)
            _copy([template / name for name in _KEYS], cell.folder)
        self._is_renamed = False

    def prepare_databases(self, servers: Servers) -> None:
        """Give the copied databases the names of this cell, unless an earlier attempt has done so."""
        if not self._is_renamed:
            servers.databases.rename(_CELL_NAME)
            self._is_renamed = True


@contextmanager
def _template(mode: str, departments: Path) -> Iterator[Path]:
    """Yield the folder of a template, which is made if necessary; other processes wait meanwhile."""
    amendments = departments.read_text("utf-8") if departments.exists() else ""
    settings = repr([mode, amendments, *(os.environ.get(name) for name in _VARIABLES)])
    current = FOLDER / f"{datetime.now(UTC):%Y%m%d%H}-{_sources_hash()}"
    template = current / hashlib.sha256(settings.encode()).hexdigest()[:16]
    FOLDER.mkdir(parents=True, exist_ok=True, mode=0o700)
    with (FOLDER / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not template.exists():
            for stale in set(FOLDER.glob("*/")) - {current, FOLDER / "lock"}:
                shutil.rmtree(stale)
            _make(template, mode, amendments)
        yield template


def _make(template: Path, mode: str, amendments: str) -> None:
    unfinished = template.with_suffix(".unfinished")
    shutil.rmtree(unfinished, ignore_errors=True)
    unfinished.mkdir(parents=True)
    folder, cell = temporary_cell(_FOLDER_NAME)
    try:
        if amendments:
            DepartmentList(cell).path.write_text(amendments, "utf-8")
        postgres = PostgresServer(cell, durable=False)
        running = RunningProgram(postgres.prepare(), cell.logs / "postgres.log")
        postgres.wait(running.check)
        servers = Servers(cell)
        servers.databases.create()
        hash_passwords_cheaply(postgres.url, *map(servers.databases.url, DATABASES))
        migrate(servers)
        seed(cell, servers, mode=mode)
        running.stop()
        _copy([postgres.data, *(cell.folder / name for name in _KEYS)], unfinished)
    finally:
        remove(folder)
    unfinished.rename(template)


def _copy(paths: list[Path], folder: Path) -> None:
    """Copy with owners and modes, which `shutil` cannot."""
    subprocess.run(["cp", "--archive", "--sparse=always", *paths, folder], check=True)


@cache
def _sources_hash() -> str:
    return hash_of([REPOSITORY / each for each in SOURCES])


def hash_of(folders: list[Path]) -> str:
    """Return a hash of the names and contents of all files in some folders, but for compiled modules."""
    digest = hashlib.sha256()
    for path in sorted(path for folder in folders for path in folder.rglob("*")):
        if "__pycache__" not in path.parts and path.is_file():
            digest.update(os.fsencode(path) + b"\0" + hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()[:16]
