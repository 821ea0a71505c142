"""Command handlers and timers for neighbour watches."""

from uuid import UUID, uuid4

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from contracts.registry.commands.watches import AgreeWatch, LeaveWatch, ReportAway, SeeWell
from contracts.registry.events import WatchChange
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentReceipt
from contracts.registry.views.watches import WatchEnding, WatchRole
from contracts.vocabulary import Role
from services.registry.care.rounds import residents, watch
from services.registry.care.rounds.authority import Carer, find_carer
from services.registry.care.rounds.commitment import Commitment, require_transition
from services.registry.care.rounds.errors import UnknownCommitment
from services.registry.care.rounds.handlers import load_home_for_carer, save
from services.registry.care.rounds.lifecycle import Step
from services.registry.care.rounds.repository import EVERYBODY_HAS_LEFT, Commitments, commitments
from services.registry.care.rounds.visit_signs import count_response
from services.registry.care.rounds.watch_events import report_alarm, report_change, report_end
from services.registry.care.rounds.watch_participants import list_neighbours, takes_part
from services.registry.care.watches import relatives
from services.registry.residents.people.errors import ProofNeeded, UnknownPerson
from services.registry.residents.people.models import persons, residences
from services.registry.sql import to_local_date

_BATCH_SIZE = 200
_alarm_at = commitments.c.alarm_at
_RUNNING = Commitments.select().where(_alarm_at.is_not(None)).with_for_update(skip_locked=True)
_helpers = sa.func.jsonb_array_elements_text(commitments.c.helpers).table_valued("value")
_HELPER_IS_AT_HOME = (
    sa.exists()
    .where(
        residences.c.person_id == sa.cast(_helpers.c.value, sa.UUID),
        persons.c.person_id == residences.c.person_id,
        residences.c.valid_to.is_(None),
        persons.c.died_on.is_(None),
        residences.c.valid_from <= to_local_date(commitments.c.made_at),
    )
    .correlate(commitments, _helpers)
)
# Which helpers are neighbours is encrypted, so this is also true if a relative has moved.
_A_HELPER_HAS_LEFT = sa.exists().select_from(_helpers).where(~_HELPER_IS_AT_HOME)
_HAS_DIED = sa.text("SELECT died_on IS NOT NULL FROM person WHERE person_id = :person_id")
_OF_PERSON = "WHERE person_id = %(person_id)s AND alarm_at IS NOT NULL FOR UPDATE"


def agree(command: AgreeWatch, uow: UnitOfWork) -> CommitmentReceipt:
    """结对: start a watch over a person, replacing their earlier watch, if any.

    Raises: Forbidden, UnknownPerson, Invalid, EvidenceMissing.
    """
    home, by = load_home_for_carer(command.person_id, uow)
    if not all(residents.find_person_home(uow.connection, each) for each in command.neighbours):
        raise UnknownPerson
    agreed = watch.agree(command, home, by=by, now=uow.now)
    relatives.enter_relative(command, uow)
    for earlier in uow.store(Commitments).lock_where(_OF_PERSON, {"person_id": command.person_id}):
        agreed = watch.take_over(agreed, earlier)
        save(
            replace(
                earlier,
                state=require_transition(earlier, Step.END, by.role).target,
                ended_at=uow.now,
                alarm_at=None,
            ),
            uow,
        )
    return save(relatives.follow_register(agreed, uow), uow)


def record_sign_of_life(command: SeeWell, uow: UnitOfWork) -> CommitmentReceipt:
    """报平安: record a sign of life. Raises: UnknownCommitment, IllegalTransition."""
    commitment, by = _load_watch(command.commitment_id, uow)
    at = min(command.done_at or uow.now, uow.now)
    seen = watch.record_sign_of_life(commitment, by=by.role, at=max(at, commitment.made_at))
    count_response(commitment, seen, at, uow)
    return save(seen, uow)


