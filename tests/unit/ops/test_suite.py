"""A whole run: every part runs once, and any failure makes it fail."""

import io
import re
import shutil

import pytest
from rich.console import Console

from devtools import checks, jobs, suite
from devtools.jobs import Job
from ops.runtime.display import Display

FAILS_ONCE = """
from pathlib import Path

def test_passes():
    pass

def test_fails_in_the_first_attempt_only():
    with Path("attempts").open("a") as attempts:
        assert attempts.write("x") < attempts.tell()
"""


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.setattr(jobs, "REPOSITORY", tmp_path)
    monkeypatch.setattr(suite, "_install_packages", lambda _display: None)
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv("PYTEST_PLUGINS", "pytest_timeout")

    def whole(*parts, static=(), timed=(), everything=True, extended=True):
        monkeypatch.setattr(checks, "STATIC", static)
        monkeypatch.setattr(suite, "ALL", (parts,))
        monkeypatch.setattr(suite, "EXTENDED", (timed,))
        display = Display()
        display.console = Console(file=io.StringIO(), width=100)
        code = suite.run(display, arguments=(), everything=everything, extended=extended)
        return code, display.console.file.getvalue()

    return whole


def test_a_test_that_would_pass_the_second_time_fails_the_run(run, tmp_path):
    (tmp_path / "test_some.py").write_text(FAILS_ONCE)
    code, shown = run(suite.part("some tests", "test_some.py", marks="", workers=1))
    assert (code, (tmp_path / "attempts").read_text()) == (1, "x")
    assert shown.splitlines()[-1].startswith("1 failed, 1 passed in ")


def test_a_failure_is_named_again_at_the_end(run, tmp_path):
    (tmp_path / "test_some.py").write_text("def test_it(): assert 1 + 1 == 3")
    _, shown = run(suite.part("some tests", "test_some.py", marks="", workers=1))
    end = shown.partition("All parts:")[2]
    assert "FAILED test_some.py::test_it" in end
    assert "E   assert (1 + 1) == 3" in end


def test_the_shares_of_a_part_run_every_test_once(run, tmp_path):
    shutil.copy(suite.REPOSITORY / "tests/support/shares.py", tmp_path / "conftest.py")
    for name in "abcde":
        (tmp_path / f"test_{name}.py").write_text(f"def test_it(): open('ran', 'a').write('{name}')")
    code, _ = run(*suite.shares("some tests", ".", number=2))
    assert (code, sorted((tmp_path / "ran").read_text())) == (0, list("abcde"))


def test_a_failed_part_stops_no_other_and_each_time_is_printed(run):
    code, shown = run(Job("first", ["false"]), Job("second", ["true"]), timed=[Job("third", ["false"])])
    assert code == 2
    assert "Failed: first, third" in shown
    summary = shown.partition("All parts:")[2].splitlines()
    assert sorted(line.split()[1] for line in summary if line.endswith(" s")) == ["first", "second", "third"]


def test_timed_tests_start_when_all_others_have_ended(run):
    slow = Job("slow", ["sh", "-c", "sleep 0.3; touch ended"])
    assert run(slow, timed=[Job("timed", ["test", "-e", "ended"])])[0] == 0


def test_no_test_runs_after_a_failed_check(run, tmp_path):
    assert run(Job("tests", ["touch", "ran"]), static=[Job("lint", ["false"])])[0] == 1
    assert not (tmp_path / "ran").exists()


def test_every_test_file_belongs_to_a_part_of_the_whole_run_or_is_run_by_hand():
    # CONTRIBUTING.md names them, with the reason for each.
    by_hand = {"tests/containers", "tests/drills", "tests/installation"}
    folders = {
        word for stage in suite.ALL for part in stage for word in part.command if word.startswith("tests/")
    }
    files = (path.relative_to(suite.REPOSITORY) for path in suite.REPOSITORY.glob("tests/**/test_*.py"))
    assert {"/".join(path.parts[:2]) for path in files} == folders | by_hand


@pytest.mark.parametrize(("mark", "stage"), [("extended", 0), ("timed", 1)])
def test_every_marked_test_is_in_a_folder_of_its_stage(mark, stage):
    marked = (
        path for path in suite.REPOSITORY.glob("tests/*/**/*.py") if f"mark.{mark}" in path.read_text("utf-8")
    )
    folders = {"/".join(path.relative_to(suite.REPOSITORY).parts[:2]) for path in marked}
    assert folders <= {word for part in suite.EXTENDED[stage] for word in part.command}


@pytest.mark.parametrize(
    ("everything", "extended", "expected"), [(True, False, "a"), (False, True, "e"), (True, True, "ae")]
)
def test_each_flag_adds_its_own_parts(run, tmp_path, everything, extended, expected):
    regular, longest = (Job(name, ["sh", "-c", f"printf {name} >>ran"]) for name in "ae")
    run(regular, timed=[longest], everything=everything, extended=extended)
    assert (tmp_path / "ran").read_text() == expected


def test_every_share_runs_once() -> None:
    names = [part.name for stage in (*suite.ALL, *suite.EXTENDED) for part in stage]
    shared = {found.groups() for name in names if (found := re.fullmatch(r"(.*) \d+/(\d+)", name))}
    wanted = [f"{name} {each}/{number}" for name, number in shared for each in range(1, int(number) + 1)]
    assert sorted(name for name in names if "/" in name) == sorted(wanted)
