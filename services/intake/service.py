"""The entrypoints of the intake service; each only delegates."""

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
from chassis.jobs.child_process import ChildProcess
from chassis.processing.commands import CommandProcessor
from chassis.processing.events import EventProcessor
from chassis.processing.queries import QueryProcessor
from services import parked, retention, traces
from services.intake import desk_counts, metrics
from services.intake.archive import actors
from services.intake.archive import queries as archive_queries
from services.intake.archive.keeping import append_all_seals
from services.intake.case import (
    danger_handlers,
    danger_timers,
    handlers,
    queries,
    reorganisation_handlers,
    timers,
)
from services.intake.case.lists import own_reports, workload
from services.intake.danger import duty_list
from services.intake.danger import handlers as danger_rules
from services.intake.erasure import erasing, expiry, persons, proposals
from services.intake.export import handlers as export_handlers
from services.intake.export import queries as export_queries
from services.intake.export import repository as export_repository
from services.intake.export.runner import EXPORTS
from services.intake.figures import merged_misses, procedures, review, rows
from services.intake.figures import queries as figure_queries
from services.intake.figures.held import OldestTransaction
from services.intake.figures.projection import project_all
from services.intake.hotline import columns, dangers, history, progress, questions, tickets
from services.intake.incident.answers import handlers as incident_answers
from services.intake.incident.joining import handlers as incident_joining
from services.intake.incident.overview import handlers as incident_overview
from services.intake.incident.running import handlers as incident_running
from services.intake.incident.running.proposals import propose_all
from services.intake.incident.running.timers import advance_all
from services.intake.nearby import handlers as nearby_handlers
from services.intake.nearby import queries as nearby_queries
from services.intake.note import handlers as note_handlers
from services.intake.note import queries as note_queries
from services.intake.overview import queries as overview_queries
from services.intake.overview.following import refresh_current_cases
from services.intake.proceedings import handlers as proceedings
from services.intake.proceedings.application import handlers as application_handlers
from services.intake.proceedings.common import persons as case_persons
from services.intake.proceedings.mediation import handlers as mediation_handlers
from services.intake.proceedings.petition import handlers as petition_handlers
from services.intake.proceedings.petition.reminders import remind_of_notices
from services.intake.publication import queries as publication_queries
from services.intake.recurring import handlers as recurring_handlers
from services.intake.recurring import queries as recurring_queries
from services.intake.recurring.repository import is_outdated
from services.intake.reference import handlers as reference_handlers
from services.intake.reference import queries as reference_queries
from services.intake.reply import replies
from services.intake.table import queries as table_queries
from services.intake.triage import desk
from services.intake.triage.automatic import handlers as automatic
from services.intake.triage.automatic.dispatching import dispatch_all
from services.intake.triage.learning import training_job

COMMANDS = CommandProcessor(
    "intake",
    (
        *handlers.COMMANDS,
        *proceedings.COMMANDS,
        *application_handlers.COMMANDS,
        *mediation_handlers.COMMANDS,
        *petition_handlers.COMMANDS,
        *incident_running.COMMANDS,
        *incident_joining.COMMANDS,
        *incident_answers.COMMANDS,
        *incident_overview.COMMANDS,
        *danger_handlers.COMMANDS,
        *danger_rules.COMMANDS,
        *duty_list.COMMANDS,
        *automatic.COMMANDS,
        *export_handlers.COMMANDS,
        *nearby_handlers.COMMANDS,
        *note_handlers.COMMANDS,
        *recurring_handlers.COMMANDS,
        *replies.COMMANDS,
        *questions.COMMANDS,
        *tickets.COMMANDS,
        *dangers.COMMANDS,
        *columns.COMMANDS,
        *history.COMMANDS,
        *proposals.COMMANDS,
        *parked.COMMANDS,
    ),
)
EVENTS = EventProcessor("intake", (*reference_handlers.EVENTS, *handlers.EVENTS))
QUERIES = QueryProcessor(
    "intake",
    (
        *queries.QUERIES,
        *proceedings.QUERIES,
        *application_handlers.QUERIES,
        *petition_handlers.QUERIES,
        *workload.QUERIES,
        *table_queries.QUERIES,
        *desk.QUERIES,
        *automatic.QUERIES,
        *incident_running.QUERIES,
        *incident_joining.QUERIES,
        *incident_answers.QUERIES,
        *incident_overview.QUERIES,
        *danger_handlers.QUERIES,
        *danger_rules.QUERIES,
        *duty_list.QUERIES,
        *desk_counts.QUERIES,
        *own_reports.QUERIES,
        *case_persons.QUERIES,
        *export_queries.QUERIES,
        *figure_queries.QUERIES,
        *review.QUERIES,
        *procedures.QUERIES,
        *rows.QUERIES,
        *actors.QUERIES,
        *overview_queries.QUERIES,
        *publication_queries.QUERIES,
        *archive_queries.QUERIES,
        *reference_queries.QUERIES,
        *nearby_queries.QUERIES,
        *note_queries.QUERIES,
        *recurring_queries.QUERIES,
        *replies.QUERIES,
        *questions.QUERIES,
        *tickets.QUERIES,
        *dangers.QUERIES,
        *progress.QUERIES,
        *columns.QUERIES,
        *history.QUERIES,
        *proposals.QUERIES,
        *persons.QUERIES,
        *erasing.QUERIES,
        *expiry.QUERIES,
        *parked.QUERIES,
        *traces.QUERIES,
    ),
)
TRAINER = training_job()
GROUPING = ChildProcess("services.intake.recurring.grouping_program", is_outdated)
OPEN_CASES = metrics.OpenCases()
OLDEST_TRANSACTION = OldestTransaction()


