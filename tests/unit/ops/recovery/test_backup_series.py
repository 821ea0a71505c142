"""`backup --into` names each backup after its time, and deletes only old backups of its own cell."""

import os
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from click.testing import CliRunner

from ops.commands.recovery import backup
from ops.errors import OperatorError
from ops.recovery import manifest, series

NOW = datetime(2026, 11, 27, 18, 30, tzinfo=UTC)
SEAL = "this cell's"


def a_backup(folder: Path, *, days_old: int, seal: str = SEAL) -> Path:
    at = NOW - timedelta(days=days_old)
    found = manifest.Manifest(
        cell="cell",
        mode="production",
        began_at=at,
        ended_at=at,
        version="0",
        postgres=18,
        machine="",
        epoch=1,
        schema={},
        sealing_version=1,
        ports={},
        files=dict.fromkeys(manifest.NEEDED, manifest.FileDigest(0, "")),
    )
    out = series.name_next_folder(folder, now=at)
    out.mkdir(parents=True)
    (out / manifest.NAME).write_bytes(found.with_seal(seal).encode())
    return out


def prune(folder: Path) -> list[Path]:
    return series.prune(folder, keep=timedelta(days=28), seal=SEAL, now=NOW)


def test_a_backup_is_named_in_the_time_of_the_district(tmp_path: Path) -> None:
    assert series.name_next_folder(tmp_path, now=NOW) == tmp_path / "2026-11-28_023000"


def test_backups_past_their_days_are_deleted(tmp_path: Path) -> None:
    made = [a_backup(tmp_path, days_old=days) for days in (400, 29, 28, 1, 0)]
    assert prune(tmp_path) == made[:2]
    assert sorted(tmp_path.iterdir()) == made[2:]


def test_the_backup_before_a_long_pause_stays(tmp_path: Path) -> None:
    made = [a_backup(tmp_path, days_old=days) for days in (91, 90, 0)]
    assert prune(tmp_path) == made[:1]


def test_nothing_else_in_the_folder_is_deleted(tmp_path: Path) -> None:
    folder = tmp_path / "backups"
    for days in (1, 0):
        a_backup(folder, days_old=days)
    a_backup(folder, days_old=50, seal="another cell's")
    a_backup(folder, days_old=51).rename(folder / "before-the-upgrade")
    (a_backup(folder, days_old=52) / manifest.NAME).write_text("damaged")
    linked = a_backup(tmp_path / "elsewhere", days_old=53)
    (folder / linked.name).symlink_to(linked)
    before = set(tmp_path.rglob("*"))
    assert prune(folder) == []
    assert set(tmp_path.rglob("*")) == before


def test_what_a_killed_backup_left_is_deleted_after_a_day(tmp_path: Path) -> None:
    left, running = tmp_path / ".2026-11-26_023000.x1_y", tmp_path / ".2026-11-28_013000.z2"
    for folder, hours in ((left, 48), (running, 1)):
        folder.mkdir()
        at = (NOW - timedelta(hours=hours)).timestamp()
        os.utime(folder, (at, at))
    prune(tmp_path)
    assert list(tmp_path.iterdir()) == [running]


@pytest.mark.parametrize(
    ("arguments", "refusal"),
    [
        ("{0}/out --into {0}/all --keys {0}/keys.json", "either OUT or --into"),
        ("--into {0}/all --verify", "either OUT or --into"),
        ("{0}/out --keep-days 3 --keys {0}/keys.json", "belongs to --into"),
        ("--into {0}/all", "--keys FILE"),
        ("--into {0}/all --keys {0}/all/keys.json", "must not be stored with the data"),
    ],
)
def test_options_that_do_not_fit_are_refused(tmp_path: Path, arguments: str, refusal: str) -> None:
    given = ["--cell", str(tmp_path / "cell"), *arguments.format(tmp_path).split()]
    with pytest.raises(OperatorError, match=refusal):
        CliRunner().invoke(backup, given, catch_exceptions=False, standalone_mode=False)
    assert not (tmp_path / "all").exists()
