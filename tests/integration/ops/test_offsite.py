"""Off-site backups with the real restic: earlier days, stale locks, a full target, and a second writer."""

import os
import shutil
import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from gateway import backup_records
from gateway.media.storage import list_files_below
from ops import settings
from ops.backup import target, upload
from ops.backup.check import check
from ops.backup.restic import RESERVE, Repository
from ops.backup.setup import set_up
from ops.backup.staging import Backup
from ops.backup.target import Target
from ops.backup.upload import back_up
from ops.cell import DATABASES, Cell
from ops.cli import main
from ops.errors import OperatorError
from ops.recovery import keys
from ops.runtime import backup_schedule, period_keys
from ops.servers import debian
from ops.waiting import wait_until
from tests.integration.ops.recovery.test_recovery import QUIET, databases_of, rows
from tests.support.cells import own_cell

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def databases() -> Iterator[Cell]:
    debian.install_restic()
    with own_cell("offsite") as cell, databases_of(cell) as servers:
        servers.databases.create()
        for service in DATABASES:
            servers.databases.migrate(service)
        period_keys.ensure_file(cell)
        rows(
            servers,
            "gateway",
            "INSERT INTO uploads (media_id, owner, kind, mime, size_bytes, sha256, original_sha256, "
            "original_path, shown_path, created_at) "
            "VALUES (gen_random_uuid(), 'a', 'photo', 'image/jpeg', 1, '', '', 'lamp', 'lamp', now())",
        )
        yield cell


@pytest.fixture
def cell(databases: Cell, tmp_path: Path) -> Cell:
    set_up(databases, places_in(tmp_path))
    return databases


def places_in(folder: Path) -> Target:
    return Target(repository=str(folder / "repository"), keys=str(folder / "keys"))


def back_up_at(cell: Cell, at: datetime) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Backup, "_read_time", lambda _: at)
        back_up(cell, QUIET)


def run(cell: Cell, *arguments: object) -> str:
    ran = CliRunner().invoke(main, [*map(str, arguments), "--cell", str(cell.folder)])
    assert ran.exit_code == 0, (ran.output, ran.exception)
    return " ".join(ran.output.split())


def leave_stale_lock(folder: Path) -> None:
    command = ["restic", "--no-cache", "-r", "repository", "-p", "keys/restic-password", "backup", "--stdin"]
    with subprocess.Popen(command, cwd=folder, stdin=subprocess.PIPE) as restic:
        is_locked = wait_until(lambda: any(folder.glob(f"repository/locks/{'?' * 64}")), seconds=60)
        restic.kill()
    assert is_locked


def test_an_earlier_day_is_restored_and_an_expired_one_leaves_no_photo(cell: Cell, tmp_path: Path) -> None:
    photo, now = cell.media / "photo", datetime.now(UTC)
    photo.write_bytes(os.urandom(40 * 10**6))
    back_up_at(cell, now - timedelta(days=29))
    settings.save(cell, {"QIAOTOU_MEDIA_DAYS": "365"})
    photo.write_bytes(b"then")
    back_up_at(cell, (now - timedelta(days=3)).replace(hour=4))
    photo.write_bytes(b"now")
    leave_stale_lock(tmp_path)
    (cell.run / "offsite-thinned").unlink()
    run(cell, "backup")
    assert (
        sum(each.stat().st_size for each in list_files_below(tmp_path / "repository" / "data")) < 40 * 10**6
    )
    assert "deleted: 0" in run(cell, "backup", "thin")
    with own_cell("restored") as other:
        (other.media / "later").touch()
        day = f"last {now - timedelta(days=3):%A}"
        said = run(other, "restore", "--keys", tmp_path / "keys", "--at", day, "--replace", "--yes", "--live")
        assert "This is the live cell" in said
        assert (other.media / "photo").read_bytes() == b"then"
        assert not (other.media / "later").exists()
        assert settings.load_saved(other) == {"QIAOTOU_MEDIA_DAYS": "365"}
        (other.folder / "prometheus").mkdir()
        settings.keep_only(other, [])
        run(other, "restore", "--replace", "--yes")
        assert settings.load_saved(other) == {}
        assert (other.folder / "prometheus").exists()


def test_a_full_target_is_no_success_and_recovers(cell: Cell, tmp_path: Path) -> None:
    call, reserve = Repository._call, tmp_path / "repository" / RESERVE
    pruned = []

    def on_a_full_disk(self: Repository, *arguments: str, **options: Any) -> subprocess.CompletedProcess[str]:
        if "--no-lock" not in arguments and reserve.exists():
            return subprocess.CompletedProcess(arguments, 1, "", "write: no space left on device")
        pruned.append("prune" in arguments)
        return call(self, *arguments, **options)

    back_up(cell, QUIET)
    before = cell.backup_record.read_text()
    cell.secrets.ensure("made since")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Repository, "_call", on_a_full_disk)
        with pytest.raises(OperatorError, match="seems to be full"):
            back_up(cell, QUIET)
    assert any(pruned)
    assert cell.backup_record.read_text() == before
    assert "made since" in keys.read(tmp_path / "keys" / target.KEYS).secrets
    back_up(cell, QUIET)
    assert cell.backup_record.read_text() != before


