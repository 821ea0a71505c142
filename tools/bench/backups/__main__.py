"""`python -m tools.bench.backups`: what a backup adds after 20 more cases, in a cell with many media."""

import io
import os
import shutil
import sys
import time
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from uuid import uuid4

import click
from PIL import Image

from demo.http_client import Client
from gateway.media.storage import list_files_below
from ops.backup.check import check
from ops.backup.setup import set_up
from ops.backup.target import Target
from ops.backup.upload import back_up
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK
from ops.runtime.department_settings import read_settings
from ops.runtime.display import Display
from ops.runtime.startup import delete_data
from ops.servers import debian
from services.registry.demo import PASSWORD
from tools.bench import steps
from tools.bench.cells import run_cell
from tools.bench.participants import DEPARTMENT, sign_in_participants

FOLDER = REPOSITORY / "var" / "bench-backups"
CASES, MAX_SHARE, MAX_S = 20, 0.02, 60
_FILE_BYTES, _PHOTO = 500_000, (1280, 960)


@click.command()
@click.option(
    "--gigabytes", default=5.0, show_default=True, help="Of media; the disk needs three times that."
)
@click.option("--check", "checks", is_flag=True, help="Also time a trial restore.")
def main(gigabytes: float, *, checks: bool) -> None:
    """Exit with 1 unless the second backup adds under 2% and takes under a minute."""
    debian.install_restic()
    _delete()
    cell, display = Cell(FOLDER / "cell"), Display()
    try:
        with run_cell(cell, display):
            with display.stage(f"Writing {gigabytes:g} GB of media"):
                _fill(cell.media, files=int(gigabytes * 1e9 / _FILE_BYTES))
            set_up(cell, Target(repository=str(FOLDER / "repository"), keys=str(FOLDER / "keys")))
            first_bytes, first_s = _measure(cell, display)
            media_bytes = _measure_bytes(cell.media)
            with display.stage(f"Reporting {CASES} cases, each with a photo"):
                _report(cell)
            new_bytes = _measure_bytes(cell.media) - media_bytes
            added_bytes, second_s = _measure(cell, display)
            if checks:
                check(cell, display, scratch=FOLDER)
    finally:
        _delete()
    share = added_bytes / first_bytes
    rows = [
        ("first", f"{media_bytes / 1e6:.0f} MB", f"{first_bytes / 1e6:.0f} MB", f"{first_s:.0f} s"),
        (
            "second",
            f"{new_bytes / 1e6:.0f} MB",
            f"{added_bytes / 1e6:.0f} MB, {share:.2%}",
            f"{second_s:.0f} s",
        ),
    ]
    display.table("Backups", ("backup", "new media", "added", "took"), rows)
    sys.exit(0 if share < MAX_SHARE and second_s < MAX_S else 1)


def _fill(media: Path, *, files: int) -> None:
    """Write random files, which compress as little as photos do."""
    for _ in range(files):
        name = uuid4().hex
        path = media / "originals" / name[:2] / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(os.urandom(_FILE_BYTES))


def _report(cell: Cell) -> None:
    port = cell.ports["gateway"]
    people = sign_in_participants(LOOPBACK, port, PASSWORD, read_settings(cell, DEPARTMENT))
    with closing(Client(LOOPBACK, port, retry_for_s=60)) as client:
        for number in range(CASES):
            grid, photo = people.grids[number % len(people.grids)], io.BytesIO()
            Image.frombytes("RGB", _PHOTO, os.urandom(3 * _PHOTO[0] * _PHOTO[1])).save(photo, "JPEG")
            sent = client.upload("/api/v1/media", "lamp.jpg", photo.getvalue(), token=people.workers[grid])
            steps.report(client, replace(people, photos={grid: sent["media_id"]}), grid)


def _measure(cell: Cell, display: Display) -> tuple[int, float]:
    """Make a backup; return the bytes that it added and its seconds."""
    before, began = _measure_bytes(FOLDER / "repository"), time.monotonic()
    cpu_s = sum(os.times()[:4])
    back_up(cell, display)
    display.print(f"  CPU: {sum(os.times()[:4]) - cpu_s:.1f} s; load average: {os.getloadavg()[0]:.0f}")
    return _measure_bytes(FOLDER / "repository") - before, time.monotonic() - began


def _measure_bytes(folder: Path) -> int:
    return sum(each.stat().st_size for each in list_files_below(folder))


def _delete() -> None:
    delete_data(Cell(FOLDER / "cell"))
    shutil.rmtree(FOLDER)


if __name__ == "__main__":
    main()
