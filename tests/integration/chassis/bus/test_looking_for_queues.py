"""Looking for queues that come and go, on one connection."""

from typing import Any

import amqp
import pytest

from chassis.bus.link import Link
from contracts import naming, topology
from ops.servers.rabbitmq import RabbitNode
from tests.support.servers import connect


def test_a_link_may_look_for_what_is_not_there_as_often_as_it_likes(rabbitmq_node: RabbitNode) -> None:
    """Seen failing: with the channel left open where the queue is not there: none is free after 63 looks."""
    link = Link(rabbitmq_node.url("operator"))
    looks = topology.CHANNELS_PER_CONNECTION + 6
    try:
        assert not any(link.queue_exists("nobody.made.this") for _ in range(looks))
        assert all(link.queue_exists(naming.name_inbox_queue("intake", 0)) for _ in range(looks))
    finally:
        link.drop()


def test_a_broker_that_wants_the_right_to_declare_is_asked_by_consuming(
    rabbitmq: RabbitNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    """RabbitMQ 4.2.6 and 4.3.0; an ordinary declaration is refused here by every version."""
    declare = amqp.Channel.queue_declare

    def refused(channel: amqp.Channel, queue: str, *, passive: bool, **_options: Any) -> Any:
        assert passive
        return declare(channel, queue, durable=True, auto_delete=False)

    queue = naming.name_reply_queue("CGJ")
    with connect(rabbitmq.url("operator")) as connection:
        channel = connection.channel()
        channel.basic_publish(amqp.Message(b"waits", delivery_mode=2), routing_key=queue)
        link = Link(rabbitmq.url("dispatch"))
        with monkeypatch.context() as patched:
            patched.setattr(amqp.Channel, "queue_declare", refused)
            assert link.queue_exists(queue)
            assert not link.queue_exists(naming.name_reply_queue("NOBODY"))
        link.drop()
        assert channel.basic_get(queue).body == b"waits"
