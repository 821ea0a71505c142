"""Finds the commit that a running cell was started from, and returns the checkout to it."""

import subprocess
from datetime import UTC, datetime

from ops.cell import REPOSITORY
from ops.errors import OperatorError


def find_commit(at_s: int) -> str | None:
    """Return the commit that was checked out at an epoch time, from git's reflog; None without git."""
    if not (REPOSITORY / ".git").exists():
        return None
    try:
        return _run("git", "rev-parse", f"HEAD@{{{datetime.fromtimestamp(at_s, UTC):%Y-%m-%d %H:%M:%S %z}}}")
    except OperatorError, OSError:
        return None


def return_to(commit: str) -> bool:
    """Check out a commit and install its libraries; return False if it is checked out already.

    No branch moves, and git refuses to overwrite local changes. Raises: OperatorError.
    """
    if _run("git", "rev-parse", "HEAD") == commit:
        return False
    _run("git", "checkout", "--quiet", "--detach", commit)
    # The launcher installs the commit's libraries before it runs any command.
    _run(str(REPOSITORY / "qiaotou"), "--help")
    return True


def _run(*command: str) -> str:
    done = subprocess.run(
        command, cwd=REPOSITORY, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    if done.returncode != 0:
        raise OperatorError(f"{' '.join(command)} failed: {done.stderr.strip()[-1000:]}")
    return done.stdout.strip()
