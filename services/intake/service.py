"""Every entrypoint of intake; each is one line of delegation."""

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
from services.intake import metrics
from services.intake.archive import queries as archive_queries
from services.intake.archive.keeping import append_all_seals
from services.intake.case import danger_handlers, handlers, queries, reorganisation_handlers, timers
from services.intake.case.lists import desk_counts, own_reports, workload
from services.intake.danger import handlers as danger_rules
from services.intake.export import handlers as export_handlers
from services.intake.export import queries as export_queries
from services.intake.figures import queries as figure_queries
from services.intake.figures.held import OldestTransaction
from services.intake.figures.projection import project_all
from services.intake.note import handlers as note_handlers
from services.intake.note import queries as note_queries
from services.intake.overview import queries as overview_queries
from services.intake.overview.following import follow_all
from services.intake.publication import queries as publication_queries
from services.intake.reference import handlers as reference_handlers
from services.intake.reference import queries as reference_queries
from services.intake.reply import replies
from services.intake.triage import desk
from services.intake.triage.learning import learn_all

COMMANDS = CommandProcessor(
    "intake",
    (
        *handlers.COMMANDS,
        *danger_handlers.COMMANDS,
        *danger_rules.COMMANDS,
        *export_handlers.COMMANDS,
        *note_handlers.COMMANDS,
        *replies.COMMANDS,
        *parked.COMMANDS,
    ),
)
EVENTS = EventProcessor("intake", (*reference_handlers.EVENTS, *handlers.EVENTS))
QUERIES = QueryProcessor(
    "intake",
    (
        *queries.QUERIES,
        *workload.QUERIES,
        *desk.QUERIES,
        *danger_handlers.QUERIES,
        *danger_rules.QUERIES,
        *desk_counts.QUERIES,
        *own_reports.QUERIES,
        *export_queries.QUERIES,
        *figure_queries.QUERIES,
        *overview_queries.QUERIES,
        *publication_queries.QUERIES,
        *archive_queries.QUERIES,
        *reference_queries.QUERIES,
        *note_queries.QUERIES,
        *replies.QUERIES,
        *parked.QUERIES,
        *traces.QUERIES,
    ),
)
OPEN_CASES = metrics.OpenCases()
OLDEST_TRANSACTION = OldestTransaction()


class IntakeService:
    """Cases from 上报 to 归档, with their figures, exports and the archive's log."""

    name = "intake"
    database = DatabaseDependency()
    signing_key = SigningKeyDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Carry out commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=0.04)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Apply the events of registry, dispatch and governance."""
        EVENTS.process(self.database, batch)

    @after_changes(seconds=5.0, eager=True)
    def replay_unknown_versions(self) -> None:
        """Apply events that were parked because an older build could not read their version."""
        EVENTS.replay_unknown_versions(self.database)

    @answer_queries
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return QUERIES.process(self.database, message)

    @when_due
    def archive_rested(self) -> None:
        """Archive the cases that were closed fifteen days ago."""
        timers.archive_all_rested(self.database)

    @when_due
    def watch_limits(self) -> None:
        """Send reminders of time limits, and cancel cases whose reporter has not answered in time."""
        timers.watch_all_limits(self.database)

    @when_due
    def confirm_dangers(self) -> None:
        """Count the dangers as confirmed that no dispatcher has answered in five minutes."""
        danger_handlers.confirm_all_overdue(self.database)

    @when_due
    def move_cases(self) -> None:
        """Let open cases follow the reorganisations."""
        reorganisation_handlers.move_all(self.database)

    @after_changes(seconds=5.0)
    def append_seals(self) -> None:
        """Put new seals into the archive's log and sign its head."""
        append_all_seals(self.database, self.signing_key)

    @after_changes(seconds=1.0, longest_s=5.0)
    def project_figures(self) -> None:
        """Bring the figures up to date with the timelines of cases."""
        project_all(self.database)

    @after_changes(seconds=5.0)
    def follow_cases(self) -> None:
        """Bring the overview's table of cases up to date."""
        follow_all(self.database)

    @after_changes(seconds=5.0)
    def learn_categories(self) -> None:
        """Learn from the cases that people have classified."""
        learn_all(self.database)

    @after_changes(seconds=1.0)
    def write_exports(self) -> None:
        """Write the exports that were asked for, part by part."""
        export_handlers.write_all(self.database)

    @every(seconds=600.0)
    def sum_up_week(self) -> None:
        """Publish the figures of last week."""
        workload.sum_up(self.database)

    @every(seconds=60.0)
    def drop_expired_exports(self) -> None:
        """Delete exports that are more than a day old."""
        export_handlers.drop_expired(self.database)

    @every(seconds=15.0, first_only=True)
    def show_held_figures(self) -> None:
        """Show whether a long transaction holds up the figures."""
        metrics.HELD.set(OLDEST_TRANSACTION.held_s(self.database))

    @every(seconds=5.0, first_only=True)
    def show_open_cases(self) -> None:
        """Refresh the gauge of open cases."""
        OPEN_CASES.show(queries.open_by_state(self.database))
