"""The rights of a department's broker user: what the broker refuses, and the little that it allows.

Seen failing: with `read`, `write` and `configure` of ".*" and without `topics` and `limits` in
`topology.build_department_rights`, and without `max_message_size` and `channel_max` in
`ops.servers.rabbitmq`.
RabbitMQ itself refuses another's `user_id`, another virtual host and garbage.
"""

import socket
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from typing import Any
from urllib.parse import urlsplit

import amqp
import pytest

from chassis.bus import connection as bus
from contracts import naming, topology
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.servers.rabbitmq import RabbitNode
from tests.support.servers import connect
from tests.support.toy.process import eventually

DEPARTMENT, OTHER = "GAF", "CGJ"
USER = topology.name_department_user(DEPARTMENT)
OWN, OTHER_QUEUE = naming.name_department_queue(DEPARTMENT), naming.name_department_queue(OTHER)
BROKEN = (amqp.AMQPError, OSError)
Operation = Callable[[Any], object]

QUEUES_OF_OTHERS = [
    OTHER_QUEUE,
    f"{OTHER_QUEUE}.dead",
    f"{OWN}.dead",
    naming.name_inbox_queue("intake", 0),
    naming.name_command_queue("dispatch"),
    naming.name_query_queue("registry"),
    naming.name_reply_queue(OTHER),
    naming.name_reply_queue(DEPARTMENT),
]
EXCHANGES_OF_OTHERS = [
    "",
    "amq.topic",
    "amq.direct",
    "amq.fanout",
    "amq.headers",
    topology.EVENTS,
    topology.DEPARTMENTS,
    topology.DEAD_DEPARTMENTS,
    topology.RPC,
    *naming.RPC_REPLY_EXCHANGES,
    naming.name_inbox_exchange("intake"),
]
DECLARATIONS: dict[str, Operation] = {
    "a queue": lambda channel: channel.queue_declare("mine"),
    "a queue without a name": lambda channel: channel.queue_declare("", exclusive=True),
    "its own queue, as it is": lambda channel: channel.queue_declare(
        OWN,
        durable=True,
        auto_delete=False,
        arguments=topology.list_department_queues(DEPARTMENT)[0].arguments,
    ),
    "another's queue": lambda channel: channel.queue_declare(OTHER_QUEUE, durable=True, auto_delete=False),
    "an exchange": lambda channel: channel.exchange_declare("mine", "topic"),
    "an exchange that exists": lambda channel: channel.exchange_declare(
        topology.EVENTS, "topic", durable=True, auto_delete=False
    ),
}
REMOVALS: dict[str, Operation] = {
    "its own queue": lambda channel: channel.queue_delete(OWN),
    "another's queue": lambda channel: channel.queue_delete(OTHER_QUEUE),
    "an inbox": lambda channel: channel.queue_delete(naming.name_inbox_queue("intake", 0)),
    "an exchange": lambda channel: channel.exchange_delete(topology.REPLIES),
}
BINDINGS: dict[str, Operation] = {
    "its queue to all events": lambda channel: channel.queue_bind(OWN, topology.EVENTS, "#"),
    "its queue to another's orders": lambda channel: channel.queue_bind(OWN, topology.DEPARTMENTS, OTHER),
    "its queue to all replies": lambda channel: channel.queue_bind(OWN, topology.REPLIES, "#"),
    "replies to events": lambda channel: channel.exchange_bind(topology.EVENTS, topology.REPLIES, "#"),
    "another's queue to its own key": lambda channel: channel.queue_bind(
        OTHER_QUEUE, topology.DEPARTMENTS, DEPARTMENT
    ),
    "another's queue off": lambda channel: channel.queue_unbind(OTHER_QUEUE, topology.DEPARTMENTS, OTHER),
    "its own queue off": lambda channel: channel.queue_unbind(OWN, topology.DEPARTMENTS, DEPARTMENT),
}


@pytest.fixture
def rabbitmq(rabbitmq_node: RabbitNode) -> RabbitNode:
    """The broker, with those queues empty that these tests look at; emptying all takes longer than a test."""
    with connect(rabbitmq_node.url("operator")) as connection:
        channel = connection.channel()
        for queue in (OWN, *QUEUES_OF_OTHERS):
            channel.queue_purge(queue)
    return rabbitmq_node


