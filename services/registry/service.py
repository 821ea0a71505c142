"""The entry points of the registry service; each delegates in one line."""

from collections.abc import Sequence
from functools import partial

from chassis.bus.inbound import Inbound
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
from services.registry import audit
from services.registry.accounts import (
    colleagues,
    election_members,
    email_addresses,
    grids,
    invitations,
    provider_queries,
    second_factor_queries,
    staff_handlers,
    staff_queries,
)
from services.registry.accounts import handlers as accounts
from services.registry.accounts import queries as accounts_queries
from services.registry.accounts.codes import queries as codes
from services.registry.accounts.codes import wechat
from services.registry.accounts.codes import window as window_codes
from services.registry.accounts.sessions import handlers as sessions
from services.registry.accounts.sessions import phone_handlers, phone_queries
from services.registry.accounts.sessions import queries as session_queries
from services.registry.accounts.staffing import handlers as staffing
from services.registry.care.agreements import handlers as agreements
from services.registry.care.agreements import queries as agreement_queries
from services.registry.care.canvasses import handlers as canvasses
from services.registry.care.canvasses import queries as canvass_queries
from services.registry.care.canvasses import roll_call
from services.registry.care.community import handlers as community
from services.registry.care.community import queries as community_queries
from services.registry.care.party import handlers as party
from services.registry.care.party import queries as party_queries
from services.registry.care.rounds import cards, cover, directory
from services.registry.care.rounds import handlers as round_handlers
from services.registry.care.rounds import queries as round_queries
from services.registry.care.volunteers import handlers as volunteers
from services.registry.care.volunteers import queries as volunteer_queries
from services.registry.care.watches import handlers as watches
from services.registry.care.watches import queries as watch_queries
from services.registry.committees import handover, succession, supervisors
from services.registry.committees import queries as committee_queries
from services.registry.lists import queries as resident_lists
from services.registry.lists import releases as list_releases
from services.registry.messaging import contact_queries, preview, trial
from services.registry.messaging import sender as delivery
from services.registry.messaging.announcements import handlers as announcements
from services.registry.messaging.announcements import incidents
from services.registry.messaging.announcements import queries as announcement_queries
from services.registry.messaging.delivery.dependency import DeliverySettingsDependency
from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.settings import any_configured, configured
from services.registry.messaging.notices import handlers as notices
from services.registry.places import locating
from services.registry.places.calendar import queries as calendar
from services.registry.places.calendar.handlers import measure_unpublished
from services.registry.places.departments import handlers as departments
from services.registry.places.district import handlers as district
from services.registry.places.district import queries as district_queries
from services.registry.places.organisation import queries as organisation
from services.registry.places.outlines import queries as outlines
from services.registry.places.reference import handlers as reference
from services.registry.places.reference import outline_files
from services.registry.places.reference import queries as reference_queries
from services.registry.privacy import deletion, erasures, key_rotation, own_data
from services.registry.privacy import handlers as data_requests
from services.registry.privacy import queries as data_request_queries
from services.registry.reference_jobs import handlers as reference_jobs
from services.registry.reference_jobs import repository as ended_reference_jobs
from services.registry.reference_jobs.runner import REFERENCE_JOBS
from services.registry.reorganisation import chart, enactment
from services.registry.reorganisation import handlers as reorganisations
from services.registry.reorganisation import queries as reorganisation_queries
from services.registry.residents.electors import handlers as rulings
from services.registry.residents.electors import queries as ruling_queries
from services.registry.residents.imports import background as imports
from services.registry.residents.imports import handlers as importing
from services.registry.residents.imports import job_repository as import_jobs
from services.registry.residents.imports import sample as import_samples
from services.registry.residents.imports.runner import IMPORTS
from services.registry.residents.moves import handlers as moves
from services.registry.residents.people import caller_handlers as callers
from services.registry.residents.people import case_persons, correction_handlers, fact_handlers, homes, search
from services.registry.residents.people import queries as people_queries
from services.registry.residents.people.dependency import PersonSettingsDependency
from services.registry.residents.property import buildings as building_records
from services.registry.residents.property import queries as property_queries
from services.registry.residents.roll import attendees, elector_queries
from services.registry.residents.roll import handlers as roll
from services.registry.residents.roll import queries as roll_queries
from services.registry.setup import handlers as setup
from services.registry.updates import handlers as updates
from services.registry.updates import queries as update_queries

