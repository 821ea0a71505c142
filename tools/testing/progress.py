"""Remembers which parts have passed, so that a long test run can be resumed."""

import json
from datetime import datetime
from pathlib import Path

from ops.files import replace_private
from tools.testing.jobs import Result


class Progress:
    """The time at which each part passed, kept in a file."""

    def __init__(self, path: Path) -> None:
        self._path = path

    def read_passed(self) -> dict[str, str]:
        """Return the time at which each part passed, by its name."""
        return dict(json.loads(self._path.read_text())) if self._path.exists() else {}

    def clear(self, names: set[str]) -> None:
        """Delete the records of the parts that are about to run."""
        self._save({name: at for name, at in self.read_passed().items() if name not in names})

    def record(self, result: Result) -> None:
        """Remember a part if it has passed."""
        if result.passed:
            self._save(self.read_passed() | {result.name: f"{datetime.now().astimezone():%Y-%m-%d %H:%M}"})

    def _save(self, passed: dict[str, str]) -> None:
        replace_private(self._path, json.dumps(passed))
