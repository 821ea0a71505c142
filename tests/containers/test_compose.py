"""The commands of docs/operator/containers.md, on Docker's engine or else on podman."""

import json
import re
import secrets
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
import requests

from chassis.data.migrate import list_revisions
from contracts.department import CompleteOrder, SignOrder
from demo.departments import Departments
from demo.http_client import Client, RefusedError
from gateway.backup_records import OFFSITE
from ops.cell import PROCESSES
from ops.ports import LOOPBACK
from services.registry.demo import PASSWORD
from tests.support.compose import Compose, has_docker
from tests.support.podman import Podman, start_podman
from tests.support.sshd import sftp_server
from tests.support.toy.process import eventually
from tools.bench import steps
from tools.bench.participants import DEPARTMENT, GRIDS, sign_in_participants

API, RECORD = "/api/v1", "/cell/log/last-backup"
WITHIN_S = 120
PREVIOUS_RELEASE = "2aa103c"
# With --rm, podman 4.3 reports every exit code as 0.
IN_PREPARE = ("run", "--no-deps", "prepare")
IN_BACKUP = ("exec", "-T", "backup")
# A superuser can switch off the trigger that protects the entries.
REMOVE_LAST_ENTRY = """
SET session_replication_role = replica;
WITH link AS (DELETE FROM audit_link WHERE position = (SELECT max(position) FROM audit_link) RETURNING entry)
DELETE FROM account_entry WHERE position = (SELECT entry FROM link)
"""
FREEZE = "import psutil; psutil.Process(1).children()[0].suspend()"
GRAFANA_PASSWORD = "/settings/grafana/password"
MIRROR = "http://127.0.0.1:8000/"
ASK_AN_EMPTY_MIRROR = f"""
cd "$(mktemp -d)"
python -m http.server --bind 127.0.0.1 8000 &
until curl --silent --output /dev/null {MIRROR}; do sleep 0.2; done
sh -e /opt/use_mirror.sh {MIRROR}
apt-get update
pip download --disable-pip-version-check flask || true
"""
MIGRATION = """from alembic import op
revision, down_revision = "next", "{last}"
def upgrade(): op.execute("CREATE TABLE of_the_next_release ()")
"""


@pytest.fixture(scope="module")
def podman(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Podman | None]:
    if has_docker():
        yield None
        return
    with start_podman(tmp_path_factory.mktemp("engine")) as engine, engine.network():
        yield engine


@pytest.fixture
def compose(tmp_path: Path, podman: Podman | None) -> Iterator[Compose]:
    made = Compose(tmp_path, podman)
    (made.checkout / "ops" / "stray-keys.json").touch()
    made.build()
    yield made
    made.remove()


def test_a_cell_with_every_default_loses_its_databases_and_comes_back_from_its_own_backup(
    compose: Compose,
) -> None:
    compose.up()
    case = _close_a_case(compose)
    text = _get(compose, "archivist", f"/cases/{case}")["text"]
    vote = _cast_a_secret_ballot(compose)
    compose.run(*IN_BACKUP, "qiaotou", "clock", "advance", "1h")
    _wait_for_backup(compose)
    compose.run(*IN_BACKUP, "sh", "-c", f"date -Iseconds -d '1 hour ago' | tr -d '\\n' >{RECORD}")
    _wait_for_backup(compose, since=datetime.now(UTC) - timedelta(minutes=1))
    assert re.search(r"Backups: [2-9]", compose.run(*IN_BACKUP, "qiaotou", "backup", "list"))
    assert "secret votes: 1." in compose.run(*IN_BACKUP, "qiaotou", "backup", "check")
    assert "exec backup" in compose.run(*IN_PREPARE, "qiaotou", "backup", code=1)
    search = ("run", "--entrypoint=grep", "restore", "-rlF", f"-e{text[-12:]}", f"-e{text[:4]}")
    compose.run(*search, "/cell/postgres")
    compose.run(*search, "/cell/backups", code=1)
    lost = _close_a_case(compose)
    assert "is running" in compose.run("run", "restore", "--replace", "--yes", code=1)

    compose.remove_volumes("postgres", "rabbitmq")
    assert "outside them" in compose.run("run", "restore", "--trial", "--replace", code=1)
    said = compose.run("run", "-T", "restore", "--replace", typed="y\n")
    assert "docker compose up" in said
    assert "AMQP_URI" not in said
    compose.up()
    _check_archived(compose, case)
    assert _get(compose, "archivist", f"/cases/{case}")["text"] == text
    with pytest.raises(RefusedError, match="404"):
        _get(compose, "archivist", f"/cases/{lost}")
    assert _get(compose, "resident", vote)["state"] == "open"
    _close_a_case(compose)
    compose.run(*IN_BACKUP, "qiaotou", "backup")


