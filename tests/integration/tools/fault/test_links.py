"""Each fault of a link does what its name says, and `restore` ends it."""

import os
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path

import pytest

from ops.cell import PROCESSES, Cell
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from tools.fault.links import SERVERS, Link, Links

QUIET_S, TIMEOUT_S = 0.3, 10.0
USER = "somebody:secret@"


def echo(connection: socket.socket) -> None:
    with suppress(OSError), connection:
        while data := connection.recv(65536):
            connection.sendall(data)


@pytest.fixture(scope="module")
def links(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Links]:
    """Links to two echo servers."""
    cell = Cell(tmp_path_factory.mktemp("linked"))
    listeners = [socket.create_server((LOOPBACK, cell.ports[port])) for port in SERVERS.values()]

    def serve(listener: socket.socket) -> None:
        with suppress(OSError):
            while True:
                connection, _ = listener.accept()
                threading.Thread(target=echo, args=(connection,), daemon=True).start()

    for listener in listeners:
        threading.Thread(target=serve, args=(listener,), daemon=True).start()
    with closing(Links(cell)) as links:
        yield links
    for listener in listeners:
        listener.shutdown(socket.SHUT_RDWR)
        listener.close()


@pytest.fixture
def client(links: Links) -> Iterator[socket.socket]:
    with a_client(links, "intake") as client:
        yield client


@pytest.fixture
def link(links: Links, client: socket.socket) -> Iterator[Link]:
    """The link that the client uses."""
    link = links.of("intake", "broker")
    yield link
    link.restore()


def a_client(links: Links, process: str) -> socket.socket:
    url = links.url_through(process, f"amqp://{USER}{LOOPBACK}:1/cell")
    port = int(url.rpartition(":")[2].partition("/")[0])
    client = socket.create_connection((LOOPBACK, port), timeout=TIMEOUT_S)
    assert exchange(client, b"hello") == b"hello"
    return client


def exchange(client: socket.socket, data: bytes) -> bytes:
    client.sendall(data)
    return client.recv(65536)


def is_silent(client: socket.socket) -> bool:
    client.settimeout(QUIET_S)
    try:
        client.recv(1)
    except TimeoutError:
        return True
    finally:
        client.settimeout(TIMEOUT_S)
    return False


def test_every_process_reaches_every_server_by_a_port_of_its_own(links: Links) -> None:
    urls = [
        links.url_through(process, f"{scheme}://{USER}{LOOPBACK}:1/cell")
        for process in PROCESSES
        for scheme in ("amqp", "postgresql")
    ]
    assert len(set(urls)) == len(PROCESSES) * len(SERVERS)
    assert all(f"://{USER}{LOOPBACK}:" in url and url.endswith("/cell") for url in urls)


def test_an_unknown_link_is_refused(links: Links) -> None:
    with pytest.raises(OperatorError):
        links.of("intake", "moon")


def test_a_black_hole_holds_back_bytes_until_it_ends(links: Links, link: Link, client: socket.socket) -> None:
    link.black_hole()
    client.sendall(b"held")
    assert is_silent(client)
    # Other links still work.
    a_client(links, "dispatch").close()
    link.restore()
    assert client.recv(65536) == b"held"


def test_a_reset_ends_open_connections_only(links: Links, link: Link, client: socket.socket) -> None:
    link.reset()
    with pytest.raises(ConnectionResetError):
        client.recv(1)
    a_client(links, "intake").close()


def test_a_half_closed_link_is_closed_for_the_client_only(link: Link, client: socket.socket) -> None:
    link.half_close()
    assert client.recv(1) == b""
    client.sendall(b"it may still send")


def test_a_delay_applies_to_both_directions(link: Link, client: socket.socket) -> None:
    link.delay(0.2)
    began = time.monotonic()
    assert exchange(client, b"late") == b"late"
    assert time.monotonic() - began >= 0.4
    link.restore()
    began = time.monotonic()
    assert exchange(client, b"in time") == b"in time"
    assert time.monotonic() - began < 0.4


def test_a_slow_reader_receives_more_than_the_proxy_buffers(link: Link, client: socket.socket) -> None:
    sent, received = os.urandom(8_000_000), bytearray()
    sender = threading.Thread(target=client.sendall, args=(sent,), daemon=True)
    sender.start()
    time.sleep(QUIET_S)
    while len(received) < len(sent):
        received += client.recv(2**20)
    sender.join(TIMEOUT_S)
    assert bytes(received) == sent


def test_closing_the_links_ends_their_process(tmp_path: Path) -> None:
    links = Links(Cell(tmp_path / "brief"))
    links.url_through("intake", f"amqp://{LOOPBACK}:1/cell")
    pid = links.pid
    assert Path(f"/proc/{pid}").exists()
    links.close()
    assert links.pid == 0
    assert not Path(f"/proc/{pid}").exists()
