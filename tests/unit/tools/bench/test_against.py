"""`./qiaotou bench --against` takes turns fairly, with the revision that was meant, in new cells."""

import subprocess
from pathlib import Path

import pytest

from tools.bench import against
from tools.bench.measure import Figures


def figures(cpu_ms: float, loops_per_s: float) -> Figures:
    return Figures(
        loops=10,
        in_flight=4,
        seconds=1.0,
        loops_per_s=loops_per_s,
        cpu_ms_per_loop={"total": cpu_ms},
        errors=0,
    )


class Runner:
    def __init__(self, name: str, turns: list[str], found: list[Figures]) -> None:
        self.name, self.turns, self.found = name, turns, iter(found)

    def run(self, loops: int, _in_flight: int) -> Figures | None:
        if loops != 10:
            return None
        self.turns.append(self.name)
        return next(self.found)


def test_turns_alternate_and_each_is_compared_with_the_one_beside_it() -> None:
    turns: list[str] = []
    runners = {
        "this": Runner("this", turns, [figures(20, 60), figures(40, 30), figures(30, 40)]),
        "other": Runner("other", turns, [figures(40, 30), figures(100, 10), figures(30, 40)]),
    }
    found = against._compare_at_concurrency(runners, 4, against.Plan(in_flight=(4,), pairs=3, loops=10))
    assert turns == ["this", "other", "other", "this", "this", "other"]
    assert (found.cpu_ratio, found.speed_ratio) == (0.5, 2.0)


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    here = tmp_path / "repository"
    here.mkdir()
    monkeypatch.setattr(against, "REPOSITORY", here)
    monkeypatch.setattr(against, "FOLDER", tmp_path / "bench")
    git(here, "init", "-q")
    for number in range(3):
        git(here, "commit", "-q", "--allow-empty", "-m", f"commit {number}")


def git(at: Path, *arguments: str) -> str:
    who = ("-c", "user.name=tests", "-c", "user.email=tests@localhost")
    return subprocess.run(
        ["git", "-C", str(at), *who, *arguments], check=True, capture_output=True, text=True
    ).stdout


@pytest.mark.usefixtures("repository")
def test_a_relative_revision_means_the_same_commit_each_time() -> None:
    for _ in range(2):
        assert git(against._ensure_checkout("HEAD~1"), "log", "-1", "--format=%s").strip() == "commit 1"


def test_a_cell_that_a_killed_run_left_behind_is_stopped_and_replaced(tmp_path: Path) -> None:
    program = tmp_path / "qiaotou"
    program.write_text(f'#!/bin/sh\necho "$1" >>{tmp_path}/calls\n')
    program.chmod(0o755)
    side = against.Side(tmp_path, tmp_path / "cell")
    (side.folder / "postgres").mkdir(parents=True)
    with against.run_side(side):
        assert not (side.folder / "postgres").exists()
    assert (tmp_path / "calls").read_text().split() == ["down", "up", "down"]
    assert not side.folder.exists()


def test_who_waits_alone_is_compared_by_the_median_and_by_the_slowest() -> None:
    waits = against._summarise_waits({"this": [float(ms) for ms in range(100, 0, -1)], "other": [7.0]})
    assert (waits.this, waits.other) == ((51.0, 96.0), (7.0, 7.0))