@pytest.fixture
def channel(rabbitmq: RabbitNode) -> Iterator[Any]:
    """The department's channel in confirm mode; a refusal closes it."""
    with connect(rabbitmq.url(USER)) as connection:
        made = connection.channel()
        made.confirm_select()
        yield made


@pytest.fixture
def operator(rabbitmq: RabbitNode) -> Iterator[Any]:
    with connect(rabbitmq.url("operator")) as connection:
        yield connection.channel()


def publish(
    channel: Any, *, exchange: str = topology.REPLIES, key: str = DEPARTMENT, **properties: Any
) -> None:
    body = properties.pop("body", b"{}")
    channel.basic_publish_confirm(
        amqp.Message(body, **properties), exchange=exchange, routing_key=key, confirm_timeout=60
    )


def depth(operator: Any, queue: str) -> int:
    return int(operator.queue_declare(queue, passive=True).message_count)


@pytest.mark.parametrize("queue", QUEUES_OF_OTHERS)
def test_reading_anothers_queue_is_refused(channel: Any, operator: Any, queue: str) -> None:
    operator.basic_publish(amqp.Message(b"not yours"), exchange="", routing_key=queue)
    with pytest.raises(amqp.AccessRefused):
        channel.basic_get(queue)
    consuming = channel.connection.channel()
    with pytest.raises(amqp.AccessRefused):
        consuming.basic_consume(queue, callback=print)
    eventually(lambda: depth(operator, queue) == 1)


@pytest.mark.parametrize("queue", QUEUES_OF_OTHERS)
def test_purging_anothers_queue_is_refused(channel: Any, operator: Any, queue: str) -> None:
    operator.basic_publish(amqp.Message(b"not yours"), exchange="", routing_key=queue)
    eventually(lambda: depth(operator, queue) == 1)
    with pytest.raises(amqp.AccessRefused):
        channel.queue_purge(queue)
    assert depth(operator, queue) == 1


@pytest.mark.parametrize("what", DECLARATIONS)
def test_declaring_is_refused(channel: Any, what: str) -> None:
    with pytest.raises(amqp.AccessRefused):
        DECLARATIONS[what](channel)


@pytest.mark.parametrize("what", REMOVALS)
def test_deleting_is_refused(channel: Any, operator: Any, what: str) -> None:
    with pytest.raises(amqp.AccessRefused):
        REMOVALS[what](channel)
    for queue in (OWN, OTHER_QUEUE, naming.name_inbox_queue("intake", 0)):
        depth(operator, queue)


@pytest.mark.parametrize("what", BINDINGS)
def test_binding_is_refused(channel: Any, operator: Any, what: str) -> None:
    with pytest.raises(amqp.AccessRefused):
        BINDINGS[what](channel)
    for code, queue in ((OTHER, OTHER_QUEUE), (DEPARTMENT, OWN)):
        operator.basic_publish(amqp.Message(b"an order"), exchange=topology.DEPARTMENTS, routing_key=code)
        eventually(partial(lambda queue: depth(operator, queue) == 1, queue))


@pytest.mark.parametrize("exchange", EXCHANGES_OF_OTHERS)
def test_publishing_where_only_the_cell_may_is_refused(channel: Any, operator: Any, exchange: str) -> None:
    with pytest.raises(amqp.AccessRefused):
        publish(channel, exchange=exchange, key=OTHER_QUEUE if exchange == "" else OTHER)
    assert [depth(operator, queue) for queue in QUEUES_OF_OTHERS] == [0] * len(QUEUES_OF_OTHERS)


@pytest.mark.parametrize(
    "key", [OTHER, "", "#", "*", f"{DEPARTMENT}.x", f"x.{DEPARTMENT}", DEPARTMENT.lower()]
)
def test_publishing_under_anothers_key_is_refused(channel: Any, operator: Any, key: str) -> None:
    with pytest.raises(amqp.AccessRefused):
        publish(channel, key=key, user_id=USER)
    assert depth(operator, naming.name_reply_queue(DEPARTMENT)) == 0


@pytest.mark.parametrize("name", [topology.name_department_user(OTHER), "operator", "dispatch", "relay", "x"])
def test_publishing_under_anothers_name_is_refused(channel: Any, operator: Any, name: str) -> None:
    with pytest.raises(amqp.PreconditionFailed):
        publish(channel, user_id=name)
    assert depth(operator, naming.name_reply_queue(DEPARTMENT)) == 0


