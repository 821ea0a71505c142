"""One file of keys serves a cell for good, and loses nothing that a backup needs."""

import stat
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path

import pytest

from chassis.crypto.access_record import hash_grant
from ops.cell import Cell
from ops.errors import OperatorError
from ops.recovery import keys
from ops.recovery.manifest import Manifest
from ops.runtime import period_keys

PASSWORD = "broker:department.CGJ"


def add_department(cell: Cell, code: str = "LYJ") -> None:
    password = cell.secrets.ensure(f"broker:department.{code}")
    (cell.departments / f"{code}.env").write_text(f"export QIAOTOU_AMQP_URI={password}\n")


def remove_department(cell: Cell) -> None:
    cell.secrets.delete(PASSWORD)
    (cell.departments / "CGJ.env").unlink()


def rotate_department(cell: Cell) -> None:
    remove_department(cell)
    add_department(cell, "CGJ")


CHANGES: dict[str, Callable[[Cell], object]] = {
    "first start": lambda cell: cell.secrets.ensure("erlang cookie"),
    "department add": add_department,
    "department rotate": rotate_department,
    "department remove": remove_department,
    "people rotate-key": lambda cell: cell.secrets.rotate_sealing_key(),
}


@pytest.fixture
def cell(tmp_path: Path) -> Cell:
    made = Cell(tmp_path / "cell")
    add_department(made, "CGJ")
    period_keys.ensure_file(made)
    return made


@pytest.fixture
def file(cell: Cell, tmp_path: Path) -> Path:
    """The file as `init` leaves it."""
    keys.write(keys.collect_from_cell(cell), tmp_path / "keys.json")
    return tmp_path / "keys.json"


def back_up(cell: Cell, file: Path) -> tuple[Manifest, keys.Keys]:
    """Return the manifest of a backup without data, and the cell's keys at that time."""
    now, held = datetime.now(UTC), keys.collect_from_cell(cell)
    keys.write(held, file, at=now)
    manifest = Manifest(
        cell=cell.name,
        mode="production",
        began_at=now,
        ended_at=now,
        version="0",
        postgres=18,
        machine="",
        epoch=1,
        schema={},
        sealing_version=held.sealing_version,
        ports={},
        files={},
    )
    return manifest.with_seal(held.secrets[keys.SEAL]), held


@pytest.mark.parametrize("change", CHANGES)
def test_each_backup_gets_the_keys_of_its_time(cell: Cell, file: Path, change: str) -> None:
    backups = [back_up(cell, file)]
    CHANGES[change](cell)
    backups.append(back_up(cell, file))
    add_department(cell, "SWJ")
    backups.append(back_up(cell, file))
    for manifest, held in backups:
        found = keys.read(file).for_backup(manifest)
        found.check(manifest)
        assert (found.secrets, found.departments) == (held.secrets, held.departments)
        assert found.sealing_version == held.sealing_version
    assert stat.S_IMODE(file.stat().st_mode) == 0o600


def test_a_new_key_after_a_restore_does_not_replace_that_of_a_later_backup(
    cell: Cell, file: Path, tmp_path: Path
) -> None:
    first, _ = back_up(cell, file)
    cell.secrets.rotate_sealing_key()
    second, held = back_up(cell, file)
    restored = Cell(tmp_path / "restored")
    keys.install(keys.read(file).for_backup(first), restored)
    restored.secrets.rotate_sealing_key()
    back_up(restored, file)
    assert restored.secrets.ensure("sealing key 2") != held.secrets["sealing key 2"]
    assert keys.read(file).for_backup(second).secrets == held.secrets


@pytest.mark.parametrize("change", CHANGES)
def test_a_broker_password_that_a_later_backup_lacks_has_ended(cell: Cell, file: Path, change: str) -> None:
    (first, _), password = back_up(cell, file), cell.secrets.ensure(PASSWORD)
    CHANGES[change](cell)
    back_up(cell, file)
    is_gone = change in {"department rotate", "department remove"}
    assert (hash_grant(password) in keys.read(file).for_backup(first).periods.access.ended) is is_gone


def test_a_cell_keeps_its_record_of_access_only_for_its_own_backup(cell: Cell, tmp_path: Path) -> None:
    own, foreign = keys.collect_from_cell(cell), Cell(tmp_path / "foreign")
    period_keys.ensure_file(foreign)
    for each in (cell, foreign):
        period_keys.end_password(each, "lost")
        keys.install(own, each)
    assert [len(period_keys.read_if_exists(each).access.ended) for each in (cell, foreign)] == [1, 0]


def test_a_file_that_is_up_to_date_is_not_written_again(cell: Cell, file: Path) -> None:
    before = file.stat().st_ino
    back_up(cell, file)
    assert file.stat().st_ino == before


def test_a_cell_that_has_lost_its_period_keys_does_not_erase_their_copy(cell: Cell, file: Path) -> None:
    before = period_keys.read_if_exists(cell)
    period_keys.get_path(cell).unlink()
    back_up(cell, file)
    assert keys.read(file).periods == before


@pytest.mark.parametrize("has_same_secrets", [False, True])
def test_the_file_of_another_cell_is_refused(
    cell: Cell, file: Path, tmp_path: Path, *, has_same_secrets: bool
) -> None:
    before, other = file.read_bytes(), Cell(tmp_path / "other" / "cell")
    if has_same_secrets:
        other.secrets.restore(cell.secrets.read_all(), sealing_version=1)
        period_keys.ensure_file(other)
    with pytest.raises(OperatorError, match="not this cell's"):
        back_up(other, file)
    assert file.read_bytes() == before
