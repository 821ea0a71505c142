"""A restore that replaces data asks, and says what follows, in English and Chinese."""

from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

import pytest
from click.testing import CliRunner, Result

from ops.cli import main
from ops.commands import restore_data
from ops.errors import OperatorError


def restore(folder: Path, answer: str) -> Result:
    arguments = ["restore", str(folder / "out"), "--keys", str(folder / "keys"), "--replace", "--live"]
    return CliRunner().invoke(main, [*arguments, "--cell", str(folder / "cell")], input=answer)


@pytest.mark.parametrize(
    ("answer", "is_yes"),
    [("是\n", True), ("Y\n", True), ("吗\nyes\n", True), ("不是\n", False), ("\n", False), ("", False)],
)
def test_only_a_yes_deletes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, answer: str, *, is_yes: bool
) -> None:
    def delete(*_: object, **__: object) -> None:
        raise OperatorError("Deleting.")

    found = SimpleNamespace(began_at=datetime(2027, 3, 2, 6, 30, tzinfo=UTC))
    monkeypatch.setattr(restore_data.cell_restore, "check_backup", lambda *_: (found, None))
    monkeypatch.setattr(restore_data.nameless, "warn", lambda *_: None)
    monkeypatch.setattr(restore_data, "_warn_of_void_votes", lambda *_: None)
    monkeypatch.setattr(restore_data, "_is_own_backup", lambda *_: False)
    monkeypatch.setattr(restore_data, "delete_data", delete)
    said = restore(tmp_path, answer).output
    assert "2027-03-02 14:30（北京时间）" in said
    assert "will be lost. Continue? [y/N]: " in said
    assert ("Deleting." in said) is is_yes
