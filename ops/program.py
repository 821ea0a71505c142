"""Programs of a cell: starting, finding and stopping their processes."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path

import msgspec

from ops.cell import REPOSITORY
from ops.errors import OperatorError
from ops.waiting import wait_until

# Set for every process of a cell, so that they can be found after a crash.
CELL_VARIABLE = "QIAOTOU_CELL"
# The exit code of a module that has printed the reason for the person at the terminal.
REFUSED = 3
# The hash of a server's configuration files: with it, supervisor knows that a program has changed.
CONFIGURATION_VARIABLE = "QIAOTOU_CONFIGURATION"
_ZOMBIE = "Z"
_MEMORY_FIELD, _CODE_FIELD = 20, 23  # `vsize` and `startcode`, counted from the state
_EXEC_S = 5
_KEPT = ("PATH", "HOME", "LANG", "LC_ALL", "TZ", "TMPDIR", "SSL_CERT_FILE")


class Program(msgspec.Struct, frozen=True, kw_only=True):
    """A command with its environment. `user` is the system user to run it as, if not the current one."""

    name: str
    command: tuple[str, ...]
    environment: dict[str, str]
    directory: Path
    user: str | None = None
    stop_signal: str = "TERM"
    stop_wait_s: int = 30


def get_base_environment() -> dict[str, str]:
    """Return the variables of this process that programs of a cell inherit."""
    return {"PATH": os.defpath, "LANG": "C.UTF-8"} | {
        name: os.environ[name] for name in _KEPT if name in os.environ
    }


def run_module(module: Sequence[str], environment: dict[str, str], *, log: Path | None = None) -> str:
    """Run a project module to completion; return its output, which is also written to `log`.

    Raises: OperatorError; if the module exits with `REFUSED`, the message is just the module's own.
    """
    done = subprocess.run(
        [sys.executable, "-W", "ignore", "-m", *module],
        check=False,
        capture_output=True,
        text=True,
        cwd=REPOSITORY,
        env=get_base_environment() | environment,
        stdin=subprocess.DEVNULL,
    )
    if log is not None:
        log.write_text(done.stdout + done.stderr)
    if done.returncode == REFUSED:
        raise OperatorError(done.stderr.strip())
    if done.returncode != 0:
        raise OperatorError(f"{module[0]} failed:\n{(done.stderr or done.stdout)[-2000:]}")
    return done.stdout


class RunningProgram:
    """A program that was started without the supervisor."""

    def __init__(self, program: Program, log: Path) -> None:
        self.program = program
        self.log = log
        with log.open("ab") as output:
            self.process = subprocess.Popen(
                program.command,
                env=get_base_environment() | program.environment,
                cwd=program.directory,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
                **build_user_arguments(program.user),  # type: ignore[call-overload]
            )

    def check(self) -> None:
        """Check that the program is still running. Raises: OperatorError."""
        if self.process.poll() is not None:
            tail = self.log.read_text(errors="replace")[-2000:]
            raise OperatorError(f"{self.program.name} has exited with {self.process.returncode}:\n{tail}")

    def stop(self) -> None:
        """Send the program its stop signal, and kill it if it does not exit in time."""
        if self.process.poll() is None:
            self.process.send_signal(signal.Signals[f"SIG{self.program.stop_signal}"])
        try:
            self.process.wait(self.program.stop_wait_s)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()


def build_user_arguments(name: str | None) -> dict[str, object]:
    """Return the arguments with which `subprocess` runs a command as another user."""
    if name is None:
        return {}
    return {"user": name, "group": _get_primary_group_id(name), "extra_groups": []}


def _get_primary_group_id(user: str) -> int:
    import pwd  # noqa: PLC0415 - there is none on systems where nobody changes user

    return pwd.getpwnam(user).pw_gid


def find_processes(folder: Path) -> dict[int, int]:
    """Return the processes of the cell in `folder`, as pid -> parent's pid."""
    wanted = f"{CELL_VARIABLE}={folder}".encode()
    found = {}
    for entry, environment in _read_environments():
        if wanted not in environment.split(b"\0"):
            continue
        try:
            state, parent = _read_state_and_parent(entry)
        except OSError:
            continue
        if state != _ZOMBIE:
            found[int(entry.name)] = parent
    return found


def _read_environments() -> Iterator[tuple[Path, bytes]]:
    """Yield the /proc folder and the environment of each process, as far as they are readable.

    An environment is empty during `exec`, so an empty one is read again once the program is loaded.
    """
    for entry in Path("/proc").iterdir():
        if entry.name.isdigit():
            if not (environment := _read_environment(entry)):
                wait_until(partial(_is_loaded, entry), seconds=_EXEC_S, pause_s=0.005)
                environment = _read_environment(entry)
            yield entry, environment


def _is_loaded(entry: Path) -> bool:
    """Return False while a process is in `exec`: it then has memory, but no code yet (see proc_pid_stat)."""
    try:
        fields = _read_stat(entry)
    except OSError:
        return True
    return fields[_MEMORY_FIELD] == "0" or fields[_CODE_FIELD] != "0"


def _read_environment(entry: Path) -> bytes:
    try:
        return (entry / "environ").read_bytes()
    except OSError:
        return b""


def is_alive(pid: int) -> bool:
    """Return whether a process runs; a zombie does not."""
    try:
        return _read_state_and_parent(Path("/proc") / str(pid))[0] != _ZOMBIE
    except OSError:
        return False


def _read_state_and_parent(entry: Path) -> tuple[str, int]:
    """Return the state of a process and its parent's pid."""
    fields = _read_stat(entry)
    return fields[0], int(fields[1])


def _read_stat(entry: Path) -> list[str]:
    """Return the fields of a process's `stat` that follow its name."""
    return (entry / "stat").read_bytes().rpartition(b")")[2].decode().split()


def end_processes(folder: Path, *, within_s: float = 20) -> list[int]:
    """Terminate a cell's remaining processes, parents first, and kill those that do not exit."""
    left = find_processes(folder)
    for pid in (pid for pid, parent in left.items() if parent not in left):
        # On SIGTERM PostgreSQL waits for its clients; on SIGINT it does not.
        _send_signal([pid], signal.SIGINT if is_postgres(pid) else signal.SIGTERM)
    until = time.monotonic() + within_s
    while (alive := find_processes(folder)) and time.monotonic() < until:
        time.sleep(0.1)
    _send_signal(list(alive), signal.SIGKILL)
    return sorted(left)


def _send_signal(pids: list[int], number: signal.Signals) -> None:
    for pid in pids:
        try:
            os.kill(pid, number)
        except ProcessLookupError:
            continue


def is_postgres(pid: int) -> bool:
    """Return whether a process belongs to PostgreSQL."""
    try:
        return Path(f"/proc/{pid}/comm").read_text().strip() == "postgres"
    except OSError:
        return False
