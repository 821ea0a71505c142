"""Tests copy their cells from a template: it is never stale, and a second attempt to start is printed."""

from pathlib import Path

import pytest

from ops.errors import OperatorError
from tests.support import cells
from tests.support.templates import hash_of


def test_a_changed_renamed_or_new_source_file_leads_to_another_template(tmp_path: Path) -> None:
    migration = tmp_path / "0001.py"
    migration.write_text("first")
    hashes = [hash_of([tmp_path])]
    for change in (
        lambda: migration.write_text("other"),
        lambda: migration.rename(tmp_path / "0002.py"),
        (tmp_path / "places.csv").touch,
    ):
        change()
        hashes.append(hash_of([tmp_path]))
    assert len(set(hashes)) == 4


def test_a_start_is_tried_twice_at_most_and_pytest_is_told(monkeypatch: pytest.MonkeyPatch) -> None:
    attempts = []

    class FailingStartup:
        def __init__(self, *_: object, **__: object) -> None:
            pass

        def run(self) -> None:
            attempts.append(self)
            raise OperatorError("a port is taken")

    monkeypatch.setattr(cells, "TemplateStartup", FailingStartup)
    with (
        cells.own_cell("unlucky") as cell,
        pytest.warns(UserWarning, match="^RETRY of the start of cell unlucky: a port is taken"),
        pytest.raises(OperatorError),
    ):
        cells.start(cell)
    assert len(attempts) == 2