def test_a_demo_closes_cases_through_a_restart_a_hang_a_restore_and_an_upgrade(compose: Compose) -> None:
    compose.up()
    files = compose.run("exec", "-T", "gateway", "ls", "-A", "/app/", "/app/ops").split()
    assert "container.py" in files
    assert not {"tests", ".git", ".env", "stray-keys.json"} & set(files)
    assert "<html" in requests.get(_base(compose), timeout=60).text
    assert len(_get(compose, "dispatcher", "/cases?limit=100")["items"]) > 30
    first = _close_a_case(compose)
    eventually(lambda: _observed(compose) >= set(PROCESSES), within_s=WITHIN_S, every_s=2)

    compose.run("restart", "--timeout", "300")
    eventually(lambda: _unhealthy(compose) == [], within_s=600, every_s=5)
    _check_archived(compose, first)
    compose.run("exec", "-T", "dispatch", "python", "-c", FREEZE)
    read_log = ("exec", "-T", "gateway", "cat", "/cell/log/dispatch.log")
    eventually(lambda: "process.hung" in compose.run(*read_log), within_s=180, every_s=10)
    second = _close_a_case(compose)

    vote = _cast_a_secret_ballot(compose)
    compose.run(*IN_BACKUP, "qiaotou", "backup")
    compose.remove_volumes("vote-keys")
    assert "not empty" in compose.run("run", "restore", code=1)
    compose.run("run", "restore", "--replace", "--yes")
    compose.up()
    _check_archived(compose, first)
    _check_archived(compose, second)
    assert _get(compose, "resident", vote)["state"] == "open"
    compose.run("exec", "-T", "governance", "sh", "-c", "cat /cell/vote-keys/* >/dev/null")
    third = _close_a_case(compose)

    migration = MIGRATION.format(last=max(list_revisions("services.notify.migrations")))
    (compose.checkout / "services/notify/migrations/versions/next.py").write_text(migration)
    compose.build()
    compose.run("down")
    _check_logs_are_kept(compose)
    compose.up()
    compose.run(
        "exec", "-T", "postgres", "psql", "-Upostgres", "-cTABLE of_the_next_release", "qiaotou_notify"
    )
    _check_archived(compose, third)
    _close_a_case(compose)