@pytest.mark.parametrize("vhost", ["/", "elsewhere", "qiaotou.events", "*"])
def test_another_virtual_host_is_refused(rabbitmq: RabbitNode, vhost: str) -> None:
    parts = urlsplit(rabbitmq.url(USER))
    connection = amqp.Connection(
        f"{parts.hostname}:{parts.port}", userid=USER, password=parts.password, virtual_host=vhost
    )
    with pytest.raises(amqp.NotAllowed):
        connection.connect()
    connection.collect()


def test_no_password_but_its_own_is_taken(rabbitmq: RabbitNode) -> None:
    parts = urlsplit(rabbitmq.url(USER))
    for user in (topology.name_department_user(OTHER), "operator", "guest", ""):
        connection = amqp.Connection(
            f"{parts.hostname}:{parts.port}",
            userid=user,
            password=parts.password,
            virtual_host=parts.path[1:],
            login_method="PLAIN",
        )
        with pytest.raises((amqp.AccessRefused, amqp.NotAllowed)):
            connection.connect()
        connection.collect()


def test_it_can_read_only_the_length_of_another_queue(channel: Any, operator: Any) -> None:
    """RabbitMQ tells every user the length of a queue by its name; the guide says so."""
    operator.basic_publish(amqp.Message(b"an order"), exchange=topology.DEPARTMENTS, routing_key=OTHER)
    eventually(lambda: depth(operator, OTHER_QUEUE) == 1)
    assert channel.queue_declare(OTHER_QUEUE, passive=True).message_count == 1


# Limits of connections, channels and messages.


def test_a_thousand_connections_are_refused_after_the_sixteenth(rabbitmq: RabbitNode) -> None:
    with ExitStack() as open_ones:
        for _ in range(topology.DEPARTMENT_CONNECTIONS):
            open_ones.callback(connect(rabbitmq.url(USER)).collect)
        for _ in range(20):
            with pytest.raises(amqp.NotAllowed, match="connection limit"):
                bus.connect(rabbitmq.url(USER))
        connect(rabbitmq.url(topology.name_department_user(OTHER))).close()
    eventually(lambda: _can_connect(rabbitmq))


def test_thousands_of_channels_are_refused(rabbitmq: RabbitNode) -> None:
    """The broker's limit for a user takes effect after a moment, the limit for a connection at once."""
    with ExitStack() as open_ones:

        def connected() -> Any:
            connection = connect(rabbitmq.url(USER))
            open_ones.callback(connection.collect)
            return connection

        first = connected()
        for _ in range(topology.CHANNELS_PER_CONNECTION):
            first.channel()
        with pytest.raises(BROKEN):
            first.channel()
        eventually(lambda: _has_no_channel(connected()))


def _has_no_channel(connection: Any) -> bool:
    try:
        connection.channel()
    except BROKEN:
        return True
    # The broker has not counted all channels yet.
    return False


def test_a_huge_message_is_refused(channel: Any, operator: Any) -> None:
    with pytest.raises(amqp.PreconditionFailed, match="larger than configured"):
        publish(channel, body=b"x" * (naming.MAX_MESSAGE_BYTES + 1), user_id=USER)
    assert depth(operator, naming.name_reply_queue(DEPARTMENT)) == 0


@pytest.mark.parametrize(
    "garbage", [b"", b"GET / HTTP/1.1\r\n\r\n", b"AMQP\x00\x00\x09\x01" + b"\xff" * 4096]
)
def test_garbage_and_half_open_connections_hold_up_nobody(
    rabbitmq: RabbitNode, server_cell: Cell, garbage: bytes
) -> None:
    with ExitStack() as open_ones:
        for _ in range(300):
            half_open = open_ones.enter_context(
                socket.create_connection((LOOPBACK, server_cell.ports["amqp"]), timeout=20)
            )
            half_open.sendall(garbage)
        with connect(rabbitmq.url(topology.name_department_user(OTHER))) as connection:
            connection.channel().queue_declare(OTHER_QUEUE, passive=True)


def _can_connect(rabbitmq: RabbitNode) -> bool:
    try:
        bus.connect(rabbitmq.url(USER)).close()
    except amqp.NotAllowed:
        return False
    return True
