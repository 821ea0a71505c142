"""What `./qiaotou doctor` says of the disk, and that it has the alerts of the operations page."""

import shutil
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from click.testing import CliRunner

from gateway.operations.words import ALERTS
from ops import cli
from ops.admin import doctor
from ops.backup import target
from ops.backup.target import Target
from ops.cell import Cell

GIB = 2**30


class Usage(NamedTuple):
    """What the disk of a folder has, in bytes."""

    free: int


def test_the_disk_is_that_of_the_cell_and_of_its_servers_data(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Seen failing: with the disk of the folder that the command was given in."""
    cell, behind = Cell(tmp_path / "cell"), tmp_path / "behind"
    behind.mkdir()
    free = {cell.folder: 3 * GIB, behind: GIB}

    def usage(path: Any) -> Usage:
        return Usage(free.get(Path(path), 100 * GIB))

    monkeypatch.setattr(shutil, "disk_usage", usage)
    assert doctor.check_disk(cell) == doctor.Finding(doctor.GOOD, "disk", f"3.0 GiB free at {cell.folder}")
    (cell.folder / "elsewhere").symlink_to(behind)
    found = doctor.check_disk(cell)
    assert found.verdict == doctor.BAD
    assert f"1.0 GiB free at {behind}" in found.text


@pytest.mark.parametrize("command", ["doctor", "status"])
def test_a_missing_backup_is_named_in_the_words_of_the_page_in_both_languages(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    """Also on a machine without RabbitMQ."""
    monkeypatch.setattr("ops.servers.rabbitmq.find_server_script", lambda: None)
    cell = Cell(tmp_path / "cell")
    cell.save_mode("production")
    said = CliRunner().invoke(cli.main, [command, "--cell", str(cell.folder)]).output
    words = ALERTS["NoOffsiteBackup"]
    for text in (words.title.zh, words.title.en, words.advice.zh, words.advice.en):
        assert text in said
    assert "docs/runbook/backup-old.zh-CN.md" in said


def test_one_failed_backup_is_shown_at_once_with_its_reason(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "cell")

    def list_failures() -> list[str]:
        found = doctor.examine(cell).findings
        return [each.text for each in found if each.verdict == doctor.BAD and "has failed" in each.text]

    target.save(cell, Target(keys=str(tmp_path / "not mounted")))
    assert list_failures() == []
    assert CliRunner().invoke(cli.main, ["backup", "--cell", str(cell.folder)]).exit_code == 1
    [failure] = list_failures()
    assert "not mounted cannot be used" in failure
