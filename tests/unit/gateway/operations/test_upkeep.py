"""What has to be renewed is announced in time."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from gateway import backup_records
from gateway.operations.observer import create_observer
from gateway.operations.rules import CHECKS, read_rules
from gateway.operations.upkeep import BACKUP, Upkeep
from gateway.settings import GatewaySettings
from ops.cell import Cell
from ops.runtime.startup import delete_data

DAY = timedelta(days=1)


def measure_age(upkeep: Upkeep, now: datetime) -> timedelta:
    [age] = [each.value for each in upkeep.look(now) if each.name == BACKUP]
    return timedelta(seconds=age)


def test_failing_backups_alert_within_the_hour(tmp_path: Path) -> None:
    rule = read_rules(CHECKS)["BackupFailing"]
    upkeep, made = Upkeep(str(tmp_path / "last-backup"), expected=True), datetime.now(UTC)
    (tmp_path / "last-backup").write_text(made.isoformat())
    assert not rule.is_crossed_by(measure_age(upkeep, made + timedelta(minutes=30)).total_seconds())
    assert rule.is_crossed_by(measure_age(upkeep, made + timedelta(minutes=55) - rule.after).total_seconds())


@pytest.mark.parametrize(
    ("mode", "records", "external", "is_raised"),
    [
        ("production", ["last-backup"], "", True),
        ("production", ["last-backup"], "pgBackRest", True),
        ("production", ["last-backup", backup_records.OFFSITE], "", False),
        ("production", [], "", True),
        ("production", [], "pgBackRest", False),
        ("demo", ["last-backup"], "", False),
    ],
    ids=["own disk", "own disk, excused", "other disk", "own PostgreSQL", "own PostgreSQL, said how", "demo"],
)
def test_an_alert_stands_until_a_backup_survives_the_disk(
    tmp_path: Path, mode: str, records: list[str], external: str, *, is_raised: bool
) -> None:
    for name in records:
        (tmp_path / name).write_text(datetime.now(UTC).isoformat())
    record = str(tmp_path / records[0]) if records else ""
    given = GatewaySettings(
        mode=mode, media_dir=str(tmp_path), backup_record=record, external_backup=external
    )
    problems = create_observer(given).look(lambda: datetime.now(UTC)).problems
    assert ("NoOffsiteBackup" in [each.alert for each in problems]) is is_raised


def test_a_cell_without_any_backup_counts_from_its_first_start(tmp_path: Path) -> None:
    began = datetime.now(UTC)
    for days in (0, 3):
        upkeep = Upkeep(str(tmp_path / "none"), expected=True)
        upkeep.record_start(began + days * DAY)
        assert measure_age(upkeep, began + days * DAY) == days * DAY


def test_a_start_does_not_excuse_an_old_backup_but_a_restore_does(tmp_path: Path) -> None:
    cell, now = Cell(tmp_path / "cell"), datetime.now(UTC)
    cell.backup_record.write_text((now - 3 * DAY).isoformat())
    upkeep = Upkeep(str(cell.backup_record), expected=True)
    upkeep.record_start(now)
    assert measure_age(upkeep, now) == 3 * DAY
    delete_data(cell)
    assert measure_age(upkeep, datetime.now(UTC)) < timedelta(minutes=10)
