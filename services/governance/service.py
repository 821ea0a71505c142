"""Governance on the bus: every entrypoint, each one line of delegation."""

from collections.abc import Sequence

from chassis.bus.inbound import Inbound
from chassis.crypto.signing import SigningKeyDependency
from chassis.entrypoints import (
    DatabaseDependency,
    after_changes,
    answer_queries,
    command_batch,
    event_batch,
    every,
    when_due,
)
from chassis.processing.commands import CommandProcessor
from chassis.processing.events import EventProcessor
from chassis.processing.queries import QueryProcessor
from services import parked, traces
from services.governance import metrics, own_statements
from services.governance.assembly import handlers as assembly
from services.governance.assembly import queries as assemblies
from services.governance.decided_work import handlers as work
from services.governance.decided_work import queries as works
from services.governance.election import handlers as election
from services.governance.election import queries as elections
from services.governance.funds import handlers as funds
from services.governance.funds import queries as fund_queries
from services.governance.hearing import handlers as hearing
from services.governance.hearing import people_handlers as hearing_people
from services.governance.hearing import queries as hearings
from services.governance.meeting import handlers as meeting
from services.governance.meeting import queries
from services.governance.reference import handlers as reference
from services.governance.reference import queries as references
from services.governance.reorganisation import handlers as reorganisation
from services.governance.rule import queries as rules
from services.governance.task import handlers as task
from services.governance.task import queries as tasks
from services.governance.topic import handlers as topic
from services.governance.topic import queries as topics
from services.governance.vote import casting_handlers, paper_handlers, paper_queries, result_handlers
from services.governance.vote import handlers as vote
from services.governance.vote import queries as vote_queries
from services.governance.vote import timers as reminders
from services.governance.vote import timers as vote_timers
from services.governance.vote.bundle import queries as bundle_queries
from services.governance.vote.bundle import timers

NAME = "governance"
COMMANDS = CommandProcessor(
    NAME,
    (
        *meeting.COMMANDS,
        *topic.COMMANDS,
        *hearing.COMMANDS,
        *hearing_people.COMMANDS,
        *assembly.COMMANDS,
        *task.COMMANDS,
        *vote.COMMANDS,
        *casting_handlers.COMMANDS,
        *paper_handlers.COMMANDS,
        *result_handlers.COMMANDS,
        *election.COMMANDS,
        *funds.COMMANDS,
        *parked.COMMANDS,
    ),
)
EVENTS = EventProcessor(
    NAME, (*meeting.EVENTS, *reference.EVENTS, *work.EVENTS, *vote.EVENTS, *reorganisation.EVENTS)
)
QUERIES = QueryProcessor(
    NAME,
    (
        *queries.QUERIES,
        *topics.QUERIES,
        *hearings.QUERIES,
        *assemblies.QUERIES,
        *tasks.QUERIES,
        *works.QUERIES,
        *rules.QUERIES,
        *vote_queries.QUERIES,
        *bundle_queries.QUERIES,
        *own_statements.QUERIES,
        *paper_queries.QUERIES,
        *elections.QUERIES,
        *references.QUERIES,
        *fund_queries.QUERIES,
        *reorganisation.QUERIES,
        *parked.QUERIES,
        *traces.QUERIES,
    ),
)


class GovernanceService:
    """议事."""

    name = NAME
    database = DatabaseDependency()
    signing_key = SigningKeyDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Carry out commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=1.0)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Take intake's and registry's events."""
        EVENTS.process(self.database, batch)

    @after_changes(seconds=5.0, eager=True)
    def replay_unknown_versions(self) -> None:
        """Apply what an older build could not read yet."""
        EVENTS.replay_unknown_versions(self.database)

    @answer_queries
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return QUERIES.process(self.database, message)

    @every(seconds=5.0, first_only=True)
    def count_open(self) -> None:
        """Show how many items wait for a resolution."""
        metrics.show_open(queries.count_open(self.database))

    @when_due
    def run_votes(self) -> None:
        """Open, extend and close the votes whose time has come."""
        vote_timers.run_all(self.database)

    @every(seconds=60.0)
    def remind_of_counts(self) -> None:
        """Remind committees of votes that nobody counts."""
        reminders.remind_all(self.database)

    @after_changes(seconds=1.0)
    def sign_bundles(self) -> None:
        """Sign the bundle of every vote that was counted."""
        timers.sign_all(self.database, self.signing_key)

    @after_changes(seconds=5.0)
    def sweep_ballot_boxes(self) -> None:
        """Leave nothing on the disk of what closed votes have taken out of the box."""
        vote_timers.sweep_boxes(self.database)