def test_a_check_ignores_the_live_servers_and_finds_a_missing_photo(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    # As if their disk were not mounted.
    for each in cell.media.iterdir():
        each.unlink()
    back_up(cell, QUIET)
    (cell.media / "lamp").touch()
    monkeypatch.setenv("DATABASE_URL", f"postgresql:///none?host={cell.run}")
    with pytest.raises(OperatorError, match="lacks 1 uploaded"):
        check(cell, QUIET, scratch=cell.folder)
    assert not (cell.run / backup_records.CHECKED).exists()


def test_only_the_copy_that_took_over_writes(cell: Cell, tmp_path: Path) -> None:
    other = Cell(tmp_path / "other")
    with pytest.raises(OperatorError, match="not this cell's"):
        set_up(other, places_in(tmp_path), take_over=True)
    keys.install(keys.collect_from_cell(cell), other)
    set_up(other, places_in(tmp_path), take_over=True)
    with pytest.raises(OperatorError, match="has taken over"):
        back_up(cell, QUIET)
    run(cell, "backup", "stop")
    assert not cell.backup_record.exists()


def test_keys_are_not_written_to_an_empty_mount_point(cell: Cell, tmp_path: Path) -> None:
    shutil.rmtree(tmp_path / "keys")
    (tmp_path / "keys").mkdir()
    with pytest.raises(OperatorError, match="is mounted"):
        back_up(cell, QUIET)
    assert list((tmp_path / "keys").iterdir()) == []


def test_a_trial_copy_has_the_data_but_neither_channels_nor_ports(
    cell: Cell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    mail = {"QIAOTOU_SMTP_URL": "smtps://mail.invalid", "QIAOTOU_ALERTS_TO": "it@district.invalid"}
    settings.keep_only(cell, [])
    settings.save(cell, mail | {"QIAOTOU_MEDIA_DAYS": "400"})
    (cell.media / "photo").write_bytes(b"then")
    back_up(cell, QUIET)
    settings.keep_only(cell, [])
    monkeypatch.setenv("DATABASE_URL", f"postgresql:///none?host={cell.run}")
    with own_cell("trial") as copy:
        for again in ((), ("--replace", "--yes")):
            said = run(copy, "restore", "--keys", tmp_path / "keys", *again)
            assert ("it sends nothing" in said, "--take-over" in said) == (True, False)
            assert (copy.is_trial, (copy.media / "photo").read_bytes()) == (True, b"then")
            assert settings.load_saved(copy) == {"QIAOTOU_MEDIA_DAYS": "400"}
            assert "mail.invalid" not in str(copy.secrets.read_all())
            assert set(Cell(copy.folder).ports.values()).isdisjoint(cell.ports.values())


def test_the_keys_are_kept_up_to_date_while_the_repository_is_away(cell: Cell, tmp_path: Path) -> None:
    shutil.rmtree(tmp_path / "repository")
    cell.secrets.ensure("made while it was away")
    with pytest.raises(OperatorError, match="is mounted"):
        back_up(cell, QUIET)
    assert "made while it was away" in keys.read(tmp_path / "keys" / target.KEYS).secrets


def test_a_skipped_path_fails_the_backup_until_one_is_complete(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell.backup_record.unlink(missing_ok=True)
    add_media = upload._add_media
    monkeypatch.setattr(upload, "_add_media", lambda *given: [*add_media(*given), "media/gone"])
    with pytest.raises(OperatorError, match="lacks 1 files"):
        back_up(cell, QUIET)
    assert not cell.backup_record.exists()
    assert "media/gone" in backup_schedule.get_failure_file(cell).read_text()
    monkeypatch.undo()
    back_up(cell, QUIET)
    assert not backup_schedule.get_failure_file(cell).exists()


def test_only_places_on_another_disk_count_as_off_site(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    for own in ((), ("keys",), (), ("repository",)):
        monkeypatch.setattr(target, "is_on_own_disk", lambda _, place, own=own: Path(place).name in own)
        back_up(cell, QUIET)
        assert cell.backup_record.with_name(backup_records.OFFSITE).exists() is (not own)


def test_a_live_restore_takes_the_backups_over_and_the_displaced_cell_is_not_live(
    cell: Cell, tmp_path: Path
) -> None:
    back_up(cell, QUIET)
    asked = ["restore", "--keys", str(tmp_path / "keys"), "--replace", "--yes"]
    with own_cell("successor") as other:
        run(other, *asked, "--live")
        with pytest.raises(OperatorError, match="has taken over"):
            back_up(cell, QUIET)
        with databases_of(other):
            back_up(other, QUIET)
        assert "Backups: 2" in run(cell, "backup", "list")

        set_up(cell, places_in(tmp_path), take_over=True)
        assert "add --live" in CliRunner().invoke(main, [*asked, "--cell", str(other.folder)]).output
        run(other, *asked, "--live")
        with pytest.raises(OperatorError, match="has taken over"):
            back_up(cell, QUIET)
