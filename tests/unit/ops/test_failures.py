"""A failure is told in a sentence that names its cause; `doctor` and `status` never end in a traceback."""

import json
import subprocess
from pathlib import Path
from typing import NoReturn

import psycopg
import pytest
import sqlalchemy.exc
from click.testing import CliRunner

from gateway.operations import observer, parts, probes
from gateway.operations.prometheus import Report
from gateway.operations.samples import Sample
from ops import cli
from ops.admin import doctor
from ops.admin.service_database import open_service_database
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime import status
from ops.runtime.supervision import ProcessInfo, Supervisor
from ops.servers import rabbitmq
from ops.servers.servers import save_servers

LOCKED = psycopg.errors.LockNotAvailable("canceling statement due to lock timeout")
REFUSED = psycopg.OperationalError('connection to server at "127.0.0.1", port 1 failed: Connection refused')


class Raising:
    """Stands for any function, and raises an error."""

    def __init__(self, error: Exception) -> None:
        self._error = error

    def __call__(self, *_arguments: object, **_options: object) -> NoReturn:
        raise self._error


class Urls:
    """Databases that nobody connects to."""

    def url(self, service: str) -> str:
        return f"postgresql:///{service}"


@pytest.fixture
def cell(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Cell:
    """A cell whose supervisor reports a database that refuses connections, and a broker without a pid."""
    made = Cell(tmp_path / "cell")
    monkeypatch.setenv("DATABASE_URL", "postgresql:///none")
    monkeypatch.delenv("AMQP_URI", raising=False)
    save_servers(made)
    known = {name: ProcessInfo(name, "STOPPED", 0, 0) for name in ("rabbitmq", *made.processes)}
    monkeypatch.setattr(Supervisor, "is_running", lambda _self: True)
    monkeypatch.setattr(Supervisor, "processes", lambda _self: known)
    monkeypatch.setattr(probes, "HTTPConnection", Raising(ConnectionRefusedError()))
    monkeypatch.setattr(observer, "fetch_report", lambda *_: None)
    monkeypatch.setattr(psycopg, "connect", Raising(REFUSED))
    monkeypatch.setattr(rabbitmq, "find_server_script", lambda: tmp_path / "rabbitmq-server")
    monkeypatch.setattr("ops.servers.system_user.is_root", lambda: False)
    return made


def invoked(cell: Cell, *command: str) -> str:
    ran = CliRunner().invoke(cli.main, [*command, "--cell", str(cell.folder)], catch_exceptions=False)
    assert ran.exit_code == 1
    return " ".join(ran.output.split())


@pytest.mark.parametrize(
    ("error", "words"),
    [
        (
            subprocess.TimeoutExpired("rabbitmqctl", 60),
            "rabbitmqctl export_definitions did not answer within 60 s",
        ),
        (FileNotFoundError(2, "No such file or directory"), "rabbitmqctl cannot be run"),
    ],
)
def test_doctor_goes_on_when_rabbitmqctl_fails(
    cell: Cell, monkeypatch: pytest.MonkeyPatch, error: Exception, words: str
) -> None:
    monkeypatch.setattr(rabbitmq.RabbitNode, "_run_ctl", Raising(error))
    said = invoked(cell, "doctor")
    assert f"broker users {words}" in said
    assert "A process does not answer" in said


def test_doctor_goes_on_after_an_error_that_nobody_expected(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(rabbitmq.RabbitNode, "ctl", lambda *_: "no JSON")
    monkeypatch.setattr(doctor, "check_disk", Raising(PermissionError("not yours")))
    said = invoked(cell, "doctor")
    assert "disk Unexpected PermissionError: not yours" in said
    assert "broker users Unexpected JSONDecodeError" in said
    assert "A process does not answer" in said


def test_status_shows_every_component_when_a_probe_fails(cell: Cell, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(status, "_probe_database", Raising(ValueError("[/odd]")))
    said = invoked(cell, "status")
    assert "[/odd]" in said
    assert "gateway" in said


def test_status_prints_only_json_while_it_makes_the_checks_itself(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    queue = Sample(parts.MESSAGES, {"queue": "department.CGJ"}, 1)
    monkeypatch.setattr(observer, "fetch_report", lambda *_: Report({}, [queue]))
    found = json.loads(invoked(cell, "status", "--json"))
    assert "ProcessDown" in [each["alert"] for each in found["problems"]]


@pytest.mark.parametrize("command", ["status", "doctor"])
def test_a_damaged_file_of_the_cell_is_no_traceback(cell: Cell, command: str) -> None:
    (cell.run / "servers.json").write_text("{")
    assert "Unexpected JSONDecodeError" in invoked(cell, command)


@pytest.mark.parametrize(
    ("error", "words"),
    [
        (LOCKED, "are locked by other work"),
        (sqlalchemy.exc.OperationalError("SELECT", None, LOCKED), "are locked by other work"),
        (psycopg.errors.QueryCanceled("statement timeout"), "did not finish in time"),
        (psycopg.errors.DiskFull("could not extend file"), "not available: could not extend file"),
        (psycopg.errors.ConnectionTimeout("connection timeout expired"), "not available: connection timeout"),
        (REFUSED, "The cell is not running"),
        (ConnectionRefusedError(), "The cell is not running"),
    ],
)
def test_only_a_cell_without_a_server_is_called_not_running(
    cell: Cell, monkeypatch: pytest.MonkeyPatch, error: Exception, words: str
) -> None:
    monkeypatch.setattr("ops.commands.upgrade.upgrade", Raising(error))
    said = invoked(cell, "upgrade")
    assert words in said
    assert ("not running" in said) == ("not running" in words)


def test_a_lock_in_the_database_of_a_service_is_called_a_lock() -> None:
    with (
        pytest.raises(OperatorError, match="are locked by other work"),
        open_service_database(Urls(), "registry"),
    ):
        raise sqlalchemy.exc.OperationalError("SELECT", None, LOCKED)