def report_absence(command: ReportAway, uow: UnitOfWork) -> CommitmentReceipt:
    """外出: pause a watch while the person is away.

    Raises: UnknownCommitment, IllegalTransition, Invalid, ProofNeeded.
    """
    commitment, by = _load_watch(command.commitment_id, uow)
    at = max(min(command.done_at or uow.now, uow.now), commitment.made_at)
    paused = watch.pause_for_absence(commitment, until=command.until, by=by, at=at)
    if command.until > watch.compute_short_absence_end(at):
        if not uow.principal.is_proven:
            raise ProofNeeded
        if watch.get_terms(paused).away_until != watch.get_terms(commitment).away_until:
            report_change(paused, WatchChange.LONG_ABSENCE, uow)
    return save(paused, uow)


def leave(command: LeaveWatch, uow: UnitOfWork) -> CommitmentReceipt:
    """退出: leave a watch. Raises: Forbidden, UnknownCommitment, IllegalTransition, ProofNeeded."""
    commitment, by = _load_watch(command.commitment_id, uow)
    if not uow.principal.is_proven:
        raise ProofNeeded
    left, role = watch.leave(commitment, by=by, now=uow.now), watch.find_role(commitment, by.account_id)
    if role is WatchRole.PERSON:
        report_end(left, uow)
    elif role is WatchRole.NEIGHBOUR:
        report_change(left, WatchChange.NEIGHBOUR_LEFT, uow)
    return save(left, uow)


def _load_watch(commitment_id: UUID, uow: UnitOfWork) -> tuple[Commitment, Carer]:
    """Load a watch if the caller takes part in it or looks after the household. Raises: UnknownCommitment."""
    commitment, account = uow.store(Commitments).get(commitment_id), uow.principal.account
    if commitment is None or commitment.kind is not Kind.WATCH or account is None:
        raise UnknownCommitment
    if takes_part(uow.connection, commitment, account):
        return commitment, Carer(account, Role.RESIDENT)
    by = find_carer(uow.principal, community=commitment.community, grid=commitment.grid)
    if by is None:
        raise UnknownCommitment
    return commitment, by


def raise_alarms(database: Database) -> None:
    """Escalate every watch whose alarm time has passed."""
    with database.writing(Context.for_system()) as uow:
        due = _RUNNING.where(_alarm_at <= uow.now, ~EVERYBODY_HAS_LEFT).order_by(_alarm_at).limit(_BATCH_SIZE)
        for commitment in uow.store(Commitments).lock_selected(due):
            moved = watch.escalate(commitment, now=uow.now, case_id=uuid4())
            save(moved, uow)
            report_alarm(moved, uow)


def apply_deaths_and_moves(database: Database) -> None:
    """End the watches over people who have died or moved, and remove such people as neighbours."""
    with database.writing(Context.for_system()) as uow:
        store = uow.store(Commitments)
        for commitment in store.lock_selected(_RUNNING.where(EVERYBODY_HAS_LEFT)):
            has_died = uow.connection.scalar(_HAS_DIED, {"person_id": commitment.person_id})
            ended = watch.lapse(commitment, WatchEnding.DIED if has_died else WatchEnding.MOVED, now=uow.now)
            save(ended, uow)
            report_end(ended, uow)
        for commitment in store.lock_selected(_RUNNING.where(_A_HELPER_HAS_LEFT, ~EVERYBODY_HAS_LEFT)):
            if gone := {*watch.get_terms(commitment).neighbours} - {
                *list_neighbours(uow.connection, commitment)
            }:
                save(watch.remove_helpers(commitment, gone), uow)
                report_change(commitment, WatchChange.NEIGHBOUR_LEFT, uow)


COMMANDS: tuple[CommandRoute, ...] = (
    command(AgreeWatch, agree),
    command(SeeWell, record_sign_of_life),
    command(ReportAway, report_absence),
    command(LeaveWatch, leave),
)
