"""An installation outside the checkout, used by somebody with a home folder of their own."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.servers import remove


def output_of(*command: str | Path, expect: int = 0, **options) -> str:
    done = subprocess.run(
        command,
        capture_output=True,
        text=True,
        check=False,
        timeout=1800,
        stdin=subprocess.DEVNULL,
        **options,
    )
    assert done.returncode == expect, done.stdout + done.stderr
    return done.stdout


class Installation:
    """An empty virtual environment, and a working folder that is neither it nor the home."""

    def __init__(self, folder: Path) -> None:
        self.venv, self.home, self.work = folder / "桥头 venv", folder / "home", folder / "work"
        self.cells = self.home / ".local" / "share" / "qiaotou"
        self.home.mkdir()
        self.work.mkdir()
        output_of(sys.executable, "-m", "venv", "--without-pip", self.venv)

    def install(self, what: str | Path) -> None:
        python = self.venv / "bin" / "python"
        output_of(sys.executable, "-m", "pip", "--python", python, "install", "--no-compile", what)

    def run(self, command: str, *arguments: str, expect: int = 0) -> str:
        kept = {name: os.environ[name] for name in ("PATH", "LANG", "TMPDIR") if name in os.environ}
        environment = kept | {"HOME": str(self.home)}
        return output_of(
            self.venv / "bin" / command, *arguments, expect=expect, cwd=self.work, env=environment
        )

    def address(self, *arguments: str) -> str:
        return json.loads(self.run("qiaotou", "status", "--json", *arguments))["api"]


@contextmanager
def empty_installation(folder: Path) -> Iterator[Installation]:
    """Give an installation whose cells are killed and deleted afterwards."""
    installation = Installation(folder)
    try:
        yield installation
    finally:
        for each in (installation.cells, installation.work, installation.venv):
            remove(each)
