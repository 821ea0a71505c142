"""Which backups are kept and meant, when one is due, and which places are refused."""

import shutil
from datetime import datetime, timedelta
from pathlib import Path

import pytest
from click.testing import CliRunner

from chassis.crypto.period_keys import PERIOD
from chassis.local_time import SHANGHAI, to_local_day
from ops.backup import places, target
from ops.backup.restic import RESERVE, Repository, S3Access
from ops.backup.setup import set_up
from ops.backup.snapshots import Snapshot, find_snapshot, select_expired
from ops.backup.target import Target
from ops.cell import Cell
from ops.cli import main
from ops.commands import backup
from ops.errors import OperatorError
from ops.recovery import keys
from ops.runtime import period_keys
from ops.runtime.backup_schedule import EVERY, get_target_file, is_older
from ops.runtime.display import Display

# A Tuesday.
NOW = datetime(2027, 3, 9, 7, 0, 20, tzinfo=SHANGHAI)
MADE = [Snapshot(NOW - EVERY * number, str(number)) for number in reversed(range(40 * 96))]


def test_repeated_thinning_keeps_every_day_and_nothing_that_outlives_its_key() -> None:
    kept: set[Snapshot] = set()
    for start in range(0, len(MADE), 48):
        kept.update(MADE[start : start + 48])
        kept.difference_update(select_expired(list(kept), now=max(kept).time))
    assert kept >= set(MADE[-96:])
    assert len({to_local_day(each.time) for each in kept}) == 29
    assert NOW - min(kept).time < PERIOD
    assert len(kept) < 270


def test_the_two_newest_stay_after_a_long_pause() -> None:
    assert select_expired(MADE[:3], now=NOW) == MADE[:1]


@pytest.mark.parametrize(
    ("when", "meant"),
    [
        ("last Tuesday", "03-02 23:45"),
        ("sunday 9:15", "03-07 09:15"),
        ("6:20", "03-09 06:15"),
        ("yesterday", "03-08 23:45"),
        ("昨天", "03-08 23:45"),
        ("前天14：40", "03-07 14:30"),
        ("周一", "03-08 23:45"),
        ("上周一", "03-01 23:45"),
        ("上个星期天 9:15", "03-07 09:15"),
        ("本周二", "03-09 07:00"),
        ("2027-03-01 14:40", "03-01 14:30"),
    ],
)
def test_a_day_means_its_last_backup(when: str, meant: str) -> None:
    assert meant in str(find_snapshot(MADE, when, now=NOW))


@pytest.mark.parametrize(
    "when", ["2027-03-10", "2026-01-01", "soon", "", "today 25:00", "本周三", "上上周二"]
)
def test_no_other_day_is_restored_instead(when: str) -> None:
    with pytest.raises(OperatorError):
        find_snapshot(MADE, when, now=NOW)


@pytest.mark.parametrize(("minutes", "is_due"), [(14, False), (15, True), (-600, True)])
def test_a_backup_is_due_after_15_minutes_or_a_wrong_clock(
    tmp_path: Path, minutes: int, *, is_due: bool
) -> None:
    (tmp_path / "record").write_text((NOW - timedelta(minutes=minutes)).isoformat())
    assert is_older(tmp_path / "record", EVERY, now=NOW) is is_due


@pytest.mark.parametrize(
    ("repository", "keys", "refusal"),
    [
        ("{}/safe", "{}/safe/keys", "must not be stored with"),
        ("{}/safe/data", "{}/safe", "must not be stored with"),
        ("{}/safe", "{}/cell/keys", "lost with the cell"),
        ("{}/safe", "s3:https://host.invalid/keys", "may keep old versions"),
        ("s3:https://host.invalid/data", "{}/keys", "needs its access key"),
        ("sftp://me:password@host.invalid/data", "{}/keys", "without a password"),
        ("me@host.invalid:/data", "{}/keys", "not understood"),
    ],
)
def test_unfit_places_are_refused(tmp_path: Path, repository: str, keys: str, refusal: str) -> None:
    cell = Cell(tmp_path / "cell")
    with pytest.raises(OperatorError, match=refusal):
        set_up(cell, Target(repository=repository.format(tmp_path), keys=keys.format(tmp_path)))
    assert not get_target_file(cell).exists()


def test_a_place_inside_the_repository_is_known_under_another_address(tmp_path: Path) -> None:
    repository = places.parse("sftp://a@nas:22/safe")
    assert places.is_overlapping(repository, places.parse("sftp:b@NAS:/other/../safe/keys"))
    assert not places.is_overlapping(repository, places.parse("sftp://a@office/safe/keys"))
    (tmp_path / RESERVE).touch()
    assert places.Folder(tmp_path / "a" / "keys").is_below(RESERVE)


def test_a_moved_cell_goes_on_backing_up_and_a_copy_does_not(tmp_path: Path) -> None:
    target.save(Cell(tmp_path / "first"), Target(keys="/keys"))
    moved = Cell((tmp_path / "first").rename(tmp_path / "moved"))
    assert target.load_as_writer(moved).keys == "/keys"
    with pytest.raises(OperatorError, match="--take-over"):
        target.load_as_writer(Cell(shutil.copytree(moved.folder, tmp_path / "copy")))


def test_the_original_points_to_the_copy_that_took_over(tmp_path: Path) -> None:
    target.save(Cell(tmp_path / "first"), Target(keys="/keys"))
    copy = Cell(shutil.copytree(tmp_path / "first", tmp_path / "copy"))
    target.retire_original(copy, target.load(copy))
    result = CliRunner().invoke(main, ["settings", "list", "--cell", str(tmp_path / "first")])
    assert "A copy has replaced this cell" in result.output


@pytest.mark.parametrize("given", [None, S3Access("new", "new secret")])
def test_a_take_over_finds_the_buckets_key_and_options_with_the_keys(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, given: S3Access | None
) -> None:
    monkeypatch.setattr(Repository, "create", lambda _: None)
    lost, restored = Cell(tmp_path / "lost"), Cell(tmp_path / "restored")
    where = {"repository": "s3:https://storage.invalid/bucket", "keys": str(tmp_path / "keys")}
    first = S3Access("id", "secret", ("region=north",))
    period_keys.ensure_file(lost)
    set_up(lost, Target(s3=first, **where))
    keys.install(keys.collect_from_cell(lost), restored)
    set_up(restored, Target(s3=given, **where), take_over=True)
    assert target.load(restored).s3 == (S3Access("new", "new secret", first.options) if given else first)


def test_a_list_before_the_setup_says_that_there_are_no_backups(tmp_path: Path) -> None:
    said = CliRunner().invoke(main, ["backup", "list", "--cell", str(Cell(tmp_path).folder)]).output
    assert "has made no backups" in said
    assert "--keys" in said


@pytest.mark.parametrize(
    ("saved", "given", "option"),
    [("", None, ""), ("key", Path("/my key"), " --ssh-key '/my key'"), ("key", None, " --ssh-key FILE")],
)
def test_the_command_to_write_down_names_the_ssh_key(
    capsys: pytest.CaptureFixture[str], saved: str, given: Path | None, option: str
) -> None:
    backup._show_recovery_command(Target(keys="/keys", ssh_key=saved), given, Display())
    said = capsys.readouterr().out
    assert f"restore --live --keys /keys{option}\n" in said
    assert "Write this down away from the machine" in said
    assert "抄下" in said