NAME = "registry"
COMMANDS = CommandProcessor(
    NAME,
    (
        *accounts.COMMANDS,
        *staff_handlers.COMMANDS,
        *moves.COMMANDS,
        *updates.COMMANDS,
        *cover.COMMANDS,
        *callers.COMMANDS,
        *correction_handlers.COMMANDS,
        *fact_handlers.COMMANDS,
        *building_records.COMMANDS,
        *sessions.COMMANDS,
        *phone_handlers.COMMANDS,
        *data_requests.COMMANDS,
        *importing.COMMANDS,
        *imports.COMMANDS,
        *outline_files.COMMANDS,
        *reference.COMMANDS,
        *district.COMMANDS,
        *reference_jobs.COMMANDS,
        *departments.COMMANDS,
        *round_handlers.COMMANDS,
        *announcements.COMMANDS,
        *watches.COMMANDS,
        *canvasses.COMMANDS,
        *roll_call.COMMANDS,
        *list_releases.COMMANDS,
        *rulings.COMMANDS,
        *volunteers.COMMANDS,
        *community.COMMANDS,
        *reorganisations.COMMANDS,
        *succession.COMMANDS,
        *handover.COMMANDS,
        *supervisors.COMMANDS,
        *agreements.COMMANDS,
        *party.COMMANDS,
        *setup.COMMANDS,
        *parked.COMMANDS,
    ),
)
EVENTS = EventProcessor(
    NAME,
    (
        *roll.EVENTS,
        *election_members.EVENTS,
        *announcements.EVENTS,
        *incidents.EVENTS,
        *notices.EVENTS,
        *succession.EVENTS,
    ),
)
QUERIES = QueryProcessor(
    NAME,
    (
        *accounts_queries.QUERIES,
        *staff_queries.QUERIES,
        *staffing.QUERIES,
        *colleagues.QUERIES,
        *grids.QUERIES,
        *directory.QUERIES,
        *update_queries.QUERIES,
        *invitations.QUERIES,
        *email_addresses.QUERIES,
        *second_factor_queries.QUERIES,
        *provider_queries.QUERIES,
        *codes.QUERIES,
        *window_codes.QUERIES,
        *wechat.QUERIES,
        *trial.QUERIES,
        *session_queries.QUERIES,
        *phone_queries.QUERIES,
        *organisation.QUERIES,
        *district_queries.QUERIES,
        *departments.QUERIES,
        *outlines.QUERIES,
        *outline_files.QUERIES,
        *locating.QUERIES,
        *calendar.QUERIES,
        *people_queries.QUERIES,
        *case_persons.QUERIES,
        *search.QUERIES,
        *homes.QUERIES,
        *own_data.QUERIES,
        *erasures.QUERIES,
        *data_requests.QUERIES,
        *data_request_queries.QUERIES,
        *correction_handlers.QUERIES,
        *fact_handlers.QUERIES,
        *building_records.QUERIES,
        *roll_queries.QUERIES,
        *elector_queries.QUERIES,
        *ruling_queries.QUERIES,
        *election_members.QUERIES,
        *resident_lists.QUERIES,
        *list_releases.QUERIES,
        *attendees.QUERIES,
        *property_queries.QUERIES,
        *importing.QUERIES,
        *import_samples.QUERIES,
        *imports.QUERIES,
        *reference_queries.QUERIES,
        *reference_jobs.QUERIES,
        *contact_queries.QUERIES,
        *round_queries.QUERIES,
        *cards.QUERIES,
        *announcement_queries.QUERIES,
        *watch_queries.QUERIES,
        *preview.QUERIES,
        *canvass_queries.QUERIES,
        *roll_call.QUERIES,
        *volunteer_queries.QUERIES,
        *community_queries.QUERIES,
        *reorganisation_queries.QUERIES,
        *chart.QUERIES,
        *committee_queries.QUERIES,
        *agreement_queries.QUERIES,
        *party_queries.QUERIES,
        *setup.QUERIES,
        *parked.QUERIES,
        *traces.QUERIES,
    ),
)

