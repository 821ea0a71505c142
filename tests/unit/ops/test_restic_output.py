"""A path that restic has skipped fails the backup, unless the cell has erased it meanwhile."""

from datetime import UTC, datetime
from pathlib import Path
from subprocess import CompletedProcess

import pytest

from ops.backup.places import Folder
from ops.backup.restic import Repository
from ops.errors import OperatorError

WARNING = "Warning: at least one source file could not be read"


def add(monkeypatch: pytest.MonkeyPatch, code: int, said: str) -> list[str]:
    def call(_: Repository, command: str, *__: str, **___: object) -> CompletedProcess[str]:
        return CompletedProcess([], code, "", said) if command == "backup" else CompletedProcess([], 0, "[]")

    monkeypatch.setattr(Repository, "_call", call)
    return Repository(Folder(Path()), "", None, cache=Path()).add(Path(), [], at=datetime.now(UTC))


@pytest.mark.parametrize(
    ("code", "line"),
    [
        # As restic 0.14.0 and 0.18.1 write them.
        (0, "media/originals does not exist, skipping"),
        (3, "error: open media/originals/a/f: permission denied"),
        (3, "error: Open: open media/originals/a: permission denied"),
        (3, "error: openfile for readdirnames failed: open media/originals/a: permission denied"),
        (3, "error: /cell/snapshot/media/originals: lstat media/originals: permission denied"),
        # Later releases.
        (3, "media/originals cannot be accessed, skipping"),
        # Only media are erased, also where the cell's disk is mounted below /media.
        (3, "error: /media/disk/snapshot/postgres/1: open postgres/1: no such file or directory"),
    ],
)
def test_a_skipped_path_is_reported(monkeypatch: pytest.MonkeyPatch, code: int, line: str) -> None:
    assert add(monkeypatch, code, f"{line}\n{WARNING}\n") == [line]


def test_a_photo_that_was_erased_meanwhile_is_not_missed(monkeypatch: pytest.MonkeyPatch) -> None:
    assert add(monkeypatch, 3, f"error: lstat media/originals/z: no such file or directory\n{WARNING}") == []


def test_an_incomplete_backup_fails_also_in_unknown_words(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(OperatorError, match="could not be read"):
        add(monkeypatch, 3, WARNING)
