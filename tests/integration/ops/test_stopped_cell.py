"""Commands that need a running cell say that it is stopped."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from ops.cell import Cell
from ops.cli import main


@pytest.mark.parametrize(
    "command",
    [
        ["publish", "--from", "2026-12-01", "--to", "2026-12-02", "--out", "published"],
        ["parked", "list"],
        ["parked", "history"],
        ["account", "list"],
        ["department", "list"],
        ["reference", "changes"],
        ["calendar", "show", "2026"],
    ],
    ids=lambda command: "-".join(command[:2]),
)
def test_a_command_says_that_the_cell_is_not_running(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: list[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    folder = tmp_path / "cell"
    Cell(folder).secrets.ensure("postgres")
    name, *arguments = command
    ran = CliRunner().invoke(main, [name, "--cell", str(folder), *arguments])
    assert isinstance(ran.exception, SystemExit), ran.exception
    assert ran.exit_code == 1
    assert "./qiaotou up starts" in " ".join(ran.output.split())