AUDIT = audit.HeadLog()


class RegistryService:
    """登记: the registry's entry points for commands, events, queries and timers."""

    name = NAME
    database = DatabaseDependency()
    person_settings = PersonSettingsDependency()
    delivery_settings = DeliverySettingsDependency()

    @command_batch
    def execute(self, batch: Sequence[Inbound]) -> list[bytes]:
        """Handle a batch of commands."""
        return COMMANDS.process(self.database, batch)

    @event_batch(linger_s=0.15)
    def receive(self, batch: Sequence[Inbound]) -> None:
        """Handle a batch of events from governance and notify."""
        EVENTS.process(self.database, batch)

    @after_changes(seconds=5.0, eager=True)
    def replay_unknown_versions(self) -> None:
        """Replay the messages that an older build parked because it did not know their version."""
        EVENTS.replay_unknown_versions(self.database)

    @answer_queries
    def answer(self, message: Inbound) -> bytes:
        """Answer a query."""
        return QUERIES.process(self.database, message)

    @every(seconds=60.0)
    def forget_old_failures(self) -> None:
        """Delete failed sign-ins that are older than the rate-limit window."""
        accounts_queries.forget_old_failures(self.database)

    @every(seconds=60.0)
    def follow_the_calendar(self) -> None:
        """Update and publish the accounts whose appointments have started or ended."""
        staff_handlers.publish_appointment_changes(self.database)

    @every(seconds=60.0)
    def forget_old_codes(self) -> None:
        """Delete one-time codes that are past their retention period."""
        codes.forget_old_codes(self.database)

    @after_changes(seconds=1.0, eager=True)
    def review_accounts(self) -> None:
        """Update residents' accounts after changes to the register, and tell replaced numbers."""
        sessions.review_accounts(self.database)
        phone_handlers.tell_old_numbers(self.database)

    @every(seconds=3600.0, exclusive=True)
    def review_absent(self) -> None:
        """Queue a review of non-residents' accounts, whose right to sign in for a vote expires."""
        sessions.review_absent(self.database)

    @after_changes(seconds=1.0, eager=True)
    def import_files(self) -> None:
        """Run the queued imports."""
        IMPORTS.run_queued(self.database)

    @every(seconds=3600.0)
    def forget_left_homes(self) -> None:
        """Delete the planned visits to households that nobody lives in any more."""
        round_handlers.forget_left_homes(self.database)

    @every(seconds=600.0)
    def remind_of_updates(self) -> None:
        """Tell the service centres of updates to the register that are overdue."""
        updates.remind_of_overdue(self.database)

    @every(seconds=3600.0)
    def delete_old(self) -> None:
        """Delete rows that are past their retention period."""
        retention.every_night(self.database)

    @every(seconds=3600.0)
    def forget_old_callers(self) -> None:
        """Delete noted callers who are past their retention period."""
        callers.forget_old_callers(self.database)

    @every(seconds=60.0)
    def forget_old_imports(self) -> None:
        """Delete expired import results."""
        import_jobs.delete_expired(self.database)

    @when_due
    def raise_alarms(self) -> None:
        """Raise the alarm for neighbour watches whose sign of life is overdue."""
        watches.raise_alarms(self.database)

    @after_changes(seconds=5.0, eager=True, longest_s=60.0)
    def update_watches(self) -> None:
        """Update neighbour watches after deaths and moves, and notify the grid workers."""
        watches.apply_deaths_and_moves(self.database)

    @when_due
    def apply_reference_changes(self) -> None:
        """Publish the reference data that has come into force."""
        reference.apply_due(self.database)

    @after_changes(seconds=1.0, eager=True)
    def load_reference_files(self) -> None:
        """Check and load the queued files of reference data."""
        REFERENCE_JOBS.run_queued(self.database)

    @every(seconds=3600.0)
    def forget_old_reference_files(self) -> None:
        """Delete the expired outcomes of files of reference data."""
        ended_reference_jobs.delete_expired(self.database)

    @when_due
    def reorganise(self) -> None:
        """Put a reorganisation into force once its effective date is reached."""
        enactment.enact_due(self.database)

    @every(seconds=60.0)
    def remind_committees(self) -> None:
        """Remind of handovers, and tell the district of committees for which nobody can sign in."""
        handover.remind(self.database)

    @every(seconds=3600.0)
    def end_left_offers(self) -> None:
        """End the offers of Party members who have died or moved away."""
        party.end_left_offers(self.database)

    @every(seconds=1.0, exclusive=True, only_if=partial(configured, Channel.SMS))
    def send_text_messages(self) -> None:
        """Send the text messages that are due."""
        delivery.send_due(self.database, Channel.SMS, every_s=1.0)

    @every(seconds=2.0, exclusive=True, only_if=partial(configured, Channel.EMAIL))
    def send_emails(self) -> None:
        """Send the e-mails that are due."""
        delivery.send_due(self.database, Channel.EMAIL, every_s=2.0)

    @every(seconds=2.0, exclusive=True, only_if=partial(configured, Channel.WECHAT))
    def send_wechat_messages(self) -> None:
        """Send the messages that are due to WeChat."""
        delivery.send_due(self.database, Channel.WECHAT, every_s=2.0)

    @every(seconds=2.0, exclusive=True, only_if=partial(configured, Channel.WECOM))
    def send_wecom_messages(self) -> None:
        """Send the messages that are due to WeCom."""
        delivery.send_due(self.database, Channel.WECOM, every_s=2.0)

    @every(seconds=2.0, exclusive=True, only_if=partial(configured, Channel.WEBHOOK))
    def forward_messages(self) -> None:
        """Send the messages that are due to the district's webhook."""
        delivery.send_due(self.database, Channel.WEBHOOK, every_s=2.0)

    @every(seconds=2.0, exclusive=True, only_if=any_configured)
    def mark_overdue_deliveries(self) -> None:
        """Count urgent messages that were not accepted in time as failing."""
        delivery.mark_overdue(self.database)

    @every(seconds=10.0, eager=True, first_only=True)
    def measure_delivery_failures(self) -> None:
        """Update the gauges of delivery failures for each channel."""
        delivery.measure_failures(self.database)

    @every(seconds=60.0)
    def measure_calendar(self) -> None:
        """Update the gauge of years whose holidays are missing."""
        measure_unpublished(self.database)

    @every(seconds=20.0, eager=True)
    def tell_reach(self) -> None:
        """Publish changes in the channels on which people can be reached."""
        notices.publish_reach_changes(self.database)

    @every(seconds=delivery.FOLLOW_UP_S, exclusive=True)
    def follow_up_deliveries(self) -> None:
        """Fetch delivery receipts from the vendors."""
        delivery.follow_up(self.database)

    @every(seconds=3600.0)
    def forget_old_deliveries(self) -> None:
        """Delete old delivery records."""
        delivery.forget_old(self.database)

    @every(seconds=5.0, eager=True)
    def log_audit_head(self) -> None:
        """Log the latest hash of the audit chain."""
        AUDIT.write(self.database)

    @every(seconds=5.0, eager=True)
    def keep_deleted(self) -> None:
        """Repeat the deletions of persons that a restored backup has undone."""
        deletion.reapply_deletions(self.database)

    @every(seconds=60.0)
    def reseal(self) -> None:
        """Re-encrypt personal data that still uses an older key."""
        key_rotation.reseal(self.database)
