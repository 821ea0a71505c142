"""A cell that has lost its secrets says so, and gets them back from their copy."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from ops.cell import Cell
from ops.cli import main
from ops.recovery import keys

OFFICE = "broker:department.CGJ"


@pytest.fixture
def cell(tmp_path: Path) -> Cell:
    """A cell that has been started, with a department's settings."""
    made = Cell(tmp_path / "cell")
    made.secrets.ensure("postgres")
    _employ(made)
    return made


@pytest.fixture
def copy(cell: Cell) -> Path:
    path = cell.folder.parent / "keys.json"
    keys.write(keys.collect_from_cell(cell), path)
    return path


def _employ(cell: Cell) -> None:
    uri = f"amqp://department.CGJ:{cell.secrets.ensure(OFFICE)}@127.0.0.1:5672/qiaotou"
    (cell.departments / "CGJ.env").write_text(f"export QIAOTOU_AMQP_URI={uri}\n")


def run(cell: Cell, *arguments: str, expect: int = 0) -> str:
    ran = CliRunner().invoke(main, [*arguments, "--cell", str(cell.folder)])
    assert ran.exit_code == expect, ran.output
    return " ".join(ran.output.split())


@pytest.mark.parametrize("command", ["up", "status", "doctor"])
@pytest.mark.parametrize("left", [None, "{", "[]"])
def test_the_cause_is_named_with_the_next_step(cell: Cell, command: str, left: str | None) -> None:
    path = cell.folder / "secrets.json"
    path.unlink()
    if left is not None:
        path.write_text(left)
    printed = run(cell, command, expect=1)
    assert f"secrets.json is {'damaged' if left else 'missing'}" in printed.replace("/ ", "/")
    assert "./qiaotou restore --keys FILE" in printed
    assert (path.read_text() if path.exists() else None) == left


def test_secrets_alone_come_back_from_their_copy(cell: Cell, copy: Path) -> None:
    before = cell.secrets.read_all()
    (cell.folder / "secrets.json").unlink()
    assert "has its secrets again" in run(cell, "restore", "--keys", str(copy))
    assert Cell(cell.folder).secrets.read_all() == before


def test_secrets_that_are_there_are_never_replaced(cell: Cell, copy: Path) -> None:
    new = cell.secrets.ensure("newer than the copy")
    assert "has its secrets" in run(cell, "restore", "--keys", str(copy), expect=1)
    assert cell.secrets.ensure("newer than the copy") == new


def test_the_secrets_of_another_cell_are_refused(cell: Cell, copy: Path, tmp_path: Path) -> None:
    other = Cell(tmp_path / "other" / "cell")
    _employ(other)
    (other.folder / "secrets.json").unlink()
    assert "belong to another cell" in run(other, "restore", "--keys", str(copy), expect=1)
    assert not (other.folder / "secrets.json").exists()


def test_a_copy_from_before_a_new_key_is_refused(cell: Cell, copy: Path) -> None:
    cell.secrets.rotate_sealing_key()
    later = copy.with_name("later.json")
    run(cell, "backup", "--keys", str(later))
    (cell.folder / "secrets.json").unlink()
    assert "Use a later one" in run(cell, "restore", "--keys", str(copy), expect=1)
    run(cell, "restore", "--keys", str(later))
    assert "sealing key 2" in cell.secrets.read_all()


def test_an_empty_cell_has_no_secrets_to_copy_or_to_put_back(tmp_path: Path, copy: Path) -> None:
    empty = Cell(tmp_path / "empty")
    assert "is empty. To restore a backup" in run(empty, "restore", "--keys", str(copy), expect=1)
    assert "has no secrets yet" in run(empty, "backup", "--keys", str(tmp_path / "none"), expect=1)
    assert not (tmp_path / "none").exists()
