"""Entrypoints that receive messages in batches: events, commands, and queues listed in the database."""

from collections.abc import Callable, Sequence
from typing import Any

from eventlet.event import Event
from nameko.extensions import Entrypoint

from chassis.bus.consumer import LINGER_S, PREFETCH, Consumer
from chassis.bus.dynamic_consumer import DynamicConsumer
from chassis.bus.inbound import Inbound
from chassis.bus.link import Link
from chassis.data.engine import Database
from chassis.entrypoints.container import create_leases, get_database, get_settings
from chassis.processing.faults import is_infrastructure_error
from contracts import naming

# Each message can have twenty events, and after a crash they are handled one by one.
_EVENT_PREFETCH = 100


class _BatchEntrypoint(Entrypoint):  # type: ignore[misc]
    """The base of entrypoints that pass each batch of messages to the service's method in one worker."""

    prefetch = PREFETCH

    def __init__(self, linger_s: float = LINGER_S, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._linger_s = linger_s
        self._consumer: Consumer | None = None

    def list_queues(self) -> Sequence[str]:
        """Return the queues to consume; known once the container is bound."""
        raise AssertionError

    def start(self) -> None:
        """Start consuming, in a green thread that nameko manages."""
        self._consumer = self._create_consumer(
            get_settings(self.container).amqp_uri, self.container.service_name
        )
        if self._consumer is not None:
            self.container.config["health"].add_consumer(self._consumer)
            self.container.spawn_managed_thread(self._consumer.run)

    def _create_consumer(self, uri: str, service: str) -> Consumer | None:
        queues = self.list_queues()
        # There are more processes than partitions: this one only handles requests.
        if not queues:
            return None
        return Consumer(
            uri, queues, self._handle_batch, service=service, linger_s=self._linger_s, prefetch=self.prefetch
        )

    def stop(self) -> None:
        """Finish and acknowledge the messages in progress, then close the connection."""
        if self._consumer is not None:
            self._consumer.stop()

    def _handle_batch(self, link: Link, batch: list[Inbound]) -> None:  # noqa: ARG002 - commands reply on it
        self._run_worker(batch)

    def _run_worker(self, batch: list[Inbound]) -> Any:
        """Run the service's method on a batch in a worker; return its result or re-raise its exception."""
        done = Event()

        def handle_result(_worker: Any, result: Any, exc_info: Any) -> tuple[Any, Any]:
            if exc_info is None:
                done.send(result)
            else:
                done.send_exception(*exc_info)
            return result, exc_info

        self.container.spawn_worker(self, (batch,), {}, handle_result=handle_result)
        result = done.wait()
        get_database(self.container).changes.note_message()
        return result


class EventBatch(_BatchEntrypoint):
    """Consumes the events of this process's partitions. The method returns once they are committed."""

    prefetch = _EVENT_PREFETCH

    def list_queues(self) -> Sequence[str]:
        """Return the inbox queues of the partitions that this process owns."""
        settings = get_settings(self.container)
        partitions = naming.list_partitions(settings.process, settings.processes)
        return [naming.name_inbox_queue(self.container.service_name, i) for i in partitions]


class ReplyBatch(_BatchEntrypoint):
    """Consumes the queues that are listed in the database. The method returns after committing a batch.

    One process consumes each queue, so that the messages of a sender stay in order.
    """

    def __init__(self, *, find: Callable[[Database], Sequence[str]], window: int, **kwargs: Any) -> None:
        self._find = find
        self._window = window
        super().__init__(**kwargs)

    def _create_consumer(self, uri: str, service: str) -> Consumer:
        return DynamicConsumer(
            uri,
            self._find_own_queues,
            self._handle_batch,
            service=service,
            window=self._window,
            leases=create_leases(get_settings(self.container)),
            linger_s=self._linger_s,
        )

    def _find_own_queues(self) -> Sequence[str]:
        """Return the listed queues that this process consumes; none while the database is unavailable."""
        settings = get_settings(self.container)
        try:
            found = self._find(get_database(self.container))
            return [each for each in found if naming.is_queue_of(each, settings.process, settings.processes)]
        except Exception as error:
            if not is_infrastructure_error(error):
                raise
            # Keep consuming the known queues, and ask the database again later.
            return ()


class CommandBatch(_BatchEntrypoint):
    """Consumes this service's commands. The method returns the replies, which are sent after the commit."""

    def list_queues(self) -> Sequence[str]:
        """Return the command queue."""
        return [naming.name_command_queue(self.container.service_name)]

    def _handle_batch(self, link: Link, batch: list[Inbound]) -> None:
        link.reply_to_all(batch, self._run_worker(batch))
