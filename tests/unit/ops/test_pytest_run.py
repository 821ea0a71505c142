from pathlib import Path

import pytest

from devtools import pytest_run
from ops.cell import REPOSITORY

FAILS_ONCE = """
from pathlib import Path

def test_passes():
    Path("passed").open("a").write("x")

def test_fails_once():
    before = Path("before")
    assert before.exists() or before.touch()
"""
FAILS_ALWAYS = """
import pytest

@pytest.mark.parametrize("number", range({}))
def test_fails(number):
    with open("tries", "a") as tries:
        tries.write("x")
    assert False
"""

# Each starts pytest once or twice.
pytestmark = pytest.mark.slow


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(pytest_run, "REPOSITORY", tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(REPOSITORY))
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    return tmp_path


def run(folder: Path, text: str, *, again: bool = True) -> int:
    (folder / "test_some.py").write_text(text)
    return pytest_run.run(["test_some.py"], again=again)


def test_only_what_failed_runs_a_second_time(folder: Path) -> None:
    assert run(folder, FAILS_ONCE) == 0
    assert (folder / "passed").read_text() == "x"


def test_a_developer_hears_of_the_first_failure(folder: Path) -> None:
    assert run(folder, FAILS_ONCE, again=False) == 1


@pytest.mark.parametrize(
    ("number", "tries"), [(1, 2), (pytest_run.MOST_AGAIN + 1, pytest_run.MOST_AGAIN + 1)]
)
def test_what_fails_always_fails_and_many_failures_are_not_tried_again(
    folder: Path, number: int, tries: int
) -> None:
    assert run(folder, FAILS_ALWAYS.format(number)) == 1
    assert len((folder / "tries").read_text()) == tries
