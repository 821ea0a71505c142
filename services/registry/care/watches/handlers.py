"""Command handlers and timers for neighbour watches."""

from uuid import UUID, uuid4

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.processing.events import on
from contracts.intake.events import AlarmJoined
from contracts.registry.commands.watches import AgreeWatch, LeaveWatch, ReportAway, SeeWell
from contracts.registry.events import WatchChange, WatchRole
from contracts.registry.views.rounds import CommitmentKind as Kind
from contracts.registry.views.rounds import CommitmentReceipt
from contracts.vocabulary import Role
from services.registry.care.rounds import residents, watch
from services.registry.care.rounds.authority import Carer, find_carer
from services.registry.care.rounds.commitment import Commitment, require_transition
from services.registry.care.rounds.errors import UnknownCommitment
from services.registry.care.rounds.handlers import load_home_for_carer, save
from services.registry.care.rounds.lifecycle import Step
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.news import Newsletter
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.visit_signs import count_response
from services.registry.care.rounds.watch_events import report_alarm, report_change, report_end, report_sign
from services.registry.care.rounds.watch_participants import takes_part
from services.registry.care.watches import relatives
from services.registry.care.watches.following import follow_person
from services.registry.residents.people.errors import ProofNeeded, UnknownPerson

_BATCH_SIZE = 200
_alarm_at = commitments.c.alarm_at
NEXT_ALARM = sa.select(sa.func.min(_alarm_at))
_RUNNING = Commitments.select().where(_alarm_at.is_not(None)).with_for_update(skip_locked=True)
_OF_PERSON = "WHERE person_id = %(person_id)s AND alarm_at IS NOT NULL FOR UPDATE"


def agree(command: AgreeWatch, uow: UnitOfWork) -> CommitmentReceipt:
    """结对: start a watch over a person, replacing their earlier watch, if any.

    Raises: Forbidden, UnknownPerson, Invalid, EvidenceMissing.
    """
    home, by = load_home_for_carer(command.person_id, uow)
    if not all(residents.find_person_home(uow.connection, each, keep=True) for each in command.neighbours):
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
    report_sign(commitment, seen, watch.find_role(commitment, by.account_id), uow)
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
    report_sign(commitment, paused, watch.find_role(commitment, by.account_id), uow)
    return save(paused, uow)


def leave(command: LeaveWatch, uow: UnitOfWork) -> CommitmentReceipt:
    """退出: leave a watch. Raises: Forbidden, UnknownCommitment, IllegalTransition, ProofNeeded."""
    commitment, by = _load_watch(command.commitment_id, uow)
    if not uow.principal.is_proven:
        raise ProofNeeded
    left = watch.leave(commitment, by=by, now=uow.now)
    role = watch.find_role(commitment, by.account_id)
    if role is WatchRole.PERSON:
        report_end(left, uow)
    elif role is WatchRole.NEIGHBOUR:
        report_change(left, WatchChange.NEIGHBOUR_LEFT, uow)
    return save(left, uow)


def _load_watch(commitment_id: UUID, uow: UnitOfWork) -> tuple[Commitment, Carer]:
    """Load a watch if the caller takes part in it or looks after the household. Raises: UnknownCommitment."""
    commitment = uow.store(Commitments).get(commitment_id)
    account = uow.principal.account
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
        due = _RUNNING.where(_alarm_at <= uow.now).order_by(_alarm_at).limit(_BATCH_SIZE)
        news = Newsletter(uow)
        for found in uow.store(Commitments).lock_selected(due):
            # The register may have changed a moment ago, and no alarm may go to a former grid.
            commitment = follow_person(found, news, uow)
            if commitment.ended_at is None:
                commitment = watch.escalate(commitment, now=uow.now, case_id=uuid4())
                report_alarm(commitment, uow)
            save(commitment, uow)
        news.send()


def note_joined_case(event: AlarmJoined, uow: UnitOfWork) -> None:
    """Record that a missed check-in was added to an open case."""
    if (commitment := uow.store(Commitments).get(event.commitment_id)) is not None:
        save(watch.replace_case(commitment, event.unused_id, event.case_id), uow)


EVENTS = (on(AlarmJoined, note_joined_case),)
COMMANDS: tuple[CommandRoute, ...] = (
    command(AgreeWatch, agree),
    command(SeeWell, record_sign_of_life),
    command(ReportAway, report_absence),
    command(LeaveWatch, leave),
)
