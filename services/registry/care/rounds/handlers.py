"""Command handlers for regular visits and errands."""

from uuid import UUID

from msgspec import UNSET
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import IllegalTransition, Invalid
from contracts.registry.commands.rounds import (
    CorrectErrand,
    EndCommitment,
    FinishErrand,
    HandInErrand,
    PlanVisits,
    TakeErrand,
)
from contracts.registry.views.rounds import CommitmentReceipt, CommitmentState
from contracts.registry.views.watches import WatchEnding
from services.offline import MAX_AGE, resolve_offline_time
from services.registry.care.rounds import commitment as decisions
from services.registry.care.rounds import repository, residents
from services.registry.care.rounds.authority import (
    Carer,
    find_carer,
    may_read_confidential,
    require_carer,
)
from services.registry.care.rounds.commitment import Commitment, Home
from services.registry.care.rounds.errors import UnknownCommitment, VisitedAlready
from services.registry.care.rounds.lifecycle import Step
from services.registry.care.rounds.lookups import find_home
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.watch import set_ending
from services.registry.care.rounds.watch_events import report_end
from services.registry.residents.people.errors import UnknownHousehold, UnknownPerson


def plan_visits(command: PlanVisits, uow: UnitOfWork) -> CommitmentReceipt:
    """约定走访: schedule regular visits to a household.

    Raises: Forbidden, UnknownHousehold, VisitedAlready, Invalid, TextTooShort, TextTooLong.
    """
    home, by = load_place_for_carer(command.household, uow)
    if home.household is None:
        raise UnknownHousehold(household=command.household)
    agreed = uow.store(Commitments).lock_visits(home.household)
    if agreed and not command.amends:
        raise VisitedAlready
    planned = decisions.plan_visits(
        command.commitment_id,
        home,
        every_days=command.every_days,
        about=command.about,
        first_on=command.first_on,
        by=by,
        now=uow.now,
    )
    # Whoever plans the visits again has answered the question whether they still fit.
    return save(replace(decisions.amend_visits(agreed[0], planned), change=None) if agreed else planned, uow)


def take_errand(command: TakeErrand, uow: UnitOfWork) -> CommitmentReceipt:
    """接受委托: accept an errand on a resident's behalf.

    Raises: Forbidden, UnknownHousehold, EvidenceMissing, Invalid, TextTooShort, TextTooLong.
    """
    home, by = load_place_for_carer(command.household, uow)
    if home.household is None:
        raise UnknownHousehold(household=command.household)
    if (
        command.person_id is not None
        and residents.find_person_home(uow.connection, command.person_id, keep=True) != home
    ):
        raise Invalid("this person does not live in this household", field="person_id")
    at = resolve_offline_time(command.done_at, after=uow.now - MAX_AGE, now=uow.now) or uow.now
    return save(decisions.take_errand(command, home, by=by, now=at), uow)


def correct_errand(command: CorrectErrand, uow: UnitOfWork) -> CommitmentReceipt:
    """更正代办: name an errand's principal or correct its terms, and keep its earlier version.

    Raises: Forbidden, UnknownCommitment, UnknownHousehold, EvidenceMissing, Invalid, a text's length.
    """
    found, by = load_commitment_for_carer(command.commitment_id, uow)
    if found.errand is None:
        raise UnknownCommitment
    home = Home(community=found.community, grid=found.grid, household=found.household)
    if command.household is not UNSET and command.household != found.household:
        home, by = load_place_for_carer(command.household, uow)
        if home.household is None:
            raise UnknownHousehold(household=command.household)
    corrected = decisions.correct_errand(found, command, home, by=by, now=uow.now)
    if (corrected.person_id, corrected.household) != (found.person_id, found.household):
        check_speaker(corrected.person_id, corrected.household, uow)
    return save(corrected, uow)


