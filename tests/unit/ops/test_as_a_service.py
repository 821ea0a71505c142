"""A cell that systemd runs under a user of its own."""

import os
import subprocess
from hashlib import sha256
from pathlib import Path
from unittest.mock import Mock

import pytest
from click.testing import CliRunner

from ops import owner
from ops.cell import REPOSITORY, Cell
from ops.cli import main
from ops.commands import up
from ops.commands.common import format_restart_command, format_up_command
from ops.errors import OperatorError
from ops.runtime import systemd
from ops.runtime.display import Display


@pytest.mark.parametrize("command", ["up", "down", "status", "doctor", "settings list", "backup"])
def test_another_user_is_refused_in_one_line_and_leaves_no_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: str
) -> None:
    (tmp_path / "run").mkdir()
    monkeypatch.setattr(os, "geteuid", lambda: tmp_path.stat().st_uid + 1)
    ran = CliRunner().invoke(main, [*command.split(), "--cell", str(tmp_path)])
    (line,) = ran.output.splitlines()
    assert (ran.exit_code, line.endswith(f"sudo -u {tmp_path.owner()}.")) == (1, True)
    assert list(tmp_path.rglob("*")) == [tmp_path / "run"]


def test_root_may_still_look_at_the_cell_of_another_user(monkeypatch, tmp_path):
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    monkeypatch.setattr(owner, "_find_owner", lambda _folder: 987)

    def is_refused(command):
        return "sudo -u" in CliRunner().invoke(main, [*command.split(), "--cell", str(tmp_path)]).output

    assert not any(map(is_refused, ("status", "doctor")))
    assert all(map(is_refused, ("up", "backup")))


def test_printed_commands_follow_whoever_started_the_cell_last(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell = Cell(tmp_path)
    monkeypatch.setenv(systemd.VARIABLE, "east.service")
    assert systemd.record_start(cell) is None
    monkeypatch.delenv(systemd.VARIABLE)
    assert format_up_command(tmp_path).startswith("systemctl start east ")
    assert format_restart_command(tmp_path).startswith("systemctl restart east ")
    assert "systemctl start east" in str(systemd.record_start(cell))
    assert format_restart_command(tmp_path).startswith("./qiaotou down")


def test_up_fails_if_the_supervisor_has_died_but_not_after_down(tmp_path: Path) -> None:
    cell = Cell(tmp_path)
    up._wait_until_stopped(cell, Display(quiet=True))
    (cell.run / "supervisor.pid").write_text("1")
    with pytest.raises(OperatorError, match="has died"):
        up._wait_until_stopped(cell, Display(quiet=True))


@pytest.mark.parametrize(("unit", "stops"), [("east.service", 1), ("", 0)])
def test_only_the_service_guards_and_stops_a_cell_that_was_already_running(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, unit: str, stops: int
) -> None:
    monkeypatch.setenv(systemd.VARIABLE, unit)
    supervisor = Mock(**{"is_running.return_value": True, "shut_down.return_value": []})
    monkeypatch.setattr(up, "Supervisor", lambda _cell: supervisor)
    for name in ("interrupt_on_sigterm", "ignore_interrupts", "_show_summary", "_fill_demo"):
        monkeypatch.setattr(up, name, Mock())
    for name in ("apply_prometheus_choice", "install_optional_packages"):
        monkeypatch.setattr(up, name, Mock())
    # This is how the SIGTERM of `systemctl stop` arrives.
    monkeypatch.setattr(up, "_wait_until_stopped", Mock(side_effect=KeyboardInterrupt))
    ran = CliRunner().invoke(main, ["up", "--empty", "--cell", str(tmp_path)])
    assert (ran.exit_code, supervisor.shut_down.call_count) == (0, stops)
    assert systemd.find_unit(tmp_path) == ("east" if unit else None)


@pytest.mark.parametrize("command", ["up", "doctor"])
def test_the_script_refuses_the_new_checkout_of_the_services_user(tmp_path: Path, command: str) -> None:
    ran = _run_as_root_in_the_services_checkout(tmp_path, command)
    assert ran.stderr == f"✗ {tmp_path} belongs to the user qiaotou. Run this command with sudo -u qiaotou.\n"
    assert (ran.returncode, list(tmp_path.iterdir())) == (1, [tmp_path / "qiaotou"])


def test_roots_status_installs_and_compiles_nothing_in_the_services_checkout(tmp_path: Path) -> None:
    for name in ("var/.environment.lock", "requirements/runtime.txt", "clients/a/pyproject.toml"):
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).touch()
    venv = tmp_path / ".venv"
    (venv / "bin").mkdir(parents=True)
    (venv / "bin" / "python").write_text('#!/bin/sh\n[ "$1" = -c ] || echo "ran $PYTHONDONTWRITEBYTECODE"\n')
    (venv / "bin" / "python").chmod(0o755)
    (venv / ".qiaotou-location").write_text(str(venv))
    (venv / ".qiaotou-runtime").write_text(f"{sha256().hexdigest()}  -")
    assert _run_as_root_in_the_services_checkout(tmp_path, "status").stdout == "ran 1\n"

    (tmp_path / "requirements" / "runtime.txt").write_text("after git pull")
    ran = _run_as_root_in_the_services_checkout(tmp_path, "status")
    assert (ran.returncode, ran.stdout, "sudo -u qiaotou" in ran.stderr) == (1, "", True)


def _run_as_root_in_the_services_checkout(folder: Path, command: str) -> subprocess.CompletedProcess[str]:
    """A test cannot give files away or become root, so `[`, `stat` and the user's id say that it has."""
    script = folder / "qiaotou"
    script.write_text((REPOSITORY / "qiaotou").read_text("utf-8").replace("$EUID", "0"), "utf-8")
    pretend = '[() { test "$1" != -O && builtin [ "$@"; }; stat() { echo qiaotou; }; . "$0" "$1"'
    arguments = ["bash", "-c", pretend, str(script), command]
    return subprocess.run(arguments, capture_output=True, text=True, check=False)
