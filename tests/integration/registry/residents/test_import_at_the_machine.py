import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from chassis.data.engine import Database
from ops.admin import people
from ops.cell import Cell
from ops.cli import main
from services.registry.residents.imports.runner import IMPORTS
from services.registry.residents.people.settings import get_person_settings
from tests.integration.registry.residents.test_import_jobs import WRONG
from tests.integration.registry.residents.test_imports import COUPLE, PERSONS, a_csv, counts

Run = Callable[..., Result]


class _Databases:
    def __init__(self, database: Database) -> None:
        self._url = database.engine.url.render_as_string(hide_password=False)

    def url(self, _service: str) -> str:
        return self._url.replace("+psycopg", "")


@pytest.fixture
def run(estate: Database, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Run]:
    """Run the command on a cell whose registry works as soon as it is asked."""
    keys = {"QIAOTOU_SEALING_KEYS": f"1:{'1' * 64}", "QIAOTOU_INDEX_KEY": "a" * 64, "QIAOTOU_MODE": "test"}
    for name, value in keys.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setattr(people, "build_person_key_variables", lambda _: keys)
    monkeypatch.setattr(Cell, "mode", "test")
    (tmp_path / "run").mkdir()
    servers = type("Servers", (), {"databases": _Databases(estate)})
    monkeypatch.setattr(people, "Servers", lambda _: servers)
    monkeypatch.setattr(people.time, "sleep", lambda _: IMPORTS.run_queued(estate))

    def run(*arguments: str) -> Result:
        return CliRunner().invoke(main, ["people", "--cell", str(tmp_path), "import", *arguments])

    yield run
    get_person_settings.cache_clear()


def test_an_operator_imports_a_file_and_gets_the_rows_with_errors(
    run: Run, estate: Database, tmp_path: Path
) -> None:
    path, wrong = tmp_path / "residents.csv", tmp_path / "wrong.csv"
    path.write_bytes(a_csv(PERSONS, *COUPLE, WRONG))
    refused = run(str(path), "--community", "c02")
    assert refused.exit_code == 1
    assert "Row 4, identity number: needs 18 characters" in refused.output
    assert counts(estate)[0] == 0
    done = run(str(path), "--community", "c02", "--skip-faulty", "--result", str(wrong), "--json")
    assert (done.exit_code, json.loads(done.output.splitlines()[-1])["new"]) == (0, 2)
    assert "李小明" in wrong.read_text(encoding="utf-8-sig")
    assert counts(estate)[0] == 2


def test_a_community_that_does_not_exist_is_named(run: Run, tmp_path: Path) -> None:
    path = tmp_path / "residents.csv"
    path.write_bytes(a_csv(PERSONS, *COUPLE))
    assert "There is no community c99" in run(str(path), "--community", "c99").output


def test_only_corrections_need_a_community(run: Run, estate: Database, tmp_path: Path) -> None:
    path = tmp_path / "residents.csv"
    path.write_bytes(a_csv(PERSONS, *COUPLE))
    assert "add --community" in run(str(path), "--correct").output
    done = run(str(path))
    assert (done.exit_code, counts(estate)[0]) == (0, 2), done.output
