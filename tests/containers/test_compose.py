"""The commands of docs/operator/containers.md. They need Docker."""

import json
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import pytest
import requests

from bench import steps
from bench.participants import DEPARTMENT, GRIDS, sign_in_participants
from chassis.data.migrate import list_revisions
from contracts.department import CompleteOrder, SignOrder
from demo.departments import Departments
from demo.http_client import Client, RefusedError
from ops.cell import PROCESSES
from ops.ports import LOOPBACK
from services.registry.demo import PASSWORD
from tests.support.compose import Compose
from tests.support.toy.process import eventually

API, KEYS = "/api/v1", "/keys/qiaotou-keys.json"
WITHIN_S = 120
MIGRATION = """from alembic import op
revision, down_revision = "next", "{last}"
def upgrade(): op.execute("CREATE TABLE of_the_next_release ()")
"""


@pytest.fixture
def compose(tmp_path: Path) -> Iterator[Compose]:
    made = Compose(tmp_path)
    (made.checkout / "ops" / "stray-keys.json").touch()
    made.run("build")
    yield made
    made.remove()


def test_a_demo_closes_cases_through_a_restart_a_restore_and_an_upgrade(compose: Compose) -> None:
    compose.up()
    files = compose.run("exec", "-T", "gateway", "ls", "-A", "/app/", "/app/ops").split()
    assert "container.py" in files
    assert not {"tests", ".git", ".env", "stray-keys.json"} & set(files)
    assert "<html" in requests.get(_base(compose), timeout=60).text
    assert len(_get(compose, "dispatcher", "/cases?limit=100")["items"]) > 30
    assert [vote["state"] for vote in _get(compose, "resident", "/votes")["items"]] == ["open"]
    first = _close_a_case(compose)
    eventually(lambda: _observed(compose) >= set(PROCESSES), within_s=WITHIN_S, every_s=2)

    compose.run("restart")
    eventually(lambda: _unhealthy(compose) == [], within_s=600, every_s=5)
    _check_archived(compose, first)
    second = _close_a_case(compose)

    backup = _nightly_backup(compose)
    lost = _close_a_case(compose)
    # With --rm, podman 4.3 reports every exit code as 0.
    restore = ("run", "restore", backup, "--keys", KEYS)
    assert "is running" in compose.run(*restore, "--replace", "--yes", code=1)
    compose.run("down")
    assert "not empty" in compose.run(*restore, code=1)
    compose.run(*restore, "--replace", "--yes")
    compose.up()
    _check_archived(compose, first)
    _check_archived(compose, second)
    with pytest.raises(RefusedError, match="404"):
        _get(compose, "archivist", f"/cases/{lost}")
    third = _close_a_case(compose)

    migration = MIGRATION.format(last=max(list_revisions("services.notify.migrations")))
    (compose.checkout / "services/notify/migrations/versions/next.py").write_text(migration)
    compose.run("build")
    compose.run("down")
    compose.up()
    compose.run(
        "exec", "-T", "postgres", "psql", "-Upostgres", "-cTABLE of_the_next_release", "qiaotou_notify"
    )
    _check_archived(compose, third)
    _close_a_case(compose)


def test_a_district_with_more_processes_comes_back_on_a_new_machine(compose: Compose) -> None:
    files = "docker-compose.yml:deploy/docker-compose.more.yml:docker-compose.override.yml"
    compose.set(QIAOTOU_MODE="production", COMPOSE_FILE=files)
    password = "a sentence for the first day"
    init = ("qiaotou", "init", "--keys", KEYS, "--password-file", "-")
    compose.run("run", "--rm", "-T", "-v", f"{compose.keys}:/keys", "prepare", *init, typed=password)
    backup = _nightly_backup(compose)
    assert _sign_in(compose, "admin", password)["code"] == "second_factor_needed"
    assert "token" not in _sign_in(compose, "dispatcher", PASSWORD)

    compose.run("exec", "-T", "backup", "qiaotou", "backup", "/backups/before", "--keys", KEYS)
    compose.run("down", "--volumes")
    compose.change_passwords()
    compose.run("run", "--rm", "restore", backup, "--keys", KEYS)
    compose.up()
    assert _sign_in(compose, "admin", password)["code"] == "second_factor_needed"
    assert "admin" in compose.run("run", "--rm", "--no-deps", "prepare", "qiaotou", "account", "list").split()


