"""A broker with several nodes in its URL. Each node is a proxy in front of the same real broker."""

import ssl
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from pathlib import Path
from urllib.parse import urlsplit
from uuid import uuid4

import amqp
import pytest

from chassis.bus.connection import connect
from chassis.bus.link import PERSISTENT, Link
from chassis.context import Context
from chassis.rpc_client import NoAnswer, RpcClient, ServiceUnavailable
from ops.servers.rabbitmq import RabbitNode
from tests.support.tls import TlsProxy, certificate
from tests.support.toy.cell import ToyCell, a_thing, to
from tests.support.toy.process import eventually
from tests.support.toy.service import Bump
from tools.fault.proxy import Proxy, run_proxy

Nodes = tuple[Proxy, Proxy, Proxy]


@pytest.fixture
def nodes(rabbitmq_node: RabbitNode) -> Iterator[Nodes]:
    url = rabbitmq_node.url("operator")
    with run_proxy(url) as first, run_proxy(url) as second, run_proxy(url) as third:
        yield first, second, third


def uri_of(nodes: Nodes) -> str:
    return ";".join(node.url for node in nodes)


def test_the_first_node_that_answers_is_used(nodes: Nodes) -> None:
    nodes[0].refuse()
    with closing(connect(uri_of(nodes))) as connection:
        assert connection.channel().is_open
    assert [node.connections for node in nodes] == [0, 1, 0]


def test_an_error_is_raised_when_no_node_answers(nodes: Nodes) -> None:
    for node in nodes:
        node.refuse()
    with pytest.raises(ConnectionRefusedError):
        connect(uri_of(nodes))


def test_a_refused_login_is_not_tried_on_other_nodes(nodes: Nodes) -> None:
    with pytest.raises(amqp.AccessRefused):
        connect(uri_of(nodes).replace("@", "wrong@"))
    assert [node.connections for node in nodes] == [1, 0, 0]


def test_each_node_must_have_the_certificate_of_its_own_name(
    rabbitmq_node: RabbitNode, nodes: Nodes, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    broker = urlsplit(rabbitmq_node.url("operator"))
    file = certificate(tmp_path, "127.0.0.1")
    monkeypatch.setenv("SSL_CERT_FILE", str(file))
    nodes[0].refuse()
    with ExitStack() as stack:

        def tls_node(host: str) -> str:
            proxy = stack.enter_context(closing(TlsProxy(file, broker.port or 0)))
            proxy.start()
            return f"amqps://operator:{broker.password}@{host}:{proxy.port}{broker.path}"

        with pytest.raises(ssl.SSLCertVerificationError):
            connect(f"{nodes[0].url};{tls_node('localhost')}")
        with closing(connect(f"{tls_node('localhost')};{tls_node('127.0.0.1')}")) as connection:
            assert connection.sock.version().startswith("TLS")


def test_a_service_its_relay_and_its_caller_move_on_when_their_node_fails(
    own_toy: ToyCell, nodes: Nodes
) -> None:
    dead, failing, last = nodes
    dead.refuse()
    processes = own_toy.start(amqp_url=uri_of(nodes)), own_toy.start_relay(amqp_url=uri_of(nodes))
    for process in processes:
        process.wait_until_healthy()
    thing = a_thing()
    with closing(RpcClient(uri_of(nodes))) as client:

        def bump() -> None:
            """Repeat one command until it is answered, as the clients of the API do."""
            command = to(own_toy.name, Bump(command_id=uuid4(), id=thing))

            def is_answered() -> bool:
                with suppress(NoAnswer, ServiceUnavailable):
                    return bool(client.call(command, context=Context(correlation_id="failover")))
                return False

            eventually(is_answered)

        for _ in range(5):
            bump()
        assert failing.connections
        failing.refuse()
        for _ in range(5):
            bump()
    own_toy.wait_until_heard(thing, list(range(1, 11)), within_s=60)
    assert last.connections
    assert all(process.is_running() for process in processes)


def test_kombu_adds_no_property_to_a_message(rabbitmq_node: RabbitNode) -> None:
    with closing(Link(rabbitmq_node.url("operator"))) as link:
        queue = link.channel.queue_declare(exclusive=True).queue
        link.publish(b"{}", exchange="", routing_key=queue, content_type="a/b", delivery_mode=PERSISTENT)
        received: list[amqp.Message] = []
        link.channel.basic_consume(queue, no_ack=True, callback=received.append)
        assert received or link.drain(60)
    assert received[0].body == b"{}"
    assert received[0].properties == {"content_type": "a/b", "application_headers": {}, "delivery_mode": 2}
