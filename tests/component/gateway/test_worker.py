"""How the gateway's worker serves connections, with small applications and without gunicorn's master."""

import errno
import os
import socket
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

import pytest
from gunicorn.config import Config

from gateway.server import worker as workers
from gateway.server.worker import Worker

LATER_S = 0.2
GET = b"GET /%s HTTP/1.1\r\nHost: x\r\n\r\n"
Application = Callable[[dict[str, Any], Any], Iterable[bytes]]


@pytest.fixture(autouse=True)
def _in_a_hurry(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(workers, "_CHECK_S", 0.05)
    monkeypatch.setattr(workers, "_STOPPING_S", 0.2)
    monkeypatch.setattr(workers, "POSTPONED_S", LATER_S)


def echo(environ: dict[str, Any], start: Any) -> Iterable[bytes]:
    """Answer with the path and the body."""
    body = environ["PATH_INFO"].encode() + environ["wsgi.input"].read()
    start("200 OK", [("Content-Length", str(len(body)))])
    return [body]


@contextmanager
def serving(application: Application, **settings: Any) -> Iterator[tuple[Worker, int]]:
    """Run a worker in a thread, and yield it with its port."""
    config = Config()
    for name, value in {"threads": 2, "graceful_timeout": 5, **settings}.items():
        config.settings[name].value = value
    signals, signalled = socket.socketpair()
    with socket.create_server(("127.0.0.1", 0)) as listener, signals, signalled:
        worker = Worker(1, os.getppid(), [listener], None, 30, config, None)
        worker.wsgi = application
        worker.PIPE = (signals.fileno(), signalled.fileno())
        worker.wait_fds = [listener, signals.fileno()]
        running = threading.Thread(target=worker.run)
        running.start()
        try:
            yield worker, listener.getsockname()[1]
        finally:
            stop(worker)
            running.join(timeout=20)
            worker.tmp.close()
        assert not running.is_alive()


def stop(worker: Worker) -> None:
    """Do what the worker does on SIGTERM."""
    worker.handle_exit(None, None)
    os.write(worker.PIPE[1], b"x")


@contextmanager
def connected(port: int) -> Iterator[socket.socket]:
    with socket.create_connection(("127.0.0.1", port), timeout=20) as client:
        yield client


def heard(client: socket.socket, *, end: bytes = b"") -> bytes:
    """Return what the server sends until this end, or until it closes the connection."""
    data = b""
    while not (end and data.endswith(end)) and (piece := client.recv(65536)):
        data += piece
    return data


def test_an_idle_connection_is_kept_for_a_while_and_then_closed() -> None:
    with serving(echo, keepalive=0.3) as (_, port), connected(port) as client:
        for path in (b"one", b"two"):
            client.sendall(GET % path)
            assert b"keep-alive" in heard(client, end=b"/" + path)
        started = time.monotonic()
        assert heard(client) == b""
        assert time.monotonic() - started > 0.2


def test_who_has_sent_a_request_in_time_is_answered_however_long_the_threads_are_busy(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(workers, "HEAD_S", 0.2)
    free = threading.Event()

    def busy(environ: dict[str, Any], start: Any) -> Iterable[bytes]:
        assert free.wait(20)
        return echo(environ, start)

    with serving(busy, threads=1) as (_, port), connected(port) as first, connected(port) as second:
        first.sendall(GET % b"first")
        time.sleep(0.1)
        second.sendall(GET % b"second")
        time.sleep(0.5)
        free.set()
        assert heard(first, end=b"/first")
        assert heard(second, end=b"/second")


def test_a_worker_that_stops_with_a_request_unanswered_says_where_it_hangs(
    capfd: pytest.CaptureFixture[str],
) -> None:
    entered, free = threading.Event(), threading.Event()

    def hanging(environ: dict[str, Any], start: Any) -> Iterable[bytes]:
        entered.set()
        assert free.wait(20)
        return echo(environ, start)

    with ExitStack() as clients:
        with serving(hanging, graceful_timeout=0.2) as (_, port):
            client = clients.enter_context(connected(port))
            client.sendall(GET % b"canary")
            assert entered.wait(20)
        free.set()
        assert heard(client, end=b"/canary")
    written = capfd.readouterr().err
    assert " in hanging\n" in written
    assert "canary" not in written


def test_who_sends_no_whole_request_in_time_is_let_go(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(workers, "HEAD_S", 0.2)
    with serving(echo) as (_, port), connected(port) as client:
        client.sendall(b"POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 900\r\n\r\nhalf")
        assert heard(client) == b""


def test_a_postponed_request_is_answered_later_without_a_thread_meanwhile() -> None:
    asked: list[float] = []

    def later(environ: dict[str, Any], start: Any) -> Iterable[bytes]:
        client = environ["gunicorn.socket"]
        if environ["PATH_INFO"] == "/later":
            asked.append(time.monotonic())
            if not client.was_postponed:
                return _postponing(client)
        return echo(environ, start)

    with serving(later, threads=1) as (_, port), connected(port) as waiting, connected(port) as other:
        waiting.sendall(GET % b"later" + GET % b"next")
        time.sleep(LATER_S / 4)
        other.sendall(GET % b"other")
        assert heard(other, end=b"/other")
        assert heard(waiting, end=b"/next").count(b"200 OK") == 2
    assert asked[1] - asked[0] >= LATER_S


def test_a_connection_that_was_passed_on_stays_open() -> None:
    passed: list[socket.socket] = []

    def passing(environ: dict[str, Any], _start: Any) -> Iterable[bytes]:
        client = environ["gunicorn.socket"]
        passed.append(socket.socket(fileno=os.dup(client.fileno())))
        client.is_passed_on = True
        raise OSError(errno.EPIPE, "passed on")

    with serving(passing) as (worker, port), connected(port) as client:
        client.sendall(GET % b"")
        while worker._connections or not passed:
            time.sleep(0.01)
        with passed[0] as elsewhere:
            elsewhere.sendall(b"live")
            assert client.recv(10) == b"live"


def test_a_worker_that_stops_finishes_what_has_begun_and_says_that_it_closes() -> None:
    begun, free = threading.Event(), threading.Event()

    def slow(environ: dict[str, Any], start: Any) -> Iterable[bytes]:
        begun.set()
        assert free.wait(20)
        return echo(environ, start)

    with serving(slow) as (worker, port), connected(port) as idle, connected(port) as client:
        client.sendall(GET % b"last")
        assert begun.wait(20)
        stop(worker)
        free.set()
        assert heard(client, end=b"/last")
        assert heard(idle) == b""


def test_a_connection_that_is_closed_while_it_is_woken_does_not_end_the_worker() -> None:
    class ClosedAtOnce(dict):
        def __setitem__(self, descriptor, connection):
            if connection.has_timed_out:
                worker._close(connection)
            else:
                super().__setitem__(descriptor, connection)

    with serving(echo, keepalive=0.1) as (worker, port):
        worker._waiting = ClosedAtOnce()
        for _ in range(2):
            with connected(port) as client:
                client.sendall(GET % b"one")
                assert heard(client).endswith(b"/one")


def test_idle_connections_leave_room_for_others() -> None:
    with serving(echo, worker_connections=4) as (_, port), ExitStack() as stack:
        for answered in (b"keep-alive", b"keep-alive", b"close", b"close"):
            client = stack.enter_context(connected(port))
            client.sendall(GET % b"one")
            assert b"Connection: " + answered in heard(client, end=b"/one")


def test_an_answer_that_fails_halfway_ends_there() -> None:
    def failing(_environ: dict[str, Any], start: Any) -> Iterable[bytes]:
        start("200 OK", [("Content-Length", "10")])
        yield b"half"
        raise ValueError

    with serving(failing) as (_, port), connected(port) as client:
        client.sendall(GET % b"")
        assert heard(client).endswith(b"\r\n\r\nhalf")


def _postponing(client: Any) -> Iterator[bytes]:
    client.is_postponed = True
    raise OSError(errno.EPIPE, "postponed")
    yield b""