def test_a_district_with_more_processes_comes_back_on_a_new_machine(compose: Compose, tmp_path: Path) -> None:
    files = "docker-compose.yml:deploy/docker-compose.more.yml:docker-compose.override.yml"
    compose.set(QIAOTOU_MODE="production", COMPOSE_FILE=files)
    password = "a sentence for the first day"
    init = ("qiaotou", "init", "--keys", "/keys/qiaotou-keys.json", "--password-file", "-")
    compose.run("run", "--rm", "-T", "-v", f"{compose.keys}:/keys", "prepare", *init, typed=password)
    compose.up()
    _wait_for_backup(compose)
    assert _sign_in(compose, "admin", password)["code"] == "second_factor_needed"
    assert "token" not in _sign_in(compose, "dispatcher", PASSWORD)
    assert not _is_offsite(compose)

    with sftp_server(tmp_path, compose.find_host_address()) as server:
        source = ("--keys", f"{server}{tmp_path}/far-keys", "--ssh-key", "/dev/stdin")
        setup = ("qiaotou", "backup", "setup", f"{server}{tmp_path}/far-backups", *source)
        said = compose.run(*IN_BACKUP, *setup, typed=(tmp_path / "first").read_text())
        assert "docker compose run --rm -T restore --live" in said
        assert _is_offsite(compose)

        compose.run("--profile=*", "down", "--volumes")
        compose.change_passwords()
        key = (tmp_path / "second").read_text()
        assert "add --live" in compose.run("run", "-T", "restore", *source, typed=key, code=1)
        compose.run("run", "-T", "restore", "--live", *source, typed=key)
        compose.up()
        _wait_for_backup(compose)
        eventually(lambda: _is_offsite(compose), within_s=WITHIN_S, every_s=5)
    assert _sign_in(compose, "admin", password)["code"] == "second_factor_needed"
    assert "admin" in compose.run("run", "--rm", "--no-deps", "prepare", "qiaotou", "account", "list").split()
    _check_audit_finds_a_shortened_chain(compose)


def test_the_volumes_settings_and_backups_of_the_previous_release_open(compose: Compose) -> None:
    compose.check_out(PREVIOUS_RELEASE)
    compose.set(QIAOTOU_IMAGE="qiaotou:test-released", COMPOSE_PROFILES="backup")
    compose.back_up_to_folders()
    compose.build()
    compose.up()
    cases = _get(compose, "dispatcher", "/cases?state=archived&limit=5")["items"]
    assert cases
    (old,) = eventually(lambda: list(compose.backups.glob("[0-9]*")), within_s=300, every_s=1)

    compose.check_out(None)
    compose.set(QIAOTOU_IMAGE="qiaotou:test")
    compose.build()
    compose.run("down")
    compose.set(RABBITMQ_VERSION="4.3")
    compose.run("up", "--detach", "--wait", "rabbitmq")
    compose.run("exec", "-T", "rabbitmq", "rabbitmqctl", "enable_feature_flag", "all")
    compose.set(RABBITMQ_VERSION="")
    compose.up()
    for case in cases:
        assert _get(compose, "archivist", f"/cases/{case['case_id']}")["state"] == "archived"
    _close_a_case(compose)
    assert "intact" in compose.run(*IN_PREPARE, "qiaotou", "audit")
    password = compose.run("run", "--rm", "--no-deps", "--entrypoint=cat", "grafana", GRAFANA_PASSWORD)
    assert re.search(r"(?m)^[0-9a-f]{32}$", password)
    _wait_for_backup(compose)
    assert (compose.backups / "snapshots").exists()

    compose.run("down", "--volumes", "--remove-orphans")
    keys = "/cell/backup-keys/qiaotou-keys.json"
    compose.run("run", "restore", f"/cell/backups/{old.name}", "--keys", keys, "--live")
    compose.up()
    for case in cases:
        _check_archived(compose, case["case_id"])
    _wait_for_backup(compose)


def test_two_settings_lead_every_download_to_a_mirror(compose: Compose) -> None:
    compose.set(QIAOTOU_IMAGE_MIRROR="images.example/hub", QIAOTOU_PACKAGE_MIRROR=MIRROR)
    services = compose.read_configuration()["services"]
    pulled = [each["image"] for each in services.values() if each.get("pull_policy") != "never"]
    assert len(pulled) == 4
    assert [image for image in pulled if not image.startswith("images.example/hub/")] == []
    assert services["prepare"]["build"]["args"] == {
        "QIAOTOU_IMAGE_MIRROR": "images.example/hub",
        "QIAOTOU_PACKAGE_MIRROR": MIRROR,
    }
    asked = compose.run("run", "--rm", "--no-deps", "--user=root", "prepare", "sh", "-c", ASK_AN_EMPTY_MIRROR)
    assert set(re.findall(r'"GET (\S+/(?:InRelease|flask/)) ', asked)) == {
        "/debian/dists/bookworm/InRelease",
        "/debian/dists/bookworm-updates/InRelease",
        "/debian-security/dists/bookworm-security/InRelease",
        "/pypi/simple/flask/",
        "/pypi/web/simple/flask/",
    }
    assert set(re.findall(r"https?://[\w.:]+", asked)) == {MIRROR.rstrip("/")}


