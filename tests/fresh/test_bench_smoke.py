"""`./qiaotou bench --smoke --json` closes every loop and says what each part cost."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PARTS = {"gateway", "intake", "dispatch", "governance", "notify", "registry", "relay", "rabbitmq", "postgres"}


@pytest.mark.extended
def test_the_smoke_bench_closes_every_loop_and_gives_its_figures() -> None:
    ran = subprocess.run(
        [sys.executable, "-W", "ignore", "-m", "tools.bench", "--smoke", "--json"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
        timeout=2400,
    )
    assert ran.returncode == 0, f"{ran.stdout}\n{ran.stderr}"
    figures = json.loads(ran.stdout.splitlines()[-1])
    sys.stdout.write(f"\n{ran.stdout.splitlines()[-1]}\n")
    assert (figures["loops"], figures["errors"]) == (600, 0)
    assert figures["cpu_ms_per_loop"].keys() >= PARTS
    assert figures["cpu_ms_per_loop"]["total"] > 0
    assert figures["loops_per_s"] > 0


@pytest.mark.extended
def test_the_history_bench_imports_every_case_and_changes_no_published_figure() -> None:
    command = [sys.executable, "-W", "ignore", "-m", "tools.bench", "--history", "--cases", "500", "--json"]
    ran = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=1200)
    assert ran.returncode == 0, f"{ran.stdout}\n{ran.stderr}"
    figures = json.loads(ran.stdout.splitlines()[-1])
    assert (figures["imported"], figures["figures_unchanged"]) == (500, True)


@pytest.mark.release
def test_the_bench_of_an_old_cell_runs_every_timer_erasure_and_screen_and_a_backup() -> None:
    """So few reports say nothing about their cost, so that goal alone may be missed. Erasures are timed."""
    sizes = ["--cases", "2000", "--young", "500", "--reports", "4"]
    command = [sys.executable, "-W", "ignore", "-m", "tools.bench.aged", *sizes]
    ran = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=2400)
    output = f"{ran.stdout}\n{ran.stderr}"
    assert "Seconds for the first backup" in output, output
    assert not re.search("Failed:|Too slow:|Traceback", output), output
    assert ran.returncode == 0 or "Too costly:" in output, output
    assert re.search(r"3 erasures.*\d\d timers.*\d{3} requests", output, re.DOTALL), output
