"""A whole run: every part runs once, and any failure makes it fail."""

import io
import shutil
from pathlib import Path

import pytest
from rich.console import Console

from ops.cell import REPOSITORY
from ops.errors import OperatorError
from ops.runtime.display import Display
from tools.testing import checks, jobs, parts, suite
from tools.testing.__main__ import Options
from tools.testing.jobs import Job
from tools.testing.parts import Part, Requirement, Size

FAILS_ONCE = """
from pathlib import Path

def test_passes():
    pass

def test_fails_in_the_first_attempt_only():
    with Path("attempts").open("a") as attempts:
        assert attempts.write("x") < attempts.tell()
"""


def noting(letter, mark="whole"):
    return f"import pytest\n@pytest.mark.{mark}\ndef test_{letter}(): open('ran', 'a').write('{letter}')\n"


@pytest.fixture
def run(tmp_path, monkeypatch):
    """Run parts in a repository whose only test file has the given source."""
    for module in (jobs, suite):
        monkeypatch.setattr(module, "REPOSITORY", tmp_path)
    monkeypatch.setattr(suite, "_install_packages", lambda _display: None)
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv("PYTEST_PLUGINS", "pytest_timeout")
    monkeypatch.setenv("PYTHONPATH", str(REPOSITORY))
    shutil.copy(REPOSITORY / "tests/support/parts.py", tmp_path / "conftest.py")
    for folder in ("tests/unit", "tests/fault"):
        (tmp_path / folder).mkdir(parents=True)

    def whole(*names, source="", static=()):
        (tmp_path / "tests/unit/test_some.py").write_text(source)
        monkeypatch.setattr(checks, "STATIC", static)
        display = Display()
        display.console = Console(file=io.StringIO(), width=100)
        code = suite.run(display, [*names, *(each.name for each in static)])
        return code, display.console.file.getvalue()

    return whole


def test_a_test_that_would_pass_the_second_time_fails_the_run_and_is_named_at_the_end(run, tmp_path):
    code, shown = run("unit", source=FAILS_ONCE)
    assert (code, (tmp_path / "attempts").read_text()) == (1, "x")
    assert shown.splitlines()[-1].startswith("1 failed, 1 passed in ")
    assert "FAILED tests/unit/test_some.py::test_fails" in shown.partition("All parts:")[2]


def test_every_test_of_a_file_runs_once_and_a_release_check_last(run, tmp_path):
    (tmp_path / "tests/fault/test_times.py").write_text(noting("t", "release"))
    source = noting("a") + noting("b", "slow") + noting("c", "extended")
    code, _ = run("drills", "unit", "integration", "long-integration", source=source)
    *others, last = (tmp_path / "ran").read_text()
    assert (code, sorted(others), last) == (0, list("abc"), "t")


def test_a_mark_that_would_hide_a_test_from_every_part_fails_the_run(run):
    source = noting("a") + "@getattr(pytest.mark, 'slow')\ndef test_hidden(): pass"
    code, shown = run("unit", source=source)
    assert (code, "No part would run" in shown) == (1, True)


def test_a_failed_part_stops_no_other_and_each_time_is_printed(run):
    code, shown = run(static=[Job("first", ["false"]), Job("second", ["true"]), Job("third", ["false"])])
    assert code == 2
    assert "Failed: first, third" in shown
    summary = shown.partition("All parts:")[2].splitlines()
    assert sorted(line.split()[1] for line in summary if line.endswith(" s")) == ["first", "second", "third"]


def test_a_part_that_the_machine_cannot_run_is_named_and_alone_is_no_success(run, monkeypatch):
    monkeypatch.setattr(parts, "PARTS", [Part("rare", Size.ALL, ("*",), needs=Requirement("luck", "false"))])
    code, shown = run("rare", static=[Job("lint", ["true"])])
    assert (code, "not run: needs luck" in shown) == (0, True)
    assert run("rare")[0] == 1


def test_every_file_has_a_part_and_every_part_a_file():
    assert [part.name for part, files in parts.group_files_by_part(REPOSITORY).items() if not files] == []
    with pytest.raises(LookupError):
        parts.find_part(Path("tests/new/test_it.py"), [])


def test_each_size_includes_the_smaller_and_the_release_checks_are_the_rest():
    quick, ci, everything, release = (
        set(each.names())
        for each in (Options(), Options(ci=True), Options(everything=True), Options(release=True))
    )
    assert {"lint", "types", "loop"} < quick < ci < everything
    assert release == set(suite.list_names(set(Size))) - everything


def test_a_part_runs_singly_and_a_misspelt_one_is_refused():
    assert Options(parts=("drills",)).names() == ["drills"]
    with pytest.raises(OperatorError, match="drills"):
        Options(parts=("dril",)).names()
