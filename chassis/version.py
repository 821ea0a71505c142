"""The version of this software."""

import tomllib
from pathlib import Path

_PROJECT = Path(__file__).parents[1] / "pyproject.toml"


def read_version() -> str:
    """Return the version in `pyproject.toml`. A process reads it once, at startup."""
    return str(tomllib.loads(_PROJECT.read_text(encoding="utf-8"))["project"]["version"])
