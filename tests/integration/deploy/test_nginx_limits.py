"""nginx, set up by the guides, keeps open pages out of a report's way, and secrets out of its logs."""

import re
import socket
import ssl
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from chassis.open_files import raise_open_file_limit
from gateway.live.open_streams import MAX_STREAMS, RESIDENTS_SHARE
from ops.cell import REPOSITORY
from ops.ports import LOOPBACK, pick_free
from ops.waiting import wait_until
from tests.support.nginx import LIMITS_SCRIPT, MAIN_FILE, SITE_FILE, nginx

STREAM, QUERY, REPORT = "GET /api/v1/changes", "GET /api/v1/cases", "POST /api/v1/cases"
OFFICE, OTHER = "127.0.0.2", "127.0.0.3"
LIMITS = {
    name: int(most) for name, most in re.findall(r"limit_conn qiaotou_(\w+) (\d+)", SITE_FILE.read_text())
}


class Site:
    """nginx before a gateway that begins each answer and never ends it."""

    def __init__(self, folder: Path, stack: ExitStack) -> None:
        self._stack, self._port = stack, pick_free()
        self.gateway = stack.enter_context(socket.create_server((LOOPBACK, 0)))
        self.gateway.settimeout(30)
        upstream = f"http://{LOOPBACK}:{self.gateway.getsockname()[1]}"
        # This gateway sends no heartbeats.
        patient = "proxy_read_timeout 1h;"
        self.proxy = stack.enter_context(nginx(folder, upstream, port=self._port, preamble=patient))
        self._tls = ssl.create_default_context(cafile=self.proxy.certificate)

    def hold(self, request: str, address: str, *, times: int = 1) -> None:
        """Send requests that must reach the gateway, and leave them open."""
        for _ in range(times):
            self.send(request, address)
            passed = self._stack.enter_context(self.gateway.accept()[0])
            passed.sendall(b"HTTP/1.1 200 OK\r\nX-Accel-Buffering: no\r\n\r\n:")

    def send(self, request: str, address: str, *, fields: str = "") -> ssl.SSLSocket:
        plain = socket.create_connection((LOOPBACK, self._port), 30, (address, 0))
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        client = self._stack.enter_context(self._tls.wrap_socket(plain, server_hostname=LOOPBACK))
        client.sendall(f"{request} HTTP/1.1\r\nHost: {LOOPBACK}\r\n{fields}\r\n".encode())
        return client

    def is_refused(self, request: str, address: str) -> bool:
        return self.send(request, address).recv(100).startswith(b"HTTP/1.1 503")


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    raise_open_file_limit()
    with ExitStack() as stack:
        yield Site(tmp_path, stack)


@pytest.mark.extended
def test_an_office_that_has_all_its_streams_and_reads_open_can_still_report(site: Site) -> None:
    site.hold(QUERY, OFFICE, times=LIMITS["reads_of"])
    site.hold(STREAM, OFFICE, times=LIMITS["streams_of"])
    assert site.is_refused(STREAM, OFFICE)
    assert site.is_refused(QUERY, OFFICE)
    site.hold(REPORT, OFFICE)
    site.hold(STREAM, OTHER)
    site.hold(QUERY, OTHER, times=LIMITS["queries"] - LIMITS["reads_of"])
    assert site.is_refused(QUERY, OTHER)
    site.hold("GET /report", OTHER)
    site.hold(REPORT, OTHER)


def test_requests_that_fail_leave_no_search_and_no_link_to_a_file_in_any_log(
    site: Site, tmp_path: Path
) -> None:
    site.gateway.close()
    for request, fields, status in [
        ("GET /api/v1/files/secret?until=secret", "", 502),
        ("POST /api/v1/media?q=secret", "Content-Length: 999999999\r\n", 413),
        (f"{QUERY}?q=secret", "Referer: https://qiaotou.district.example/?q=secret\r\n", 502),
    ]:
        assert int(site.send(request, OFFICE, fields=fields).recv(100).split()[1]) == status
    (plain_port,) = re.findall(r"listen [\d.]+:(\d+);", (tmp_path / SITE_FILE.name).read_text())
    with socket.create_connection((LOOPBACK, int(plain_port)), 30) as plain:
        plain.sendall(f"{QUERY}?q=secret HTTP/1.0\r\n\r\n".encode())
        while plain.recv(4096):
            pass
    assert wait_until(
        lambda: re.search(f'"{QUERY}" 502 .* gateway=502', site.proxy.log.read_text()), seconds=30
    )
    logs = {each.name: "secret" in each.read_text() for each in tmp_path.glob("*.log")}
    assert logs == {"access.log": False, "error.log": False, "qiaotou.log": False}


@pytest.mark.usefixtures("site")
def test_one_worker_can_hold_all_that_is_admitted(tmp_path: Path) -> None:
    main = (tmp_path / MAIN_FILE.name).read_text()
    (files,), (connections,) = (
        re.findall(rf"worker_{name} (\d+);", main) for name in ("rlimit_nofile", "connections")
    )
    assert int(files) > int(connections) > 2 * (LIMITS["streams"] + LIMITS["queries"] + 1000)
    assert LIMITS["streams"] >= MAX_STREAMS * RESIDENTS_SHARE + LIMITS["streams_of"]
    assert subprocess.check_output(["sed", "-f", LIMITS_SCRIPT], input=main, text=True) == main


@pytest.mark.parametrize("guide", ["deployment.md", "going-live.zh-CN.md"])
def test_the_guides_set_nginx_up_as_the_tests_do(guide: str) -> None:
    text = (REPOSITORY / "docs/operator" / guide).read_text("utf-8")
    assert f"cp {SITE_FILE.relative_to(REPOSITORY)} /etc/nginx/conf.d/" in text
    assert f"sed -i -f {LIMITS_SCRIPT.relative_to(REPOSITORY)} {MAIN_FILE}" in text
