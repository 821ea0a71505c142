"""Runs the processes of a cell under supervisor, which restarts them when they exit."""

import os
import shlex
import subprocess
import sys
import xmlrpc.client
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any, cast

import msgspec
from supervisor.xmlrpc import SupervisorTransport

from ops.cell import Cell
from ops.errors import OperatorError
from ops.files import replace_private
from ops.process_counts import get_kind
from ops.program import CELL_VARIABLE, Program, end_processes, find_processes, get_base_environment
from ops.runtime.scheduling import schedule_as_batch
from ops.waiting import wait_until

_START_S, _STOP_S = 60, 60
_LOG_BYTES, _LOG_BACKUPS = 10 * 2**20, 3
_ENDED = ("STOPPED", "EXITED", "FATAL", "UNKNOWN")
_WITHOUT_WAITING = False
_DAEMON = """\
[unix_http_server]
file={socket}
chmod=0700

[supervisord]
logfile={logs}/supervisor.log
logfile_maxbytes=10MB
logfile_backups=1
pidfile={run}/supervisor.pid
{user}
[rpcinterface:supervisor]
supervisor.rpcinterface_factory=supervisor.rpcinterface:make_main_rpcinterface
"""
_PROGRAM = """
[program:{name}]
command={command}
directory={directory}
environment={environment}
{user}autostart=false
autorestart=true
startsecs=1
startretries=1000
stopsignal={signal}
stopwaitsecs={wait}
redirect_stderr=true
stdout_logfile={logs}/{name}.log
stdout_logfile_maxbytes={log_bytes}
stdout_logfile_backups={log_backups}
"""


class ProcessInfo(msgspec.Struct, frozen=True):
    """A process as supervisor reports it; `start` in epoch seconds."""

    name: str
    statename: str
    pid: int
    start: int
    description: str = ""


