"""What a broker with the cell's definitions lets the cell's own processes do."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import Any

import amqp
import pytest

from chassis.bus.inbound import Inbound
from chassis.bus.link import TRANSIENT, Link
from contracts import naming, topology
from ops.servers.rabbitmq import RabbitNode
from tests.support.servers import connect

PROCESSES = [user.name for user in topology.list_process_users() if user.name != "operator"]
QUEUE = naming.name_command_queue("notify")
LinkOf = Callable[[str], Link]


@pytest.fixture
def link_of(rabbitmq_node: RabbitNode) -> Iterator[LinkOf]:
    with ExitStack() as links:

        def open_link(user: str) -> Link:
            link = Link(rabbitmq_node.url(user))
            links.callback(link.drop)
            return link

        yield open_link


def write(channel: Any, exchange: str, key: str) -> None:
    channel.confirm_select()
    channel.basic_publish_confirm(amqp.Message(b"{}"), exchange=exchange, routing_key=key, confirm_timeout=60)


@pytest.mark.usefixtures("rabbitmq")
@pytest.mark.parametrize("user", ["gateway", "live"])
def test_a_caller_gets_the_reply_of_a_service(link_of: LinkOf, user: str) -> None:
    caller, service = link_of(user), link_of("intake")
    replies: list[Inbound] = []
    service.consume(naming.name_query_queue("intake"), lambda asked: service.reply(asked, b"7"), no_ack=True)
    caller.publish(
        b"{}",
        exchange=topology.RPC,
        routing_key="intake.overview",
        content_type="application/json",
        delivery_mode=TRANSIENT,
        reply_to=caller.consume_replies(replies.append),
        correlation_id="c1",
    )
    assert service.drain(20)
    assert caller.drain(20)
    assert [(reply.correlation_id, reply.body) for reply in replies] == [("c1", b"7")]
    service.close()


@pytest.mark.parametrize("user", PROCESSES)
def test_no_process_writes_through_the_default_exchange(link_of: LinkOf, user: str) -> None:
    with pytest.raises(amqp.AccessRefused):
        write(link_of(user).channel, "", QUEUE)


def test_a_reply_reaches_no_queue_by_its_name(link_of: LinkOf, rabbitmq: RabbitNode) -> None:
    for exchange in naming.RPC_REPLY_EXCHANGES:
        write(link_of("intake").channel, exchange, QUEUE)
    with connect(rabbitmq.url("operator")) as connection:
        assert connection.channel().basic_get(QUEUE) is None


@pytest.mark.parametrize("user", PROCESSES)
def test_no_process_reads_or_removes_anothers_replies(link_of: LinkOf, user: str) -> None:
    exchange, queue = link_of("live" if user == "gateway" else "gateway").consume_replies(print).split("/")
    with pytest.raises((amqp.AccessRefused, amqp.ResourceLocked)):
        link_of(user).consume(queue, print)
    with pytest.raises((amqp.AccessRefused, amqp.ResourceLocked)):
        link_of(user).channel.queue_delete(queue)
    channel = link_of(user).channel
    with pytest.raises(amqp.AccessRefused):
        channel.queue_bind(channel.queue_declare(exclusive=True).queue, exchange, queue)


@pytest.mark.parametrize("user", ["gateway", "live"])
def test_a_callers_queue_leads_to_and_from_no_other(link_of: LinkOf, user: str) -> None:
    attempts: list[Callable[[Any], object]] = [
        lambda channel: channel.queue_declare("amq.gen-chosen"),
        lambda channel: channel.exchange_declare("amq.gen-chosen", "fanout"),
        lambda channel: channel.queue_declare(exclusive=True, arguments={"x-dead-letter-exchange": ""}),
        lambda channel: channel.queue_bind(channel.queue_declare(exclusive=True).queue, topology.RPC, "#"),
        lambda channel: channel.queue_bind(QUEUE, naming.name_rpc_reply_exchange(user), "key"),
    ]
    for attempt in attempts:
        with pytest.raises(amqp.AccessRefused):
            attempt(link_of(user).channel)


def test_an_upgrade_takes_the_default_exchange_from_a_running_broker(
    link_of: LinkOf, rabbitmq_node: RabbitNode
) -> None:
    vhost = rabbitmq_node.url("intake").rpartition("/")[2]
    rabbitmq_node.ctl("set_permissions", "-p", vhost, "intake", "^$", r"^amq\.default$", "^$")
    write(link_of("intake").channel, "", "nobody")
    link_of("operator").channel.exchange_delete(naming.name_rpc_reply_exchange("gateway"))
    rabbitmq_node.import_definitions()
    with pytest.raises(amqp.AccessRefused):
        write(link_of("intake").channel, "", "nobody")
    assert link_of("gateway").consume_replies(print)