def _nightly_backup(compose: Compose) -> str:
    """Turn the nightly backups on; return the first one, once the gateway knows of it."""
    compose.set(COMPOSE_PROFILES="backup")
    compose.up()
    (made,) = eventually(lambda: list(compose.backups.glob("[0-9]*")), within_s=300, every_s=1)
    read = ("exec", "-T", "gateway", "find", "/cell/run", "-name", "last-backup")
    eventually(lambda: "last-backup" in compose.run(*read), within_s=WITHIN_S, every_s=5)
    return f"/backups/{made.name}"


def _close_a_case(compose: Compose) -> str:
    """Take a case from report to archive, with a department that uses the published port; return its id."""
    text = compose.run("run", "--rm", "--no-deps", "prepare", "cat", f"/cell/departments/{DEPARTMENT}.env")
    settings = dict(line[7:].split("=", 1) for line in text.splitlines() if line.startswith("export "))
    people, grid = sign_in_participants(LOOPBACK, compose.ports["http"], PASSWORD, settings), GRIDS[0]
    department = Departments({DEPARTMENT: people.department_amqp}, lambda *_: None)
    department.start()
    try:
        with closing(_client(compose)) as client:
            case = str(steps.report(client, people, grid)["case_id"])
            order = department.wait_for_order(DEPARTMENT, case, 1, within_s=WITHIN_S)
            department.send(DEPARTMENT, SignOrder.type, order, {"order_id": order})
            department.wait_for_answers(within_s=WITHIN_S)
            result = steps.hand_in(client, people, order)
            said = {"order_id": order, "result_id": result["result_id"], "result_sha256": result["sha256"]}
            department.send(DEPARTMENT, CompleteOrder.type, order, said)
            department.wait_for_answers(within_s=WITHIN_S)
            path, worker = f"{API}/cases/{case}", people.workers[grid]
            eventually(lambda: client.get(path, token=worker)["state"] == "answered", within_s=WITHIN_S)
            client.post(f"{path}/checks", {"evidence": [people.photos_after[grid]]}, token=worker)
            visit = {"resolved": True, "score": 5, "channel": "phone"}
            client.post(f"{path}/visits/satisfied", visit, token=people.clerks["c01"])
            client.post(f"{path}/archive", {}, token=people.archivist)
    finally:
        department.stop()
    _check_archived(compose, case)
    return case


def _check_archived(compose: Compose, case: str) -> None:
    assert _get(compose, "archivist", f"/cases/{case}")["state"] == "archived"
    photo = _get(compose, "clerk-c01", f"/cases/{case}/evidence")["items"][0]
    shown = requests.get(_base(compose) + photo["url"], timeout=60)
    assert shown.content[:2] == b"\xff\xd8"


def _unhealthy(compose: Compose) -> list[str]:
    """Return the containers that are neither healthy nor done."""
    found = map(json.loads, compose.run("ps", "--all", "--format=json").splitlines())
    return [
        each["Service"]
        for each in found
        if each["Health"] != "healthy" and (each["State"], each["ExitCode"]) != ("exited", 0)
    ]


def _observed(compose: Compose) -> set[str]:
    url = f"http://{LOOPBACK}:{compose.ports['prometheus']}/api/v1/query?query=up==1"
    return {each["metric"].get("process") for each in requests.get(url, timeout=60).json()["data"]["result"]}


def _get(compose: Compose, login: str, path: str) -> dict[str, Any]:
    with closing(_client(compose)) as client:
        token = client.post(f"{API}/sessions", {"login": login, "password": PASSWORD})["token"]
        return client.get(API + path, token=token)


def _sign_in(compose: Compose, login: str, password: str) -> Any:
    body = {"login": login, "password": password}
    return requests.post(f"{_base(compose)}{API}/sessions", json=body, timeout=60).json()


def _client(compose: Compose) -> Client:
    return Client(LOOPBACK, compose.ports["http"], retry_for_s=WITHIN_S)


def _base(compose: Compose) -> str:
    return f"http://{LOOPBACK}:{compose.ports['http']}"
