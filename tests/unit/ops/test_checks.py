import io

import pytest
from rich.console import Console

from ops.runtime.display import Display
from tools.testing import checks
from tools.testing.jobs import Job


@pytest.fixture
def display() -> Display:
    made = Display()
    made.console = Console(file=io.StringIO(), width=100)
    return made


def test_every_check_runs_also_after_one_has_failed(
    monkeypatch: pytest.MonkeyPatch, display: Display
) -> None:
    failing = Job("failing", ("sh", "-c", "echo what is wrong >&2; exit 1"))
    every = [failing, Job("passing", ("true",)), Job("failing too", ("false",))]
    monkeypatch.setattr(checks, "list_checks", lambda: every)
    assert checks.check(display) == 2
    shown = display.console.file.getvalue()  # type: ignore[attr-defined]
    assert "✓ passing" in shown
    assert "what is wrong" in shown
    assert "Failed: failing, failing too" in " ".join(shown.split())


def test_two_checks_run_at_a_time(
    monkeypatch: pytest.MonkeyPatch, display: Display, tmp_path_factory: pytest.TempPathFactory
) -> None:
    pipe = tmp_path_factory.mktemp("pipe") / "pipe"
    one_waits_for_the_other = (
        Job(
            "reads", ("timeout", "60", "sh", "-c", f"mkfifo {pipe}.made && mv {pipe}.made {pipe}; cat {pipe}")
        ),
        Job(
            "writes",
            ("timeout", "60", "sh", "-c", f"until [ -p {pipe} ]; do sleep 0.01; done; echo > {pipe}"),
        ),
    )
    monkeypatch.setattr(checks, "list_checks", lambda: one_waits_for_the_other)
    assert checks.check(display) == 0


def test_every_unit_test_is_in_one_of_two_halves_that_take_about_as_long() -> None:
    unit = checks.REPOSITORY / checks.UNIT
    halves = [[checks.REPOSITORY / part for part in half] for half in checks._split_in_two(unit)]
    found = [path for half in halves for part in half for path in part.rglob("test_*.py")]
    assert sorted(found) == sorted(unit.rglob("test_*.py"))
    times = [sum(map(checks.estimate_duration, half)) for half in halves]
    assert min(times) > 0.9 * max(times)
