"""Runs the programs that download."""

import subprocess
from pathlib import Path

from ops.errors import OperatorError


def run_for_output(*command: str | Path) -> str:
    """Run a program and return what it printed. Raises: OperatorError with the end of its message."""
    try:
        done = subprocess.run(command, capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
    except OSError as error:
        raise OperatorError(f"{command[0]} cannot be run: {error.strerror}.") from error
    if done.returncode != 0:
        raise OperatorError(f"{command[0]} failed:\n{(done.stderr or done.stdout).strip()[-1500:]}")
    return done.stdout