def hand_in_errand(command: HandInErrand, uow: UnitOfWork) -> CommitmentReceipt:
    """递交: record that an errand's papers were submitted to an office.

    Raises: Forbidden, UnknownCommitment, IllegalTransition, TextTooShort, TextTooLong.
    """
    found, by = load_commitment_for_carer(command.commitment_id, uow)
    if repository.find_lapsed_errands(uow.connection, [found]):
        raise IllegalTransition(CommitmentState.ENDED, Step.HAND_IN)
    return save(decisions.hand_in(found, office=command.office, by=by.role), uow)


def finish_errand(command: FinishErrand, uow: UnitOfWork) -> CommitmentReceipt:
    """办结退还: finish an errand and return its papers.

    Raises: Forbidden, UnknownCommitment, IllegalTransition, EvidenceMissing.
    """
    found, by = load_commitment_for_carer(command.commitment_id, uow)
    at = resolve_offline_time(command.done_at, after=found.made_at, now=uow.now) or uow.now
    return save(decisions.finish(found, signed=command.signed, by=by.role, at=at), uow)


def end_commitment(command: EndCommitment, uow: UnitOfWork) -> CommitmentReceipt:
    """结束: end a commitment, giving a reason.

    Raises: Forbidden, UnknownCommitment, IllegalTransition, TextTooShort, TextTooLong.
    """
    found, by = load_commitment_for_carer(command.commitment_id, uow)
    ended = decisions.end(found, reason=command.reason, by=by.role, at=uow.now)
    if ended.watch is not None:
        ended = set_ending(ended, WatchEnding.BY_STAFF)
        report_end(ended, uow)
    return save(ended, uow)


def check_speaker(person_id: UUID | None, household: str | None, uow: UnitOfWork) -> None:
    """Check that the resident who spoke lives, or once lived, in the household.

    A former resident is accepted because an entry written offline may arrive after they have moved out.

    Raises: Invalid.
    """
    if person_id is not None and not residents.has_lived_in(uow.connection, person_id, household):
        raise Invalid("choose somebody who is registered in this household", field="person_id")


def load_place_for_carer(code: str, uow: UnitOfWork) -> tuple[Home, Carer]:
    """Load a household or grid that the caller looks after. Raises: Forbidden, UnknownHousehold."""
    require_carer(uow.principal)
    home = find_home(uow.connection, code)
    by = None if home is None else find_carer(uow.principal, community=home.community, grid=home.grid)
    if home is None or by is None:
        raise UnknownHousehold(household=code)
    return home, by


def load_home_for_carer(person_id: UUID, uow: UnitOfWork) -> tuple[Home, Carer]:
    """Load the home of a person whom the caller looks after. Raises: Forbidden, UnknownPerson."""
    require_carer(uow.principal)
    home = residents.find_person_home(uow.connection, person_id, keep=True)
    by = None if home is None else find_carer(uow.principal, community=home.community, grid=home.grid)
    if home is None or by is None:
        raise UnknownPerson
    return home, by


def load_commitment_for_carer(commitment_id: UUID, uow: UnitOfWork) -> tuple[Commitment, Carer]:
    """Load a commitment in a grid that the caller looks after. Raises: Forbidden, UnknownCommitment."""
    require_carer(uow.principal)
    found = uow.store(Commitments).get(commitment_id)
    by = None if found is None else find_carer(uow.principal, community=found.community, grid=found.grid)
    if found is None or by is None or found.agreement_id is not None:
        raise UnknownCommitment
    if found.confidential and not may_read_confidential(uow.principal, grid=found.grid, author=found.made_by):
        raise UnknownCommitment
    return found, by


def save(commitment: Commitment, uow: UnitOfWork) -> CommitmentReceipt:
    """Store a commitment, and return its receipt."""
    uow.store(Commitments).put(commitment.commitment_id, commitment)
    return CommitmentReceipt(
        commitment_id=commitment.commitment_id, state=commitment.state, due_on=commitment.due_on
    )


COMMANDS: tuple[CommandRoute, ...] = (
    command(PlanVisits, plan_visits),
    command(TakeErrand, take_errand),
    command(CorrectErrand, correct_errand),
    command(HandInErrand, hand_in_errand),
    command(FinishErrand, finish_errand),
    command(EndCommitment, end_commitment),
)
