import json
import os
import re
import subprocess
import sys
from collections.abc import Mapping
from pathlib import Path

import psycopg
import pytest

from gateway.media.links import MIN_KEY_CHARACTERS
from ops import container
from ops.cell import PROCESSES, REPOSITORY, Cell
from ops.definitions import read_department_codes
from ops.runtime.department_settings import read_settings
from ops.servers.postgres import PostgresServer
from ops.servers.servers import Servers

pytestmark = pytest.mark.extended


@pytest.fixture
def told(tmp_path: Path, postgres: PostgresServer) -> dict[str, str]:
    """What docker-compose.yml tells every container."""
    return {
        "PATH": os.environ["PATH"],
        "QIAOTOU_FOLDER": str(tmp_path / "composed"),
        "QIAOTOU_MODE": "demo",
        "QIAOTOU_DEFINITIONS": str(tmp_path / "definitions.json"),
        "DATABASE_URL": postgres.url,
        "QIAOTOU_SETTINGS": str(tmp_path / "settings"),
        "AMQP_URI": "amqp://administrator:x7Qf21m2@rabbitmq:5672",
        "QIAOTOU_DEPARTMENTS_API": "https://qiaotou.district.example",
        "QIAOTOU_DEPARTMENTS_BROKER": "amqps://broker.district.example:5671",
    }


def test_preparing_makes_all_that_the_other_containers_need(told: dict[str, str], tmp_path: Path) -> None:
    grafana_passwords = set()
    for _ in range(2):
        ran = _run(told, "prepare")
        assert ran.returncode == 0, ran.stderr
        grafana_passwords.add((tmp_path / "settings" / "grafana" / "password").read_text().strip())
    assert [len(each) for each in grafana_passwords] == [32]
    cell = Cell(Path(told["QIAOTOU_FOLDER"]))
    users = json.loads((tmp_path / "definitions.json").read_text())["users"]
    assert all(user["password_hash"] for user in users)
    assert {user["name"]: user["tags"] for user in users}["administrator"] == ["administrator"]
    department = read_settings(cell, "CGJ")
    assert department["QIAOTOU_API"] == "https://qiaotou.district.example"
    assert re.fullmatch(
        r"amqps://department\.CGJ:[\w-]+@broker\.district\.example:5671/\w+", department["QIAOTOU_AMQP_URI"]
    )
    assert {path.stem for path in cell.departments.iterdir()} == set(read_department_codes())
    with psycopg.connect(Servers(cell).databases.url("registry")) as connection:
        row = connection.execute("SELECT count(*) FROM outbox").fetchone()
    assert row is not None
    assert row[0] > 100


def test_production_needs_an_administrator_in_containers_too(told: dict[str, str], tmp_path: Path) -> None:
    told |= {
        "QIAOTOU_FOLDER": str(tmp_path / "district"),
        "QIAOTOU_MODE": "production",
    }
    ran = _run(told, "prepare")
    assert (ran.returncode, ran.stderr.count("\n")) == (1, 1)
    assert ran.stderr.startswith("This production cell has no administrator yet.")
    init = ["-m", "ops", "init", "--keys", str(tmp_path / "keys.json"), "--password-file", "-"]
    ran = _python(told, *init, typed="a sentence for the first day")
    assert ran.returncode == 0, ran.stdout
    assert _run(told, "prepare").returncode == 0
    ran = _run(told | {"QIAOTOU_MODE": "demo"}, "gateway")
    assert (ran.returncode, ran.stderr) == (
        1,
        "QIAOTOU_MODE is demo, but gateway is prepared for production.\n",
    )


def test_a_process_that_nobody_knows_is_said_so(told: dict[str, str]) -> None:
    ran = _run(told, "cleaner")
    assert (ran.returncode, ran.stderr.strip()) == (2, "There is no process cleaner.")
    ran = _run(told, "gateway")
    assert (ran.returncode, ran.stderr.count("\n")) == (1, 1)
    assert "the container prepare has to run first" in ran.stderr


def test_a_container_listens_where_the_others_reach_it(
    told: dict[str, str], monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    assert _run(told | {"QIAOTOU_PROCESS_COUNTS": "intake=2"}, "prepare").returncode == 0
    became: list[Mapping[str, str]] = []
    monkeypatch.setattr(os, "execve", lambda _path, _command, environment: became.append(environment))
    monkeypatch.chdir(tmp_path)
    cell = Cell(Path(told["QIAOTOU_FOLDER"]))
    monkeypatch.setenv("QIAOTOU_SETTINGS", told["QIAOTOU_SETTINGS"])
    monkeypatch.delenv("QIAOTOU_MODE", raising=False)
    for name in PROCESSES:
        container.exec_program(container.load_program(name))
        settings_of_one = (Path(told["QIAOTOU_SETTINGS"]) / name / "program.json").read_text()
        assert told["DATABASE_URL"] not in settings_of_one
        assert "administrator" not in settings_of_one
    container.exec_program(container.load_program("intake-2"))
    assert [each["QIAOTOU_PROCESS"] for each in became if each.get("QIAOTOU_PROCESSES") == "2"] == ["0", "1"]
    became.pop()
    assert "intake-2=intake-2:9100" in became[-1]["QIAOTOU_OBSERVED"]
    assert {each["QIAOTOU_METRICS_HOST"] for each in became} == {"0.0.0.0"}  # noqa: S104 - its own network
    assert {each["QIAOTOU_METRICS_PORT"] for each in became} == {"9100"}
    (key,) = (each["QIAOTOU_FILE_KEY"] for each in became if "QIAOTOU_FILE_KEY" in each)
    assert key == cell.secrets.ensure("file links")
    assert len(key) >= MIN_KEY_CHARACTERS
    assert len({each["QIAOTOU_AMQP_URI"] for each in became}) == len(became)


def _run(told: dict[str, str], *arguments: str) -> subprocess.CompletedProcess[str]:
    return _python(told, "-m", "ops.container", *arguments)


def _python(told: dict[str, str], *arguments: str, typed: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-W", "ignore", *arguments],
        cwd=REPOSITORY,
        env=told,
        input=typed,
        capture_output=True,
        text=True,
        check=False,
        timeout=120,
    )
