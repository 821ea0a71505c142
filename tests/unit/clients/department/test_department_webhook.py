"""Messages that go to a department by HTTP: their signature, and where they may not go."""

import threading
from collections import deque
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest
from qiaotou_department import forwarding, webhook
from qiaotou_department.errors import BadSettings
from qiaotou_department.forwarding import Forwarder
from qiaotou_department.link import Delivery
from qiaotou_department.webhook import NotDelivered, Webhook, is_permitted, sign

from tests.unit.clients.department.fake_cell import SETTINGS, an_envelope

SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"


class Receiver(HTTPServer):
    """A department's program that answers with the next status of a list, then with 204."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.statuses: deque[int] = deque()
        self.got: list[tuple[str, Any, bytes]] = []


class _Handler(BaseHTTPRequestHandler):
    server: Receiver

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.got.append((self.path, self.headers, body))
        self.send_response(self.server.statuses.popleft() if self.server.statuses else 204)
        self.send_header("Location", "/elsewhere")
        self.end_headers()

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - the base class names it so
        """Say nothing."""


@pytest.fixture
def receiver() -> Iterator[Receiver]:
    server = Receiver()
    thread = threading.Thread(target=server.serve_forever, args=(0.01,))
    thread.start()
    yield server
    server.shutdown()
    thread.join()
    server.server_close()


def to(receiver: Receiver, host: str = "127.0.0.1") -> Webhook:
    return Webhook(url=f"http://{host}:{receiver.server_port}/orders?from=qiaotou", secret=SECRET)


def test_a_signature_is_that_of_the_standards_own_example() -> None:
    body = b'{"test": 2432232314}'
    signature = sign(body, secret=SECRET, identifier="msg_p5jXN8AQM9LWM0D4loKWxJek", timestamp=1614265330)
    assert signature == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="


def test_a_message_arrives_as_it_is_with_its_id_and_its_signature(receiver: Receiver) -> None:
    body = an_envelope("department.order.offered.v1", {}, id="one")
    to(receiver).send(body)
    ((path, headers, got),) = receiver.got
    assert (path, got, headers["webhook-id"]) == ("/orders?from=qiaotou", body, "one")
    stamp = int(headers["webhook-timestamp"])
    assert headers["webhook-signature"] == sign(body, secret=SECRET, identifier="one", timestamp=stamp)


@pytest.mark.parametrize("status", [302, 400, 500])
def test_any_other_answer_than_success_is_no_delivery(receiver: Receiver, status: int) -> None:
    receiver.statuses.append(status)
    with pytest.raises(NotDelivered, match=f"status {status}"):
        to(receiver).send(an_envelope("x", {}))
    assert len(receiver.got) == 1


@pytest.mark.parametrize(
    ("given", "reason"),
    [
        ({"url": "http://orders.example/"}, "use https"),
        ({"url": "ftp://orders.example/"}, "https://HOST"),
        ({"url": "https://me:secret@orders.example/"}, "without a login"),
        ({"secret": "whsec_c2hvcnQ="}, "24 bytes or more"),
        ({"secret": "whsec_?"}, "base64"),
    ],
)
def test_an_address_or_a_secret_that_protects_nothing_is_refused(given: dict[str, str], reason: str) -> None:
    with pytest.raises(BadSettings, match=reason):
        Webhook(**{"url": "https://orders.example/", "secret": SECRET, **given})  # type: ignore[arg-type]


@pytest.mark.parametrize(
    ("address", "open_to_all", "if_permitted"),
    [
        ("1.1.1.1", True, True),
        ("10.1.2.3", False, True),
        ("::ffff:192.168.1.1", False, True),
        ("fd00::1", False, True),
        ("127.0.0.1", False, False),
        ("169.254.1.1", False, False),
        ("224.0.0.1", False, False),
    ],
)
def test_private_networks_have_to_be_permitted(address: str, open_to_all: bool, if_permitted: bool) -> None:  # noqa: FBT001
    assert (is_permitted(address, private=False), is_permitted(address, private=True)) == (
        open_to_all,
        if_permitted,
    )


def test_a_name_that_leads_to_a_closed_network_gets_nothing(
    receiver: Receiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    here = [(0, 0, 0, "", ("127.0.0.1", receiver.server_port))]
    monkeypatch.setattr(webhook.socket, "getaddrinfo", lambda *_, **__: here)
    named = Webhook(url=f"https://orders.example:{receiver.server_port}/", secret=SECRET)
    with pytest.raises(NotDelivered, match="private network"):
        named.send(an_envelope("x", {}))
    assert receiver.got == []


class FakeLink:
    """The queue of one department; what is not acknowledged is there again on the next connection."""

    def __init__(self, *bodies: bytes) -> None:
        self.waiting = deque(bodies)
        self.events: list[str] = []
        self.forwarder: Forwarder | None = None

    def consume(self) -> None:
        self.events.append("consume")

    def next(self, _timeout_s: float) -> Delivery | None:
        if self.waiting:
            return Delivery(0, self.waiting[0])
        assert self.forwarder is not None
        self.forwarder.stop()
        return None

    def ack(self, _delivery: Delivery) -> None:
        self.waiting.popleft()
        self.events.append("ack")

    def close(self) -> None:
        self.events.append("close")

    def resume(self) -> None: ...


def test_a_message_that_is_not_received_holds_up_those_behind_it(
    receiver: Receiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(forwarding, "SHORTEST_PAUSE_S", 0.001)
    first, second = an_envelope("x", {}), an_envelope("y", {})
    receiver.statuses.extend([503, 500])
    link = FakeLink(first, second)
    link.forwarder = Forwarder(SETTINGS, to(receiver, "localhost"), connect=lambda _: link)  # type: ignore[arg-type, return-value]
    link.forwarder.run()
    assert [body for *_, body in receiver.got] == [first, first, first, second]
    assert link.events == ["consume", "close", "consume", "ack", "ack", "close"]
    assert len({headers["webhook-id"] for _, headers, _ in receiver.got}) == 2
