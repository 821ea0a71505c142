"""`pip install git+URL`, and the operator's commands from a folder that has nothing of the project."""

import json
from collections.abc import Iterator

import pytest

from ops.cell import REPOSITORY
from tests.support.installed import Installation, empty_installation
from tests.support.one_case import take_to_the_archive


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Installation]:
    with empty_installation(tmp_path_factory.mktemp("installed")) as installation:
        installation.install(f"git+{REPOSITORY.as_uri()}")
        yield installation


def test_a_case_is_archived_and_the_cell_upgraded_and_backed_up(installed: Installation) -> None:
    assert "That failed" not in installed.run("qiaotou", "up", "--detach")
    assert take_to_the_archive(installed.address())["state"] == "archived"
    installed.run("qiaotou", "upgrade")
    installed.run("qiaotou", "backup", "setup", "backups", "--keys", "keys")
    installed.run("qiaotou", "down")
    assert list((installed.work / "backups").glob("snapshots/*"))
    assert (installed.work / "keys" / "keys.json").is_file()


def test_a_production_cell_is_prepared_in_a_relative_folder(installed: Installation) -> None:
    (installed.work / "password").write_text("a sentence for the first day")
    installed.run("qiaotou", "init", "--cell", "real", "--keys", "real.keys", "--password-file", "password")
    assert (installed.work / "real" / "secrets.json").is_file()
    assert (installed.work / "real.keys").is_file()


def test_the_demo_runs(installed: Installation) -> None:
    printed = installed.run("qiaotou", "demo", "--scale", "0.01", "--json")
    assert json.loads(printed.splitlines()[-1])
    assert (installed.cells / "demo" / "secrets.json").is_file()


def test_a_developers_command_says_that_it_needs_a_checkout(installed: Installation) -> None:
    assert "checkout" in installed.run("qiaotou", "test", expect=1)
