"""The entrypoints of the governance service; each only delegates."""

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
from services import parked, retention, traces
from services.governance import metrics, own_statements, titles
from services.governance.assembly import handlers as assembly_handlers
from services.governance.assembly import queries as assembly_queries
from services.governance.assembly import register_handlers
from services.governance.community_report import handlers as report_handlers
from services.governance.community_report import queries as report_queries
from services.governance.consultation import handlers as consultation_handlers
from services.governance.consultation import queries as consultation_queries
from services.governance.decided_work import handlers as work_handlers
from services.governance.decided_work import queries as work_queries
from services.governance.election import candidate_handlers, mandate_queries, seating
from services.governance.election import handlers as election_handlers
from services.governance.election import queries as election_queries
from services.governance.funds import handlers as fund_handlers
from services.governance.funds import queries as fund_queries
from services.governance.funds import supervisors
from services.governance.hearing import handlers as hearing_handlers
from services.governance.hearing import people_handlers
from services.governance.hearing import queries as hearing_queries
from services.governance.hearing import timers as hearing_timers
from services.governance.meeting import handlers as meeting_handlers
from services.governance.meeting import queries
from services.governance.reference import handlers as reference_handlers
from services.governance.reference import queries as reference_queries
from services.governance.reorganisation import handlers as reorganisation_handlers
from services.governance.rule import queries as rule_queries
from services.governance.small_hearing import handlers as small_hearing_handlers
from services.governance.small_hearing import queries as small_hearing_queries
from services.governance.task import handlers as task_handlers
from services.governance.task import queries as task_queries
from services.governance.topic import handlers as topic_handlers
from services.governance.topic import news as topic_news
from services.governance.topic import queries as topic_queries
from services.governance.vote import (
    box_handlers,
    box_queries,
    casting_handlers,
    paper_handlers,
    paper_queries,
    result_handlers,
)
from services.governance.vote import handlers as vote_handlers
from services.governance.vote import queries as vote_queries
from services.governance.vote import timers as vote_timers
from services.governance.vote.bundle import queries as bundle_queries
from services.governance.vote.bundle import timers
from services.governance.vote.late_papers import handlers as late_paper_handlers

NAME = "governance"
COMMANDS = CommandProcessor(
    NAME,
    (
        *meeting_handlers.COMMANDS,
        *topic_handlers.COMMANDS,
        *consultation_handlers.COMMANDS,
        *report_handlers.COMMANDS,
        *small_hearing_handlers.COMMANDS,
        *hearing_handlers.COMMANDS,
        *people_handlers.COMMANDS,
        *assembly_handlers.COMMANDS,
        *register_handlers.COMMANDS,
        *task_handlers.COMMANDS,
        *vote_handlers.COMMANDS,
        *casting_handlers.COMMANDS,
        *paper_handlers.COMMANDS,
        *late_paper_handlers.COMMANDS,
        *result_handlers.COMMANDS,
        *candidate_handlers.COMMANDS,
        *seating.COMMANDS,
        *box_handlers.COMMANDS,
        *election_handlers.COMMANDS,
        *fund_handlers.COMMANDS,
        *parked.COMMANDS,
    ),
)
EVENTS = EventProcessor(
    NAME,
    (
        *meeting_handlers.EVENTS,
        *reference_handlers.EVENTS,
        *work_handlers.EVENTS,
        *topic_news.EVENTS,
        *vote_handlers.EVENTS,
        *reorganisation_handlers.EVENTS,
        *supervisors.EVENTS,
    ),
)
QUERIES = QueryProcessor(
    NAME,
    (
        *queries.QUERIES,
        *topic_queries.QUERIES,
        *consultation_queries.QUERIES,
        *report_queries.QUERIES,
        *small_hearing_queries.QUERIES,
        *hearing_queries.QUERIES,
        *assembly_queries.QUERIES,
        *task_queries.QUERIES,
        *work_queries.QUERIES,
        *rule_queries.QUERIES,
        *vote_queries.QUERIES,
        *bundle_queries.QUERIES,
        *own_statements.QUERIES,
        *titles.QUERIES,
        *paper_queries.QUERIES,
        *mandate_queries.QUERIES,
        *box_queries.QUERIES,
        *election_queries.QUERIES,
        *reference_queries.QUERIES,
        *fund_queries.QUERIES,
        *reorganisation_handlers.QUERIES,
        *parked.QUERIES,
        *traces.QUERIES,
    ),
)


class GovernanceService:
    """Manages community decisions 议事, the joint conference and community funds."""

    name = NAME
    database = DatabaseDependency()
    signing_key = SigningKeyDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Execute a batch of commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=1.0)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Apply a batch of events from intake and registry."""
        EVENTS.process(self.database, batch)

    @after_changes(seconds=5.0, eager=True)
    def replay_unknown_versions(self) -> None:
        """Apply events that were parked because an older build could not read their version."""
        EVENTS.replay_unknown_versions(self.database)

    @answer_queries
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return QUERIES.process(self.database, message)

    @every(seconds=5.0, first_only=True)
    def count_open(self) -> None:
        """Refresh the gauge of agenda items without a resolution."""
        metrics.show_open(queries.count_open(self.database))

    @when_due
    def run_votes(self) -> None:
        """Open, extend and close votes at their announced times."""
        vote_timers.run_all(self.database)

    @when_due
    def run_hearings(self) -> None:
        """Seat the panels of automatic hearings and begin their check-in."""
        hearing_timers.run_all(self.database)

    @every(seconds=60.0)
    def remind_of_counts(self) -> None:
        """Remind committees of closed votes that have not been counted."""
        vote_timers.remind_all(self.database)

    @after_changes(seconds=1.0)
    def sign_bundles(self) -> None:
        """Sign the bundle of every vote that was counted."""
        timers.sign_all(self.database, self.signing_key)

    @after_changes(seconds=5.0)
    def sweep_ballot_boxes(self) -> None:
        """Erase from disk the ballot box rows that finished votes have deleted."""
        vote_timers.sweep_boxes(self.database)

    @every(seconds=3600.0)
    def delete_old(self) -> None:
        """Delete the texts that are past their retention period."""
        retention.every_night(self.database)
