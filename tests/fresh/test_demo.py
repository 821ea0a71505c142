"""A demo that somebody stops."""

import os
import signal
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from ops.program import processes_of
from ops.waiting import wait_until
from tests.support.servers import remove, temporary_cell

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
# Processes of the servers, and more.
STARTED = 8


@pytest.fixture
def folder() -> Iterator[Path]:
    parent, cell = temporary_cell("demo")
    yield cell.folder
    remove(parent)


def test_ctrl_c_stops_the_cell_of_the_demo(folder: Path) -> None:
    process = subprocess.Popen(
        # Whoever starts the tests in the background has them, and us, ignore Ctrl-C.
        ["env", "--default-signal=INT", str(ROOT / "qiaotou"), "demo", "--cell", str(folder)],
        stdin=subprocess.DEVNULL,
        start_new_session=True,
    )
    assert wait_until(lambda: len(processes_of(folder)) > STARTED, seconds=300)
    for _ in range(2):  # the second by somebody impatient
        os.killpg(process.pid, signal.SIGINT)
        time.sleep(1)
    assert process.wait(120) != 0
    assert not processes_of(folder)
