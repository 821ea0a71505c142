"""`./qiaotou bench --smoke` closes every loop and says what each part cost."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PARTS = {"gateway", "intake", "dispatch", "governance", "notify", "registry", "relay", "rabbitmq", "postgres"}


@pytest.mark.extended
def test_the_smoke_bench_closes_every_loop_and_gives_its_figures() -> None:
    command = [sys.executable, "-W", "ignore", "-m", "tools.bench", "--smoke"]
    ran = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=2400)
    assert ran.returncode == 0, f"{ran.stdout}\n{ran.stderr}"
    assert set(re.findall(r"(\w+) +│ +\d", ran.stdout)) >= PARTS
    assert re.search(r"\| `loops` \|.*\| [1-9]\d* cases/s, [1-9][\d.]* ms CPU each \|", ran.stdout)
