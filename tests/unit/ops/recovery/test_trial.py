"""A trial copy has no way out, and is never confused with a live cell."""

import os
from pathlib import Path

import msgspec
import pytest
from click.testing import CliRunner

from ops import settings
from ops.cell import PREFERRED_GATEWAY_PORT, Cell
from ops.cli import main
from ops.errors import OperatorError
from ops.recovery import trial
from ops.runtime.processes import build_applications
from ops.servers.servers import Servers, save_servers

OUTSIDE = "outside.invalid"
LIVE = dict.fromkeys(settings.NAMES - settings.TRIAL_NAMES, f"https://{OUTSIDE}")
KEPT = {"QIAOTOU_MEDIA_DAYS": "730"}


@pytest.fixture
def copy(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cell:
    for name in settings.NAMES:
        monkeypatch.delenv(name, raising=False)
    cell = Cell(tmp_path / "copy")
    trial.mark(cell, live_command="./qiaotou restore --live --keys /keys")
    return cell


def test_no_channel_is_among_the_settings_of_a_copy() -> None:
    channels = (
        "SMS",
        "SMTP",
        "WECHAT",
        "WECOM",
        "FORWARD",
        "SPEECH",
        "OIDC",
        "ALERT",
        "BROKER",
        "_URL",
        "_URI",
    )
    assert settings.TRIAL_NAMES < settings.NAMES
    assert [name for name in settings.TRIAL_NAMES if any(each in name for each in channels)] == []


def test_a_copy_stores_no_outward_setting_of_its_backup(copy: Cell, tmp_path: Path) -> None:
    live = Cell(tmp_path / "live")
    settings.save(live, LIVE | KEPT)
    copy.secrets.restore(live.secrets.read_all(), sealing_version=1)
    assert settings.restore(copy, settings.encode_for_backup(live)) == []
    assert settings.load_saved(copy) == KEPT
    assert OUTSIDE not in f"{copy.secrets.read_all()} {copy.file}"


def test_neither_the_shell_nor_an_edited_file_gives_a_process_a_way_out(
    copy: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    copy.update_file(settings=LIVE | KEPT)
    for name, value in LIVE.items():
        monkeypatch.setenv(name, value)
    with settings.apply_saved(copy.folder):
        assert save_servers(copy) == {}
        programs = {each.name: each for each in build_applications(copy, Servers(copy), mode="production")}
    assert OUTSIDE not in str(msgspec.to_builtins([each.environment for each in programs.values()]))
    expected = KEPT | {"QIAOTOU_TRIAL": "1", "QIAOTOU_BACKUP_RECORD": ""}
    assert expected.items() <= programs["gateway"].environment.items()
    assert LIVE.items() <= os.environ.items()


@pytest.mark.parametrize(
    "command",
    [
        "settings set QIAOTOU_ALERTS_TO=it@example.org",
        "department open",
        "backup setup {0}/repository --keys {0}/keys --take-over",
        "backup",
        "backup thin",
        "backup --keys {0}/keys.json",
        "init --replace --keys {0}/keys.json",
        "restore {0}/out --keys {0}/keys.json --replace --yes --live",
    ],
)
def test_a_copy_refuses_what_only_a_live_cell_may_do(copy: Cell, tmp_path: Path, command: str) -> None:
    ran = CliRunner().invoke(main, [*command.format(tmp_path).split(), "--cell", str(copy.folder)])
    assert (ran.exit_code, "is a trial copy" in ran.output) == (1, True), ran.output
    assert list(tmp_path.iterdir()) == [copy.folder]


@pytest.mark.parametrize("name", ["secrets.json", "offsite.json", "media/photo", "somebody's file"])
def test_a_trial_takes_only_an_empty_folder(tmp_path: Path, name: str) -> None:
    cell = Cell(tmp_path)
    trial.check_folder(cell, is_trial=True)
    (tmp_path / name).write_text("{}")
    with pytest.raises(OperatorError, match="not empty"):
        trial.check_folder(cell, is_trial=True)


def test_a_copy_in_the_default_folder_does_not_take_the_port_of_the_proxy(
    copy: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("ops.cell.DEFAULT_FOLDER", copy.folder)
    monkeypatch.setattr("ops.cell._is_available", lambda _port: True)
    assert copy.ports["gateway"] != PREFERRED_GATEWAY_PORT
