"""The first process of a container: `python -m ops.container_init LOG_FILE COMMAND...`.

The engine deletes a container's output with the container, so this also writes it to a file, and rotates that
as supervisor does. The engine restarts only a container that ends, so this kills a command that hangs, as a
cell's watchdog does. It stays beside the command, so it imports little.
"""

import json
import logging
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from logging.handlers import RotatingFileHandler
from pathlib import Path
from typing import IO

import psutil

from chassis.shutdown import exit_process
from ops.runtime.hangs import ROUND_S, WatchedProcess

_LOG_BYTES, _LOG_BACKUPS = 10 * 2**20, 3
_FORWARDED = (signal.SIGTERM, signal.SIGINT, signal.SIGHUP)
# What the command has left running may keep its output open.
_LAST_LINES_S = 2.0
# Held from killing a hung process until that has been recorded.
_KILLING = threading.Lock()


def wrap(command: Sequence[str], log_file: Path) -> tuple[str, ...]:
    """Return the command line that runs a command under this module."""
    return (sys.executable, "-m", "ops.container_init", str(log_file), *command)


def get_hangs_folder(logs: Path) -> Path:
    """Return the folder that tells the gateway of restarts. All containers have that volume."""
    return logs / "hangs"


def run(command: Sequence[str], log_file: Path) -> int:
    """Run a command until it ends; return its exit code as a shell would."""
    log = _open_log(log_file)
    child = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    for number in _FORWARDED:
        signal.signal(number, lambda received, _frame: os.kill(child.pid, received))
    copier = threading.Thread(target=_copy_lines, args=(child.stdout, log), daemon=True)
    copier.start()
    if "QIAOTOU_METRICS_PORT" in os.environ:
        record = get_hangs_folder(log_file.parent) / log_file.stem
        threading.Thread(target=_kill_when_hung, args=(child.pid, log, record), daemon=True).start()
    code = _wait_for(child.pid)
    for number in _FORWARDED:
        signal.signal(number, signal.SIG_IGN)
    with _KILLING:
        copier.join(_LAST_LINES_S)
    return code if code >= 0 else 128 - code


def _open_log(path: Path) -> logging.Logger:
    """Return a logger for the file and standard output. A full disk loses lines, and stops nothing."""
    logging.raiseExceptions = False
    log = logging.getLogger("output")
    log.addHandler(RotatingFileHandler(path, "a", _LOG_BYTES, _LOG_BACKUPS, encoding="utf-8", delay=True))
    log.addHandler(logging.StreamHandler(sys.stdout))
    return log


def _copy_lines(output: IO[bytes], log: logging.Logger) -> None:
    for line in output:
        log.warning("%s", line.decode(errors="replace").removesuffix("\n"))


def _kill_when_hung(pid: int, log: logging.Logger, record: Path) -> None:
    """Watch a process until it ends or hangs."""
    # Its environment cannot be read at once.
    time.sleep(ROUND_S)
    with suppress(psutil.NoSuchProcess):
        watched = WatchedProcess(pid, ThreadPoolExecutor(1))
        while (reason := watched.describe_hang()) is None:
            time.sleep(ROUND_S)
        line = {"event": "process.hung", "reason": reason, "level": "error"}
        log.warning("%s", json.dumps(line | {"timestamp": datetime.now(UTC).isoformat()}))
        with _KILLING:
            watched.kill(record=record)


def _wait_for(pid: int) -> int:
    """Return the exit code of a child. Meanwhile reap the orphans that a first process inherits."""
    while True:
        ended, status = os.wait()
        if ended == pid:
            return os.waitstatus_to_exitcode(status)


if __name__ == "__main__":
    exit_process(run(sys.argv[2:], Path(sys.argv[1])))
