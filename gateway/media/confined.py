"""Runs programs that read uploaded files, with limited resources and without secrets in the environment."""

import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from gateway.settings import MIB

_CPU_S = 30
_MEMORY_BYTES = 1024 * MIB
# The shell sets the limits and executes the program. -f is in units of 512 bytes, -v of 1024 (POSIX).
_SHELL = 'ulimit -c 0; ulimit -t "$1"; ulimit -v "$2"; ulimit -f "$3"; shift 3; exec nice -n 10 "$@"'
_ENVIRONMENT = {"PATH": "/usr/local/bin:/usr/bin:/bin", "LC_ALL": "C"}


class ProgramFailedError(Exception):
    """The program has failed, exceeded a limit or taken too long."""


class ProgramTimeoutError(ProgramFailedError):
    """The program timed out; it may succeed when the machine is less busy."""


def run(command: Sequence[str], *, folder: Path, within_s: float, most_written_bytes: int) -> bytes:
    """Run a program in a folder and return its output. Raises: ProgramFailedError.

    Neither its output nor any file that it writes may be larger than `most_written_bytes`.
    """
    limits = (str(_CPU_S), str(_MEMORY_BYTES // 1024), str(most_written_bytes // 512))
    with tempfile.TemporaryFile(dir=folder) as printed:
        try:
            subprocess.run(  # noqa: S603 - no argument comes from a client
                ["/bin/sh", "-c", _SHELL, "sh", *limits, *command],
                check=True,
                cwd=folder,
                env=_ENVIRONMENT,
                stdin=subprocess.DEVNULL,
                stdout=printed,
                stderr=subprocess.DEVNULL,
                timeout=within_s,
            )
        except subprocess.TimeoutExpired as error:
            raise ProgramTimeoutError from error
        except (subprocess.SubprocessError, OSError) as error:
            raise ProgramFailedError from error
        printed.seek(0)
        return printed.read()
