"""The slow line of the phone's benchmark. A busy machine only makes it slower, so these are lower bounds."""

import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from ops.ports import LOOPBACK
from tools.bench.browser.slow_line import open_slow_line

BODY = bytes(range(250)) * 40


class OneFile(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(BODY)))
        self.end_headers()
        self.wfile.write(BODY)


@pytest.fixture
def port() -> Iterator[int]:
    with ThreadingHTTPServer((LOOPBACK, 0), OneFile) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server.server_port
        server.shutdown()


def download(port: int) -> bytes:
    with closing(HTTPConnection(LOOPBACK, port, timeout=60)) as connection:
        connection.request("GET", "/")
        return connection.getresponse().read()


def test_a_request_on_a_new_connection_takes_two_round_trips(port: int) -> None:
    with open_slow_line(port, kbit_per_s=100_000, round_trip_s=0.2) as slow:
        began = time.monotonic()
        assert download(slow) == BODY
        assert time.monotonic() - began >= 0.4


def test_connections_share_the_speed_of_the_line(port: int) -> None:
    with open_slow_line(port, kbit_per_s=400, round_trip_s=0) as slow, ThreadPoolExecutor(3) as pool:
        began = time.monotonic()
        assert list(pool.map(download, [slow] * 3)) == [BODY] * 3
        assert time.monotonic() - began >= 3 * len(BODY) * 8 / 400_000
