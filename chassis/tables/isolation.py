"""Runs the parser of a file in a short-lived process, while other requests of the service go on."""

import os
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

_LOOK_S = 0.01
_PACKAGES = Path(__file__).parents[2]
# Each thread of numpy's linear algebra would reserve memory, which parsers have little of.
_ENVIRONMENT = {"LC_ALL": "C.UTF-8", "OPENBLAS_NUM_THREADS": "1"}


def run_isolated(program: Sequence[str], content: bytes, *arguments: str, within_s: float) -> bytes:
    """Run `python PROGRAM INPUT OUTPUT ARGUMENTS`, with two file descriptors, and return what it wrote.

    The output is empty or cut short if the process ran out of memory or time.
    """
    with (
        os.fdopen(_open_memory_file("given"), "w+b") as source,
        os.fdopen(_open_memory_file("read"), "rb") as answer,
    ):
        source.write(content)
        source.flush()
        os.lseek(source.fileno(), 0, os.SEEK_SET)
        descriptors = source.fileno(), answer.fileno()
        _run([sys.executable, *program, *map(str, descriptors), *arguments], descriptors, within_s)
        os.lseek(answer.fileno(), 0, os.SEEK_SET)
        return answer.read()


def _open_memory_file(name: str) -> int:
    """Open an anonymous in-memory file, so that personal data is never written to disk."""
    if hasattr(os, "memfd_create"):
        return os.memfd_create(name)
    # Builds for old systems, such as conda-forge's, lack it.
    return os.open("/dev/shm", os.O_TMPFILE | os.O_RDWR, 0o600)  # noqa: S108 - nobody can open it by a name


def _run(command: Sequence[str], descriptors: Sequence[int], within_s: float) -> None:
    """Run a command, and kill it if it has not ended after `within_s` seconds."""
    process = subprocess.Popen(  # noqa: S603 - no argument comes from a client
        command,
        pass_fds=descriptors,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        cwd=_PACKAGES,
        env=_ENVIRONMENT,
    )
    try:
        until = time.monotonic() + within_s
        while process.poll() is None and time.monotonic() < until:
            time.sleep(_LOOK_S)
    finally:
        process.kill()
        process.wait()