class Supervisor:
    """The supervisor of one cell."""

    def __init__(self, cell: Cell) -> None:
        self._cell = cell

    def is_running(self) -> bool:
        """Return whether supervisor responds."""
        try:
            self._call("getState")
        except OSError, xmlrpc.client.Error, xmlrpc.client.ProtocolError:
            return False
        return True

    def start(self, programs: Sequence[Program]) -> None:
        """Start supervisor with these programs, none of which is started yet. Raises: OperatorError."""
        path = self._write(programs)
        # supervisord becomes a daemon.
        started = subprocess.run(
            [sys.executable, "-W", "ignore", "-m", "supervisor.supervisord", "-c", str(path)],
            env=get_base_environment() | {CELL_VARIABLE: str(self._cell.folder)},
            cwd=self._cell.run,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        if started.returncode != 0 or not wait_until(self.is_running, seconds=_START_S, pause_s=0.05):
            reason = (started.stderr or started.stdout).strip()
            log = self._cell.logs / "supervisor.log"
            raise OperatorError(f"supervisor did not start: {reason}; see {log}.")
        schedule_as_batch(self._call("getPID"))

    def launch(self, names: Iterable[str]) -> None:
        """Start processes without waiting until they are ready. Raises: OperatorError."""
        for name in names:
            try:
                self._call("startProcess", name, _WITHOUT_WAITING)
            except xmlrpc.client.Fault as fault:
                if "ALREADY_STARTED" not in fault.faultString:
                    raise OperatorError(f"{name} cannot be started: {fault.faultString}") from fault

    def processes(self) -> dict[str, ProcessInfo]:
        """Return every process by name; none if supervisor is not running."""
        try:
            rows = cast("list[dict[str, Any]]", self._call("getAllProcessInfo"))
        except OSError, xmlrpc.client.Error, xmlrpc.client.ProtocolError:
            return {}
        return {row["name"]: msgspec.convert(row, ProcessInfo) for row in rows}

    def stop(self, names: Sequence[str]) -> None:
        """Stop processes at the same time, and wait until they have ended."""
        for name in names:
            try:
                self._call("stopProcess", name, _WITHOUT_WAITING)
            except xmlrpc.client.Fault as fault:
                if "NOT_RUNNING" not in fault.faultString and "BAD_NAME" not in fault.faultString:
                    raise
        wait_until(lambda: not self._is_any_running(names), seconds=_STOP_S, pause_s=0.05)

    def reconfigure(self, programs: Sequence[Program]) -> set[str]:
        """Write the settings of all programs, and return the names of those that are new or changed.

        A changed program keeps its old settings until `renew`, or `replace` with `is_changed`, applies the
        new ones. New programs are added but not started. Those that are not listed are stopped and removed.
        """
        self._write(programs)
        [[added, changed, removed]] = self._call("reloadConfig")
        self.stop(removed)
        for name in removed:
            self._call("removeProcessGroup", name)
        for name in added:
            self._call("addProcessGroup", name)
        return {*added, *changed}

    def add(self, program: Program) -> None:
        """Add a program unless it is there, without starting it or touching the others."""
        if program.name in self.processes():
            return
        path = self._cell.run / "supervisor.conf"
        sections = path.read_text(encoding="utf-8").split("\n[")
        others = "\n[".join(each for each in sections if not each.startswith(f"program:{program.name}]"))
        replace_private(path, others + _format_program_section(program, escape_ini_value(self._cell.logs)))
        self._call("reloadConfig")
        self._call("addProcessGroup", program.name)

    def remove(self, name: str) -> None:
        """Stop a program and remove it from supervisor, if it is there."""
        if name in self.processes():
            self.stop([name])
            self._call("removeProcessGroup", name)

    def replace(self, name: str, *, is_changed: bool = False) -> None:
        """Stop a process and start it again, with the settings of `reconfigure` if they have changed."""
        self.stop([name])
        if is_changed:
            self.renew(name)
        self.launch([name])

    def renew(self, name: str) -> None:
        """Make a stopped process use the settings that `reconfigure` has loaded, from its next start on."""
        self._call("removeProcessGroup", name)
        self._call("addProcessGroup", name)

    def shut_down(self, stages: Sequence[Sequence[str]]) -> list[int]:
        """Stop the processes stage by stage, then supervisor; return the pids of remaining processes.

        A stage names kinds of processes; `intake` stands for `intake-2` too.
        """
        if self.is_running():
            known = self.processes()
            for kinds in stages:
                self.stop([name for name in known if get_kind(name) in kinds])
            own = self._call("getPID")
            self._call("shutdown")
            wait_until(lambda: own not in find_processes(self._cell.folder), seconds=_STOP_S, pause_s=0.05)
        left = end_processes(self._cell.folder)
        self._cell.socket.unlink(missing_ok=True)
        (self._cell.run / "supervisor.pid").unlink(missing_ok=True)
        return left

    def _is_any_running(self, names: Sequence[str]) -> bool:
        known = self.processes()
        return any(known[name].statename not in _ENDED for name in names if name in known)

    def _call(self, method: str, *arguments: object) -> Any:
        """Call a method of supervisor's XML-RPC interface."""
        transport = SupervisorTransport(None, None, serverurl=f"unix://{self._cell.socket}")
        with xmlrpc.client.ServerProxy("http://127.0.0.1", transport=transport) as proxy:
            return getattr(proxy.supervisor, method)(*arguments)

    def _write(self, programs: Sequence[Program]) -> Path:
        """Write the configuration, which contains secrets."""
        path = self._cell.run / "supervisor.conf"
        replace_private(path, build_configuration(self._cell, programs))
        return path


def build_configuration(cell: Cell, programs: Sequence[Program]) -> str:
    """Return supervisor's configuration for these programs. Raises: OperatorError."""
    logs = escape_ini_value(cell.logs)
    head = _DAEMON.format(
        socket=escape_ini_value(cell.socket),
        logs=logs,
        run=escape_ini_value(cell.run),
        user="user=root\n" if os.geteuid() == 0 else "",
    )
    return head + "".join(_format_program_section(program, logs) for program in programs)


def _format_program_section(program: Program, logs: str) -> str:
    variables = sorted(program.environment.items())
    return _PROGRAM.format(
        name=program.name,
        command=escape_ini_value(shlex.join(program.command)),
        directory=escape_ini_value(program.directory),
        environment=",".join(f'{name}="{escape_ini_value(value)}"' for name, value in variables),
        user=f"user={program.user}\n" if program.user else "",
        signal=program.stop_signal,
        wait=program.stop_wait_s,
        logs=logs,
        log_bytes=_LOG_BYTES,
        log_backups=_LOG_BACKUPS,
    )


def escape_ini_value(value: object) -> str:
    """Return a value in the syntax of supervisor's configuration. Raises: OperatorError."""
    text = str(value)
    if any(sign in text for sign in ('"', "\\", "\n", " ;")):
        raise OperatorError(
            f"{text!r} cannot be written to supervisor's configuration. Use a path without special "
            "characters."
        )
    return text.replace("%", "%%")
