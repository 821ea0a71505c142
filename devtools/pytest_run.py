"""One run of pytest, which runs the tests that failed once more by themselves."""

import os
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from ops.cell import REPOSITORY

OPTIONS = ("-q", "--tb=native", "--durations=10")
RECORDER = "tests.support.failures"
RECORD = "QIAOTOU_FAILED_TESTS"
# Load breaks a few time limits. If more fail, the cause is in the code.
MOST_AGAIN = 8
_SOME_FAILED = 1


def run(chosen: Sequence[str], *, again: bool = False, **told: str) -> int:
    """Run tests with these additional variables and return pytest's exit code.

    Many tests have time limits, which a machine that does several things at once can break. With `again`,
    a few failed tests run a second time, one by one, and only their second result counts.
    """
    given = environment() | told
    with tempfile.TemporaryDirectory() as folder:
        record = Path(folder) / "failed"
        code = _pytest([*chosen, "-p", RECORDER], given | {RECORD: str(record)})
        failed = record.read_text("utf-8").splitlines() if record.exists() else []
    if not again or code != _SOME_FAILED or not 0 < len(failed) <= MOST_AGAIN:
        return code
    print("Once more, by themselves:", *failed, sep="\n  ", flush=True)
    return _pytest(failed, given)


def _pytest(arguments: Sequence[str], given: dict[str, str]) -> int:
    command = [sys.executable, "-m", "pytest", *OPTIONS, *arguments]
    return subprocess.run(
        command, check=False, cwd=REPOSITORY, env=given, stdin=subprocess.DEVNULL
    ).returncode


def environment() -> dict[str, str]:
    """Return the environment with compiled modules enabled: otherwise pytest rewrites every test module."""
    return {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
