"""A restore makes a copy, unless it is told otherwise or a live cell replaces itself."""

import shutil
from datetime import UTC, datetime
from pathlib import Path
from unittest.mock import Mock

import pytest
from click.testing import CliRunner

from ops.cell import Cell
from ops.cli import main
from ops.commands import restore, up
from ops.recovery import keys, manifest, trial
from ops.recovery.manifest import FileDigest, Manifest

LIVE, COPY = "This is the live cell.", "This is a trial copy"
NOT_EMPTY, STAYS = "a copy must not replace anything", "is a trial copy, and stays one"


@pytest.fixture
def backup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The arguments that name a backup of the cell in `own`. No data is restored."""
    own, now = Cell(tmp_path / "own"), datetime.now(UTC)
    own.save_mode("production")
    keys.write(keys.collect_from_cell(own), tmp_path / "keys.json")
    made = Manifest(
        cell=own.name,
        mode=own.mode,
        began_at=now,
        ended_at=now,
        version="0.5.0",
        postgres=15,
        machine="",
        epoch=1,
        schema={},
        sealing_version=1,
        ports={},
        files=dict.fromkeys(manifest.NEEDED, FileDigest(0, "")),
    )
    (tmp_path / manifest.NAME).write_bytes(made.with_seal(own.secrets.ensure(keys.SEAL)).encode())
    monkeypatch.setattr(restore, "restore_data", Mock())
    return [str(tmp_path), "--keys", str(tmp_path / "keys.json")]


def run(folder: Path, *arguments: str, typed: str = "") -> str:
    return CliRunner().invoke(main, [*arguments, "--cell", str(folder)], input=typed).output


@pytest.mark.parametrize(
    ("folder", "without_answer", "live", "copy"),
    [
        ("empty", COPY, LIVE, COPY),
        ("own", LIVE, LIVE, NOT_EMPTY),
        ("another", NOT_EMPTY, LIVE, NOT_EMPTY),
        ("copy", COPY, STAYS, COPY),
    ],
)
@pytest.mark.parametrize("answer", ["--yes", "--live", "--trial"])
def test_the_answer_and_the_folder_decide(
    backup: list[str], tmp_path: Path, *, answer: str, folder: str, without_answer: str, live: str, copy: str
) -> None:
    another = Cell(tmp_path / "another")
    another.save_mode("production")
    another.secrets.ensure(keys.SEAL)
    trial.mark(Cell(shutil.copytree(tmp_path / "own", tmp_path / "copy")), live_command="./qiaotou restore")
    expected = {"--yes": without_answer, "--live": live, "--trial": copy}[answer]
    assert expected in " ".join(run(tmp_path / folder, "restore", *backup, "--replace", answer).split())
    assert Cell(tmp_path / folder).is_trial is (expected in (COPY, STAYS))


@pytest.mark.parametrize(("typed", "expected"), [("是\n", LIVE), ("\n", COPY)])
def test_somebody_at_a_terminal_is_asked(
    backup: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, typed: str, expected: str
) -> None:
    monkeypatch.setattr(restore, "sys", Mock(**{"stdin.isatty.return_value": True}))
    said = run(tmp_path / "new", "restore", *backup, typed=typed)
    assert ("今后以它为正式系统吗" in said, expected in said) == (True, True)


def test_a_mistyped_path_leaves_no_copy_behind(backup: list[str], tmp_path: Path) -> None:
    assert "is not a backup" in run(tmp_path / "new", "restore", str(tmp_path / "typo"), *backup[1:])
    assert LIVE in run(tmp_path / "new", "restore", *backup, "--live")


def test_the_last_lines_of_restore_and_up_have_the_command_for_a_disaster(
    backup: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(up, "Supervisor", Mock())
    for name in ("_join_running_cell", "_show_summary", "apply_prometheus_choice"):
        monkeypatch.setattr(up, name, Mock())
    monkeypatch.setattr(up, "install_optional_packages", lambda display: display.print("Installed."))
    folder = tmp_path / "new"
    for said in (run(folder, "restore", *backup), run(folder, "up", "--empty", "--detach")):
        *_, english, chinese, command = said.splitlines()
        assert (COPY in english, "演练副本" in chinese) == (True, True), said
        assert command.endswith(f"./qiaotou restore --live {' '.join(backup)} --cell {folder}")
