"""Notify on the bus: every entrypoint, each one line of delegation."""

from collections.abc import Sequence

from chassis.bus.inbound import Inbound
from chassis.entrypoints import (
    DatabaseDependency,
    after_changes,
    answer_queries,
    command_batch,
    event_batch,
    every,
)
from chassis.processing.commands import CommandProcessor
from chassis.processing.events import EventProcessor
from chassis.processing.queries import QueryProcessor
from services import parked, retention, traces
from services.notify.delivery import handlers as delivery
from services.notify.delivery import preferences
from services.notify.message import community_handlers, queries, vote_handlers
from services.notify.message import handlers as message
from services.notify.reference import handlers as reference
from services.notify.reference import queries as references

NAME = "notify"
COMMANDS = CommandProcessor(NAME, (*message.COMMANDS, *preferences.COMMANDS, *parked.COMMANDS))
EVENTS = EventProcessor(
    NAME,
    (*message.EVENTS, *vote_handlers.EVENTS, *community_handlers.EVENTS, *reference.EVENTS, *delivery.EVENTS),
)
QUERIES = QueryProcessor(
    NAME,
    (*queries.QUERIES, *preferences.QUERIES, *references.QUERIES, *parked.QUERIES, *traces.QUERIES),
)


class NotifyService:
    """通知."""

    name = NAME
    database = DatabaseDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Carry out commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=1.0)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Take what the other services say."""
        EVENTS.process(self.database, batch)

    @after_changes(seconds=5.0, eager=True)
    def replay_unknown_versions(self) -> None:
        """Apply what an older build could not read yet."""
        EVENTS.replay_unknown_versions(self.database)

    @every(seconds=2.0)
    def hand_over_deliveries(self) -> None:
        """Let registry send what is due."""
        delivery.hand_over(self.database)

    @every(seconds=3600.0)
    def delete_old(self) -> None:
        """Delete the messages that have been kept long enough."""
        retention.every_night(self.database)

    @answer_queries
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return QUERIES.process(self.database, message)
