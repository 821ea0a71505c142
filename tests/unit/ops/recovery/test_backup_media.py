"""Which files of the media folder a backup holds, and what a restore does with those that it lacks."""

from pathlib import Path

from gateway.media.storage import list_files_below
from ops.backup import upload
from ops.cell import Cell
from ops.recovery import media


def fill(folder: Path, *names: str) -> None:
    for name in names:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(name)


def list_names(folder: Path) -> set[str]:
    return {str(each.relative_to(folder)) for each in list_files_below(folder)}


def test_a_backup_leaves_out_metrics_unfinished_uploads_and_what_is_set_aside(tmp_path: Path) -> None:
    cell = Cell(tmp_path / "cell")
    fill(cell.media, "originals/a", "incoming/b", ".metrics-8480/c", ".metrics-8480-2/d", "set-aside/e")
    assert upload._add_media(cell, tmp_path) == ["media/originals"]


def test_later_uploads_are_set_aside_and_come_back_with_a_later_backup(tmp_path: Path) -> None:
    early, late = {"originals/ab/old", "originals/ab/erased"}, {"originals/ab/old", "originals/cd/new"}
    fill(tmp_path, *late, "incoming/half")
    for _ in range(2):
        media.match(tmp_path, early, source=tmp_path)
        assert list_names(tmp_path) == {"originals/ab/old", "set-aside/originals/cd/new", "incoming/half"}
        media.match(tmp_path, late, source=tmp_path)
        # No second name is left, which would outlast an erasure.
        assert list_names(tmp_path) == {*late, "incoming/half"}
    assert (tmp_path / "originals/cd/new").read_text() == "originals/cd/new"


def test_a_copy_takes_the_files_of_its_backup_and_leaves_the_originals_alone(tmp_path: Path) -> None:
    live, copy = tmp_path / "live", tmp_path / "copy"
    fill(live, "originals/a", "originals/later", "set-aside/originals/b")
    before = list_names(live)
    media.match(copy, {"originals/a", "originals/b"}, source=live)
    assert (list_names(copy), list_names(live)) == ({"originals/a", "originals/b"}, before)