class IntakeService:
    """Manages cases from report 上报 to archive 归档, with their figures, exports and archive log."""

    name = "intake"
    database = DatabaseDependency()
    signing_key = SigningKeyDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Execute a batch of commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=0.04)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Apply a batch of events from registry, dispatch and governance."""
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
        """Archive the cases that have been closed for fifteen days."""
        timers.archive_all_due(self.database)

    @when_due
    def watch_limits(self) -> None:
        """Send reminders of time limits, and cancel cases whose reporter has not answered in time."""
        timers.enforce_all_limits(self.database)
        remind_of_notices(self.database)

    @when_due
    def confirm_dangers(self) -> None:
        """Confirm the dangers that no dispatcher has answered in time."""
        danger_timers.confirm_all_overdue(self.database)

    @when_due
    def escalate(self) -> None:
        """Wake the duty list for unsigned dangers, and the dispatchers for unheard recordings."""
        danger_timers.escalate_all(self.database)
        danger_timers.call_all_listeners(self.database)

    @after_changes(seconds=3.0)
    def dispatch_clear_reports(self) -> None:
        """Dispatch new reports whose department is clear, if the district has switched that on."""
        dispatch_all(self.database)

    @when_due
    def run_incidents(self) -> None:
        """Open planned incidents, follow their main cases, and ask for estimates that are due."""
        advance_all(self.database)

    @after_changes(seconds=5.0, longest_s=15.0)
    def propose_incidents(self) -> None:
        """Wake the dispatchers for a burst of similar reports."""
        propose_all(self.database)

    @after_changes(seconds=2.0)
    def join_incidents(self) -> None:
        """Attach matching reports to open incidents, and release those that do not belong."""
        incident_joining.tick(self.database)

    @after_changes(seconds=3.0)
    def ask_households(self) -> None:
        """Ask the reporters of merged cases whether their matter is fixed."""
        incident_answers.tick(self.database)

    @after_changes(seconds=10.0)
    def carry_missed_limits(self) -> None:
        """Count the limits that merged reports had missed against their main cases."""
        merged_misses.carry_over(self.database)

    @when_due
    def move_cases(self) -> None:
        """Move open cases to their new grids after a reorganisation."""
        reorganisation_handlers.move_all(self.database)

    @after_changes(seconds=5.0)
    def append_seals(self) -> None:
        """Append new seals to the archive log and sign its head."""
        append_all_seals(self.database, self.signing_key)

    @after_changes(seconds=1.0, longest_s=5.0)
    def project_figures(self) -> None:
        """Bring the figures up to date with the timelines of cases."""
        project_all(self.database)

    @after_changes(seconds=5.0)
    def follow_cases(self) -> None:
        """Bring the overview's table of cases up to date."""
        refresh_current_cases(self.database)

    @every(seconds=20.0, exclusive=True)
    def learn_categories(self) -> None:
        """Keep the suggestions trained on the district's cases."""
        TRAINER.tick(self.database)

    @every(seconds=60.0, exclusive=True)
    def group_cases(self) -> None:
        """Keep the recurring problems up to date."""
        GROUPING.tick(self.database)

    @after_changes(seconds=1.0)
    def write_exports(self) -> None:
        """Write the pending exports, chunk by chunk."""
        EXPORTS.run_queued(self.database)

    @every(seconds=600.0)
    def sum_up_week(self) -> None:
        """Publish last week's summary."""
        workload.publish_weekly_summary(self.database)

    @every(seconds=600.0, eager=True, exclusive=True)
    def adopt_orphans(self) -> None:
        """Give an owner and a due time to the cases that earlier releases left without."""
        timers.adopt_all_orphans(self.database)

    @every(seconds=600.0, exclusive=True)
    def delete_old(self) -> None:
        """Delete, at night, what has been kept long enough."""
        retention.every_night(self.database)

    @every(seconds=60.0)
    def drop_expired_exports(self) -> None:
        """Delete exports that are more than a day old."""
        export_repository.delete_expired(self.database)

    @every(seconds=15.0, first_only=True)
    def show_held_figures(self) -> None:
        """Refresh the gauge of how long an open transaction has delayed the figures."""
        metrics.HELD.set(OLDEST_TRANSACTION.held_s(self.database))

    @every(seconds=5.0, first_only=True)
    def show_open_cases(self) -> None:
        """Refresh the gauge of open cases."""
        OPEN_CASES.show(queries.open_by_state(self.database))
