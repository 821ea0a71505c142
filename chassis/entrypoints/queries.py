"""The entrypoint for RPC queries: one connection receives them, and each runs in its own worker."""

from typing import Any, cast

import structlog
from nameko.extensions import Entrypoint

from chassis.bus import rpc
from chassis.bus.connection import LINK_ERRORS
from chassis.bus.consumer import Acks, Consumer
from chassis.bus.inbound import Inbound
from chassis.bus.link import Link
from chassis.entrypoints.container import get_settings
from chassis.refusal import Internal
from contracts import naming

log = structlog.get_logger()

QUERY_PREFETCH = 64


class QueryEntrypoint(Entrypoint):  # type: ignore[misc]
    """Calls the service's method with each query, and sends the returned bytes as the reply."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._consumer: Consumer | None = None

    def start(self) -> None:
        """Start consuming, in a green thread that nameko manages."""
        self._consumer = Consumer(
            get_settings(self.container).amqp_uri,
            [naming.name_query_queue(self.container.service_name)],
            self._handle_batch,
            service=self.container.service_name,
            acks=Acks.HANDLER,
            linger_s=0.0,
            prefetch=QUERY_PREFETCH,
        )
        self.container.config["health"].add_consumer(self._consumer)
        self.container.spawn_managed_thread(self._consumer.run)

    def stop(self) -> None:
        """Finish and acknowledge the queries in progress, then close the connection."""
        if self._consumer is not None:
            self._consumer.stop()

    def _handle_batch(self, link: Link, batch: list[Inbound]) -> None:
        for message in batch:
            self._spawn_worker(link, message)

    def _spawn_worker(self, link: Link, message: Inbound) -> None:
        """Start a worker for one query, and send the reply when the worker finishes."""
        consumer = cast("Consumer", self._consumer)
        consumer.in_flight += 1

        def handle_result(_worker: Any, body: Any, exc_info: Any) -> tuple[Any, Any]:
            _send_reply(link, message, body if exc_info is None else rpc.encode_refusal(Internal()))
            # Must come last: a consumer with nothing in progress may close the connection.
            consumer.in_flight -= 1
            return None, None

        self.container.spawn_worker(self, (message,), {}, handle_result=handle_result)


def _send_reply(link: Link, message: Inbound, body: bytes) -> None:
    try:
        link.reply(message, body)
        link.ack(message.delivery_tag)
    except LINK_ERRORS:
        # The connection was lost, so the request is delivered again, or expires.
        log.info("query.answer_lost", request=message.routing_key)
