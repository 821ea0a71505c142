"""The entrypoints of the notify service; each only delegates."""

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
from services.notify.delivery import handlers as delivery_handlers
from services.notify.delivery import preferences
from services.notify.message import community_handlers, matter_handlers, queries, vote_handlers
from services.notify.message import handlers as message_handlers
from services.notify.reference import handlers as reference_handlers
from services.notify.reference import queries as reference_queries

NAME = "notify"
COMMANDS = CommandProcessor(NAME, (*message_handlers.COMMANDS, *preferences.COMMANDS, *parked.COMMANDS))
EVENTS = EventProcessor(
    NAME,
    (
        *message_handlers.EVENTS,
        *vote_handlers.EVENTS,
        *community_handlers.EVENTS,
        *matter_handlers.EVENTS,
        *reference_handlers.EVENTS,
        *delivery_handlers.EVENTS,
    ),
)
QUERIES = QueryProcessor(
    NAME,
    (*queries.QUERIES, *preferences.QUERIES, *reference_queries.QUERIES, *parked.QUERIES, *traces.QUERIES),
)


class NotifyService:
    """Creates notifications 通知 from events, and schedules their delivery."""

    name = NAME
    database = DatabaseDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Execute a batch of commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=1.0)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Apply a batch of events from the other services."""
        EVENTS.process(self.database, batch)

    @after_changes(seconds=5.0, eager=True)
    def replay_unknown_versions(self) -> None:
        """Apply events that were parked because an older build could not read their version."""
        EVENTS.replay_unknown_versions(self.database)

    @every(seconds=2.0)
    def hand_over_deliveries(self) -> None:
        """Ask registry to send the deliveries that are due."""
        delivery_handlers.hand_over(self.database)

    @every(seconds=3600.0)
    def delete_old(self) -> None:
        """Delete the messages whose retention period has ended."""
        retention.every_night(self.database)

    @answer_queries
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return QUERIES.process(self.database, message)
