"""Dispatch on the bus: every entrypoint, each one line of delegation."""

from collections.abc import Sequence

from chassis.bus.inbound import Inbound
from chassis.entrypoints import (
    DatabaseDependency,
    after_changes,
    answer_queries,
    command_batch,
    event_batch,
    every,
    reply_batch,
    when_due,
)
from chassis.processing.commands import CommandProcessor
from chassis.processing.events import EventProcessor
from chassis.processing.queries import QueryProcessor
from services import parked, traces
from services.dispatch import metrics
from services.dispatch.responsibility import handlers as responsibility
from services.dispatch.responsibility import queries as reference
from services.dispatch.work_order import deadline_queries as deadline
from services.dispatch.work_order import desk_counts, queries, routes, timer_handlers
from services.dispatch.work_order import handlers as work_order
from services.dispatch.work_order.replies import outcomes
from services.dispatch.work_order.replies.handlers import ReplyProcessor

NAME = "dispatch"
COMMANDS = CommandProcessor(NAME, (*routes.COMMANDS, *parked.COMMANDS))
EVENTS = EventProcessor(NAME, (*work_order.EVENTS, *responsibility.EVENTS))
QUERIES = QueryProcessor(
    NAME,
    (
        *queries.QUERIES,
        *outcomes.QUERIES,
        *desk_counts.QUERIES,
        *deadline.QUERIES,
        *reference.QUERIES,
        *parked.QUERIES,
        *traces.QUERIES,
    ),
)
REPLIES = ReplyProcessor(NAME)
# Taken from one department at a time, so that one that sends very many does not hold up the others.
REPLIES_AT_A_TIME = 16


class DispatchService:
    """派遣: work orders, their deadlines, and messages to and from departments."""

    name = NAME
    database = DatabaseDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Carry out commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=0.04)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Apply the events of intake and registry."""
        EVENTS.process(self.database, batch)

    @after_changes(seconds=5.0, eager=True)
    def replay_unknown_versions(self) -> None:
        """Apply events that were parked because an older build could not read their version."""
        EVENTS.replay_unknown_versions(self.database)

    @reply_batch(find=reference.reply_queues, window=REPLIES_AT_A_TIME, linger_s=0.04)
    def departments(self, batch: Sequence[Inbound]) -> None:
        """Carry out the messages of departments and answer them."""
        REPLIES.process(self.database, batch)

    @answer_queries
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return QUERIES.process(self.database, message)

    @every(seconds=5.0, first_only=True)
    def count_open(self) -> None:
        """Show how many orders are open, and how many wait for the guidance centre."""
        metrics.show_open(queries.count_open(self.database))
        metrics.show_waiting(queries.count_waiting(self.database))

    @when_due
    def watch_the_clock(self) -> None:
        """Offer orders again, show cards and resume suspended orders when their time has come."""
        timer_handlers.do_all_that_is_due(self.database)