def _check_logs_are_kept(compose: Compose) -> None:
    """Check the logs of containers that have been removed, which reach back to before the restore."""
    kept = compose.run(*IN_PREPARE, "find", "/cell/log", "-size", "+0", "-printf", "%f\\n").split()
    assert {f"{name}.log" for name in (*PROCESSES, "backup")} <= set(kept)
    assert compose.run(*IN_PREPARE, "cat", "/cell/log/relay.log").count("relay.started") >= 3
    read = ("run", "--rm", "--no-deps", "--entrypoint=sh")
    database = compose.run(*read, "postgres", "-c", "cat /var/log/postgresql/*")
    assert database.count("database system is shut down") >= 3
    assert "not properly shut down" not in database
    assert compose.run(*read, "rabbitmq", "-c", "cat /var/log/rabbitmq/*").count("startup complete") >= 3


def _check_audit_finds_a_shortened_chain(compose: Compose) -> None:
    """Remove the end of the chain after the container that logged its hash is gone."""
    psql = ("exec", "-T", "postgres", "psql", "-Upostgres", "-At", "qiaotou_registry")
    head = compose.run(*psql, "-cSELECT encode(hash, 'hex') FROM audit_link ORDER BY position DESC LIMIT 1")
    assert re.fullmatch(r"[0-9a-f]{64}\n", head)
    eventually(lambda: head.strip() in compose.run("logs", "registry"), within_s=WITHIN_S, every_s=2)
    compose.run("down")
    compose.run("up", "--detach", "--wait", "postgres")
    assert "intact" in compose.run(*IN_PREPARE, "qiaotou", "audit")
    compose.run(*psql, "-c", REMOVE_LAST_ENTRY)
    assert "noted earlier" in compose.run(*IN_PREPARE, "qiaotou", "audit", code=1)


def _wait_for_backup(compose: Compose, *, since: datetime | None = None) -> None:
    """Wait until the gateway knows of a backup that the schedule has made."""

    def is_made() -> bool:
        record = compose.run("exec", "-T", "gateway", "sh", "-c", f"cat {RECORD} 2>/dev/null || true")
        return bool(record) and (since is None or datetime.fromisoformat(record) > since)

    # The schedule rests for four minutes after a backup.
    eventually(is_made, within_s=600, every_s=10)


def _is_offsite(compose: Compose) -> bool:
    """Return whether the gateway sees the record that ends the alert `NoOffsiteBackup`."""
    return OFFSITE in compose.run("exec", "-T", "gateway", "ls", "/cell/log").split()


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


def _cast_a_secret_ballot(compose: Compose) -> str:
    """Vote as the demo's resident; return the vote's path."""
    with closing(_client(compose)) as client:
        token = client.post(f"{API}/sessions", {"login": "resident", "password": PASSWORD})["token"]
        (vote,) = (
            each for each in client.get(f"{API}/votes", token=token)["items"] if each["state"] == "open"
        )
        path = f"/votes/{vote['vote_id']}"
        (right,) = client.get(f"{API}{path}/entitlements", token=token)["items"]
        ballot = {"ballot_id": str(uuid4()), "choice": ["yes"], "nonce": secrets.token_hex(32)}
        client.post(f"{API}{path}/ballots", ballot | {"entitlement_id": right["entitlement_id"]}, token=token)
    return path


def _check_archived(compose: Compose, case: str) -> None:
    assert _get(compose, "archivist", f"/cases/{case}")["state"] == "archived"
    photo = _get(compose, "dispatcher", f"/cases/{case}/evidence")["items"][0]
    shown = requests.get(_base(compose) + photo["url"], timeout=60)
    assert shown.content.startswith((b"\xff\xd8", b"%PDF"))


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
