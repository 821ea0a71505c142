"""Runs the client packages of released versions in separate processes."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from devtools.compatibility.baselines import Baseline, list_baselines

EVERY = pytest.mark.parametrize("released", list_baselines(), ids=lambda each: each.version)


def release(version: str) -> Baseline:
    return next(each for each in list_baselines() if each.version == version)


def run(wheel: Path, *arguments: object, **environment: str) -> None:
    """Run Python with a released package instead of today's."""
    told = os.environ | environment | {"PYTHONPATH": str(wheel)}
    subprocess.run([sys.executable, *map(str, arguments)], env=told, check=True, timeout=120)


def verify(released: Baseline, *arguments: object) -> None:
    """Run the verifier of a release; it must find no difference."""
    run(released.wheel("qiaotou_verifier"), "-m", "qiaotou_verifier", *arguments)
