"""What has to be renewed is announced in time."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

from gateway import backup_records
from gateway.operations import rules
from gateway.operations.upkeep import BACKUP, CERTIFICATE, Upkeep
from tests.support.tls import certificate, serving

DAY = timedelta(days=1)


def test_the_certificate_that_browsers_see_is_read_once_an_hour(tmp_path: Path) -> None:
    clock = [0.0]
    with serving(certificate(tmp_path, "127.0.0.1")) as server:
        upkeep = Upkeep(f"https://127.0.0.1:{server.port}", "", expected=False, monotonic=lambda: clock[0])
        now = datetime.now(UTC)
        [left] = upkeep.look(now)
    assert left.name == CERTIFICATE
    assert DAY.total_seconds() - 60 < left.value <= DAY.total_seconds()
    clock[0] = 4000.0
    # Nobody answers there any more: what was known stays.
    assert upkeep.look(now) == [left]


def test_an_old_backup_is_known_by_its_record(tmp_path: Path) -> None:
    record, now = tmp_path / "last-backup", datetime.now(UTC)
    upkeep = Upkeep("http://127.0.0.1", str(record), expected=False)
    assert upkeep.look(now) == []
    record.write_text((now - 3 * DAY).isoformat())
    [age] = upkeep.look(now)
    assert (age.name, age.value) == (BACKUP, 3 * DAY.total_seconds())


def test_failing_offsite_backups_alert_within_the_hour_despite_a_local_copy(tmp_path: Path) -> None:
    checks = rules.read_rules(Path(rules.__file__).with_name("checks.yml"))
    [rule] = [each for each in checks if each.name == "BackupFailing"]
    upkeep, sent = Upkeep("", str(tmp_path / "last-backup"), expected=True), datetime.now(UTC)
    later = sent + timedelta(minutes=55) - rule.after
    (tmp_path / "last-backup").write_text(later.isoformat())
    (tmp_path / backup_records.OFFSITE).write_text(sent.isoformat())
    assert not rule.beyond(upkeep.look(sent + timedelta(minutes=30)), lambda *_: 0)
    assert rule.beyond(upkeep.look(later), lambda *_: 0)


def test_a_production_cell_without_any_backup_is_told_so(tmp_path: Path) -> None:
    [age] = Upkeep("", str(tmp_path / "none"), expected=True).look(datetime.now(UTC))
    assert age.value == float("inf")
