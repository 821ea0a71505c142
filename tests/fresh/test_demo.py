"""The whole demo, and one that somebody stops."""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from ops.program import find_processes
from ops.waiting import wait_until
from tests.support.servers import remove, temporary_cell

ROOT = Path(__file__).resolve().parents[2]
# Processes of the servers, and more.
STARTED = 8


@pytest.fixture
def folder() -> Iterator[Path]:
    parent, cell = temporary_cell("demo")
    yield cell.folder
    remove(parent)


@pytest.mark.extended
def test_ctrl_c_stops_the_cell_of_the_demo(folder: Path) -> None:
    process = subprocess.Popen(
        # Whoever starts the tests in the background has them, and us, ignore Ctrl-C.
        ["env", "--default-signal=INT", str(ROOT / "qiaotou"), "demo", "--cell", str(folder)],
        stdin=subprocess.DEVNULL,
        start_new_session=True,
    )
    assert wait_until(lambda: len(find_processes(folder)) > STARTED, seconds=300)
    for _ in range(2):  # the second by somebody impatient
        os.killpg(process.pid, signal.SIGINT)
        time.sleep(1)
    assert process.wait(120) != 0
    assert not find_processes(folder)


@pytest.mark.release
def test_the_half_year_gives_the_articles_figures_and_the_verifier_accepts_it(folder: Path) -> None:
    """Its 32 people keep both cores busy for eight minutes, and give up on a machine that is busier still."""
    command = [sys.executable, "-W", "ignore", "-m", "demo", "--json", "--cell", str(folder)]
    ran = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert ran.returncode == 0, f"{ran.stdout}\n{ran.stderr}"
    report = json.loads(ran.stdout.splitlines()[-1])
    assert (report["reported"], report["closed"], report["completion_percent"]) == (1151, 1116, 97)
    counts = report["procedures"]
    assert (counts["disputes"], counts["disputes_settled"], counts["agreements_kept"]) == (205, 203, 203)
    assert (counts["became_petitions"], counts["backlog_closed"], counts["backlog"]) == (0, 8, 9)
    assert (report["verified"]["holds"], report["verified"]["agrees_with_api"]) == (True, True)
