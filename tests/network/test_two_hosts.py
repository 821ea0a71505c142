"""docs/operator/two-hosts.md, followed in network namespaces; then one host is lost under load."""

import hashlib
import os
import re
import secrets
import subprocess
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

import psycopg
import pytest
import requests

from ops import settings
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK, pick_free
from ops.program import RunningProgram
from ops.servers.postgres import PostgresServer
from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_photo, a_report, eventually
from tests.support.cells import own_cell
from tests.support.namespaces import Host, Network, network
from tests.support.nginx import nginx
from tests.support.one_case import take_to_the_archive
from tests.support.waiting import looks
from tools.fault.cluster.nodes import Cluster

pytestmark = [pytest.mark.slow, pytest.mark.extended]

GUIDE = REPOSITORY / "docs/operator/two-hosts.md"
CLIENTS, REPORTS, WITHIN_S = 4, 30, 180
TUS = {"Tus-Resumable": "1.0.0", "Content-Type": "application/offset+octet-stream"}


class Site:
    """Two hosts, and the guide with their addresses."""

    def __init__(self, folder: Path, hosts: tuple[Host, ...]) -> None:
        self.folder, self.hosts, self.port, self.proxy = folder, hosts, pick_free(), ""
        (folder / "storage").mkdir()
        here = {
            "/srv/qiaotou": str(folder / "storage"),
            "10.0.0.11": hosts[0].address,
            "10.0.0.12": hosts[1].address,
            ":8480": f":{self.port}",
        }
        self._guide = GUIDE.read_text("utf-8")
        for example, value in here.items():
            assert example in self._guide
            self._guide = self._guide.replace(example, value)

    def block(self, heading: str) -> str:
        """Return the first code block of a section."""
        return self._guide.split(f"## {heading}\n")[1].split("```")[1]

    def run(self, host: Host, script: str) -> str:
        done = subprocess.run(
            host.command("sh", "-ec", script),
            cwd=REPOSITORY,
            env=os.environ | {"QIAOTOU_FOLDER": str(self.folder / host.name)},
            capture_output=True,
            text=True,
            check=False,
            timeout=900,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def district(self, host: Host) -> District:
        """Return the district as it is reached at one host, without the proxy."""
        return District(Cell(self.folder / host.name), self.folder)


@contextmanager
def postgresql(cell: Cell, lan: Network) -> Iterator[str]:
    """Run PostgreSQL without a proxy, which would hide a lost host from it; give its URL."""
    server = PostgresServer(cell)
    program = server.prepare()
    for name, line in {
        "postgresql.conf": f"listen_addresses = '{LOOPBACK},{lan.address}'",
        "pg_hba.conf": f"host all all {lan.subnet} scram-sha-256",
    }.items():
        with (server.data / name).open("a") as file:
            print(line, file=file)
    running = RunningProgram(program, cell.logs / "postgres.log")
    try:
        server.wait(running.check)
        yield server.url.replace(LOOPBACK, lan.address)
    finally:
        running.stop()


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with ExitStack() as stack:
        servers = stack.enter_context(own_cell("servers"))
        lan = stack.enter_context(network(hosts=2))
        site = Site(servers.folder.parent, lan.hosts)
        cluster = Cluster(site.folder, address=lan.address)
        stack.enter_context(cluster.running())
        port = pick_free()
        site.proxy = f"https://{LOOPBACK}:{port}"
        first, second = lan.hosts
        cell = Cell(site.folder / first.name)
        given = {
            "DATABASE_URL": stack.enter_context(postgresql(servers, lan)),
            "QIAOTOU_ARGON2": "1,1024,1",
            "QIAOTOU_DEPARTMENTS_API": site.proxy,
        }
        settings.save(cell, given | cluster.environment())
        cell.save_mode("test")
        cell.restore_ports({"gateway": site.port})
        site.run(first, site.block("1. Share the cell"))
        listed = site.run(second, site.block("2. Join it"))
        assert len(re.findall(rf":{site.port}\W+running", listed)) == 2, listed
        upstream = site.block("3. Name both in the proxy")
        proxy = stack.enter_context(nginx(site.folder, "http://qiaotou", port=port, preamble=upstream))
        patch = stack.enter_context(pytest.MonkeyPatch.context())
        for name in ("REQUESTS_CA_BUNDLE", "SSL_CERT_FILE"):
            patch.setenv(name, str(proxy.certificate))
        yield site


def headers(token: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {token}", "Idempotency-Key": secrets.token_hex(16)}


class Load:
    """Clients that report with photos, and repeat unanswered requests. `accepted` has each case's photo."""

    def __init__(self, base: str, token: str) -> None:
        self._base, self._token = base, token
        self._stopping = threading.Event()
        self.accepted: dict[str, dict[str, Any]] = {}
        self.repeats = 0

    @contextmanager
    def running(self) -> Iterator[None]:
        with ThreadPoolExecutor(CLIENTS) as pool:
            clients = [pool.submit(self._report) for _ in range(CLIENTS)]
            try:
                yield
            finally:
                self._stopping.set()
                for each in clients:
                    each.result()

    def wait_for_more(self) -> None:
        wanted = len(self.accepted) + REPORTS
        eventually(lambda: len(self.accepted), lambda number: number >= wanted, WITHIN_S)

    def _report(self) -> None:
        while not self._stopping.is_set():
            photo = self._post("/media", files={"file": ("a.jpg", a_photo(f"#{secrets.token_hex(3)}"))})
            self.accepted[self._post("/cases", json=a_report(evidence=[photo["media_id"]]))["case_id"]] = (
                photo
            )

    def _post(self, path: str, **content: Any) -> dict[str, Any]:
        same = headers(self._token)
        for _ in looks(WITHIN_S, every_s=0.2):
            with suppress(requests.ConnectionError, requests.Timeout):
                answer = requests.post(f"{self._base}/api/v1{path}", headers=same, timeout=15, **content)
                if answer.status_code not in {502, 503, 504}:
                    assert answer.status_code == 201, answer.text
                    return answer.json()
            self.repeats += 1
        raise AssertionError(f"{path} was never accepted")


def column(district: District, service: str, query: str) -> list[str]:
    with psycopg.connect(district.database(service)) as connection:
        return sorted(str(value) for (value,) in connection.execute(query))


def cases(district: District) -> list[str]:
    return column(district, "intake", "SELECT case_id FROM cases")


def lease_holders(district: District) -> list[str]:
    """Return the address with the lease of intake's timers; its role cannot see the relay's session."""
    query = (
        "SELECT host(client_addr) FROM pg_locks JOIN pg_stat_activity USING (pid) "
        "WHERE locktype = 'advisory' AND state = 'idle' AND datname = current_database()"
    )
    return column(district, "intake", query)


def alerts(district: District) -> set[str]:
    return {each["alert"] for each in district.person("operator").get("/operations").json()["problems"]}


def test_pages_on_both_hosts_hear_of_every_change(site: Site) -> None:
    districts = [site.district(each) for each in site.hosts]
    worker = districts[0].person(WORKER)
    with ExitStack() as stack:
        streams = []
        for each in districts:
            opened = http_client.get(
                f"{each.base}/api/v1/changes", headers=headers(worker.token), stream=True
            )
            streams.append(stack.enter_context(opened).iter_lines(chunk_size=1, decode_unicode=True))
            next(streams[-1])
        for _ in range(4):
            case_id = worker.post("/cases", a_report(evidence=[worker.photo()])).json()["case_id"]
            assert all(any(case_id in line for line in lines) for lines in streams)


def test_no_report_or_photo_is_lost_with_a_host(site: Site) -> None:
    first, second = site.hosts
    lost, survivor = site.district(first), site.district(second)
    token, earlier, photo = lost.person(WORKER).token, cases(survivor), a_photo("blue")
    earlier_uploads = survivor.count("gateway", "uploads")
    unfinished = http_client.post(
        f"{lost.base}/api/v1/uploads",
        data=photo[:500],
        headers=headers(token) | TUS | {"Upload-Length": str(len(photo))},
    ).json()["upload_id"]
    load = Load(site.proxy, token)
    with load.running():
        load.wait_for_more()
        eventually(lambda: lease_holders(survivor), lambda holders: first.address in holders)
        assert not alerts(survivor) & {"HostDown", "RelayWithoutLeader"}
        first.unplug()
        first.kill()
        lost_at = time.monotonic()
        load.wait_for_more()
        print(f"{REPORTS} more reports after {time.monotonic() - lost_at:.0f} s")
    eventually(lambda: lease_holders(survivor), lambda holders: holders == [second.address])
    print(f"Leases after {time.monotonic() - lost_at:.0f} s")
    print(f"{len(load.accepted)} reports, {load.repeats} repeated requests")

    assert load.repeats
    expected = sorted([*earlier, *load.accepted])
    assert cases(survivor) == expected
    eventually(lambda: column(survivor, "dispatch", "SELECT case_id FROM work_order"), expected.__eq__)
    assert survivor.count("gateway", "uploads") == earlier_uploads + len(load.accepted)
    worker = survivor.person(WORKER)
    for case_id, stored in load.accepted.items():
        (evidence,) = worker.get(f"/cases/{case_id}/evidence").json()["items"]
        content = worker.get(evidence["url"].partition("/api/v1")[2]).content
        assert hashlib.sha256(content).hexdigest() == stored["sha256"]

    with http_client.Client() as client:
        rest = headers(token) | TUS | {"Upload-Offset": "500"}
        assert client.patch(f"{site.proxy}/api/v1/uploads/{unfinished}", data=photo[500:], headers=rest).ok
    assert worker.get(f"/uploads/{unfinished}").json()["media"]
    oldest = next(iter(load.accepted))
    survivor.handle("CGJ", oldest)
    worker.case_when(oldest, "answered")
    assert take_to_the_archive(site.proxy)["state"] == "archived"
    eventually(lambda: alerts(survivor), lambda names: "HostDown" in names)

    first.plug_in()
    site.run(first, site.block("When a host is lost"))
    assert take_to_the_archive(lost.base)["state"] == "archived"
    eventually(lambda: alerts(survivor), lambda names: "HostDown" not in names)
