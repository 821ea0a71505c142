"""A client of a fault run repeats a request until the answer is definite, and records every attempt."""

import threading
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from demo.http_client import RefusedError
from tools.fault.history import CLIENTS, Log, Outcome, read_entries
from tools.fault.load import recording_client as module
from tools.fault.load.recording_client import GivenUpError, LongestWait, RecordingClient, Request

REQUEST = Request("r0000007", "report", "worker-c01-g01", "token", "/api/v1/cases", {"grid": "c01-g01"})
HANG_UP = 0


class Gateway(ThreadingHTTPServer):
    """Answers with the given statuses in order; 0 closes the connection without an answer."""

    def __init__(self, statuses: list[int]) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.statuses = statuses
        self.keys: list[str] = []


class _Handler(BaseHTTPRequestHandler):
    server: Gateway
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # Head and body at once: else each answer waits 40 ms for an acknowledgement.

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.keys.append(self.headers["Idempotency-Key"])
        status = self.server.statuses.pop(0)
        if status == HANG_UP:
            self.close_connection = True
            return
        body = b'{"case_id": "c-1"}' if status < 400 else b'{"code": "unavailable"}'
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - the base class names it so
        """Say nothing."""


@contextmanager
def gateway(*statuses: int) -> Iterator[Gateway]:
    server = Gateway(list(statuses))
    thread = threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True)
    thread.start()
    try:
        yield server
    finally:
        server.shutdown()
        server.server_close()
        thread.join(5)


@contextmanager
def a_client(
    server: Gateway,
    folder: Path,
    *,
    longest: LongestWait | None = None,
    is_stopped: bool = False,
    on_unexpected: Callable[[str], None] = lambda _words: None,
) -> Iterator[RecordingClient]:
    longest = longest or LongestWait()
    with (
        closing(Log(folder / CLIENTS)) as log,
        closing(
            RecordingClient(server.server_port, log, longest, lambda: is_stopped, on_unexpected=on_unexpected)
        ) as made,
    ):
        yield made


@pytest.fixture(autouse=True)
def short_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "_FIRST_PAUSE_S", 0.01)


def outcomes(folder: Path) -> list[tuple[Outcome, int, int]]:
    return [(each.outcome, each.attempt, each.status) for each in read_entries(folder)]


def test_every_attempt_has_the_same_key_and_is_recorded(tmp_path: Path) -> None:
    with gateway(503, HANG_UP, 504, 201) as server, a_client(server, tmp_path) as client:
        assert client.post(REQUEST) == {"case_id": "c-1"}
        assert server.keys == ["r0000007"] * 4
    assert outcomes(tmp_path) == [
        (Outcome.INVOKE, 1, 0),
        (Outcome.FAIL, 1, 503),
        (Outcome.INVOKE, 2, 0),
        (Outcome.UNKNOWN, 2, 0),
        (Outcome.INVOKE, 3, 0),
        (Outcome.UNKNOWN, 3, 504),
        (Outcome.INVOKE, 4, 0),
        (Outcome.OK, 4, 201),
    ]
    assert [each.case_id for each in read_entries(tmp_path)][-1] == "c-1"


@pytest.mark.parametrize(("status", "reports"), [(500, 1), (502, 1), (503, 0), (504, 0), (422, 0)])
def test_an_internal_error_of_the_gateway_is_reported(tmp_path: Path, status: int, reports: int) -> None:
    unexpected: list[str] = []
    with (
        gateway(status, 201) as server,
        a_client(server, tmp_path, on_unexpected=unexpected.append) as client,
        suppress(RefusedError),
    ):
        client.post(REQUEST)
    assert unexpected == [f"report: {status} RefusedError"] * reports


def test_a_definite_refusal_is_final(tmp_path: Path) -> None:
    with gateway(422) as server, a_client(server, tmp_path) as client, pytest.raises(RefusedError):
        client.post(REQUEST)
    assert outcomes(tmp_path) == [(Outcome.INVOKE, 1, 0), (Outcome.FAIL, 1, 422)]


def test_no_request_is_repeated_after_the_end_of_the_run(tmp_path: Path) -> None:
    with (
        gateway(503) as server,
        a_client(server, tmp_path, is_stopped=True) as client,
        pytest.raises(GivenUpError),
    ):
        client.post(REQUEST)


def test_the_longest_wait_is_kept(tmp_path: Path) -> None:
    longest = LongestWait()
    with gateway(201) as server, a_client(server, tmp_path, longest=longest) as client:
        client.post(REQUEST)
    assert longest.seconds > 0
    assert longest.what == "report, 201"
    longest.record(0.0, "less")
    assert longest.what == "report, 201"
