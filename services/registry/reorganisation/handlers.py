"""Command handlers for reorganisations."""

from typing import Protocol
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Invalid, NotFound, StaleVersion
from contracts.envelope import Payload
from contracts.registry.commands import organisation as asks
from contracts.registry.events import RepresentativesElected
from contracts.registry.views.organisation import ReorganisationPlan, ReorganisationReceipt
from services.registry.accounts.account import find_unit
from services.registry.places.organisation.repository import lock_definitions
from services.registry.reorganisation import reorganisation as decisions
from services.registry.reorganisation import repository
from services.registry.reorganisation.lifecycle import WAITING, GuardInput, Step
from services.registry.reorganisation.outcome import Outcome
from services.registry.reorganisation.reorganisation import Reorganisation, authorize
from services.registry.reorganisation.repository import Reorganisations
from services.registry.reorganisation.staff import is_affected

# All have one subject, so that the other services follow them in their order.
_SUBJECT = "reorganisations"


class _ReorganisationCommand(Protocol):
    """A command that names an existing reorganisation."""

    @property
    def reorganisation_id(self) -> UUID: ...


def draft(command: asks.DraftReorganisation, uow: UnitOfWork) -> ReorganisationReceipt:
    """起草: draft a reorganisation. Raises: Forbidden, Invalid, InvalidPlan, TextTooShort, TextTooLong."""
    facts = authorize(None, Step.DRAFT, uow.principal, today=to_local_day(uow.now))
    lock_definitions(uow.connection)
    drafted = decisions.draft(command, _resolve_plan(command, uow), facts)
    _compute_outcome(drafted, uow).check_names()
    return save(drafted, uow)


def _resolve_plan(command: asks.DraftReorganisation, uow: UnitOfWork) -> ReorganisationPlan:
    """Return the plan in a command, or else the plan that reverses the reorganisation to undo."""
    if command.undoes is None and command.plan is not None:
        return command.plan
    earlier = (
        None if command.undoes is None or command.plan else uow.store(Reorganisations).get(command.undoes)
    )
    if earlier is None or earlier.done is None:
        raise Invalid("give a plan, or a reorganisation in force to undo", field="undoes")
    back = earlier.done.way_back
    district = repository.load_district(uow.connection)
    # Some have left or become grid workers since, and some rooms were given up.
    day = command.effective_on
    staying = {
        key for key, each in district.staff.items() if find_unit(each, day) and not each.as_of(day).grid
    }
    return replace(
        back,
        staff=tuple(each for each in back.staff if each.account_id in staying),
        premises=tuple(each for each in back.premises if each.listing_id in district.listings),
    )


def edit(command: asks.EditReorganisation, uow: UnitOfWork) -> ReorganisationReceipt:
    """修改方案: edit the plan.

    Raises: Forbidden, NotFound, IllegalTransition, Invalid, InvalidPlan, TextTooShort, TextTooLong.
    """
    found, facts = _load_for_command(command, Step.EDIT, uow)
    edited = decisions.edit(found, command, facts)
    _compute_outcome(edited, uow).check_names()
    return save(edited, uow)


def consult(command: asks.ConsultOnReorganisation, uow: UnitOfWork) -> ReorganisationReceipt:
    """征求意见: publish the plan for comments.

    Raises: Forbidden, NotFound, IllegalTransition, Invalid, InvalidPlan.
    """
    found, facts = _load_for_command(command, Step.CONSULT, uow)
    published = decisions.consult(found, command.until, facts)
    _compute_outcome(published, uow)
    return save(published, uow)


def approve(command: asks.ApproveReorganisation, uow: UnitOfWork) -> ReorganisationReceipt:
    """批准: record the district's approval.

    Raises: Forbidden, NotFound, IllegalTransition, TooEarly, AnotherReorganisation, InvalidPlan.
    """
    found, facts = _load_for_command(command, Step.APPROVE, uow)
    facts = replace(
        facts, another_waits=any(each.state in WAITING for each in uow.store(Reorganisations).load_all())
    )
    # Refuse a wrong state before the plan, which fits no more once it is in force.
    decisions.approve(found, command, facts, new=())
    return save(
        decisions.approve(found, command, facts, new=_compute_outcome(found, uow).list_new_communities()), uow
    )


def record_election(command: asks.RecordElection, uow: UnitOfWork) -> ReorganisationReceipt:
    """登记选举: record an election in a new community.

    Raises: Forbidden, NotFound, IllegalTransition, Conflict, Invalid, InvalidPlan.
    """
    found, facts = _load_for_command(command, Step.RECORD_ELECTION, uow)
    recorded = decisions.record_election(found, command, facts)
    if recorded.done is not None:
        event = RepresentativesElected(reorganisation_id=found.reorganisation_id, community=command.community)
        return save(recorded, uow, event)
    outcome = _compute_outcome(recorded, uow)
    on, units = outcome.tree.on, outcome.offices.list_changed_units()
    for each in command.members:
        before, after = outcome.district.staff.get(each), outcome.staff.get(each)
        if not (
            before and after and is_affected(before, units, on) and find_unit(after, on) == command.community
        ):
            raise Invalid("choose staff whom the plan places in this community", field="members")
    return save(recorded, uow)


def sign_handover(command: asks.SignHandover, uow: UnitOfWork) -> ReorganisationReceipt:
    """登记交接: record that an item was handed over.

    Raises: Forbidden, NotFound, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    found, facts = _load_for_command(command, Step.SIGN_HANDOVER, uow)
    return save(decisions.sign_handover(found, command, facts, communities=uow.principal.communities), uow)


def settle(command: asks.SettleReorganisation, uow: UnitOfWork) -> ReorganisationReceipt:
    """办结: close a reorganisation after its handover.

    Raises: Forbidden, NotFound, IllegalTransition, HandoverOpen.
    """
    return save(decisions.settle(*_load_for_command(command, Step.SETTLE, uow)), uow)


def withdraw(command: asks.WithdrawReorganisation, uow: UnitOfWork) -> ReorganisationReceipt:
    """撤回: withdraw a reorganisation.

    Raises: Forbidden, NotFound, IllegalTransition, TextTooShort, TextTooLong.
    """
    found, facts = _load_for_command(command, Step.WITHDRAW, uow)
    return save(decisions.withdraw(found, command.reason, facts), uow)


def _compute_outcome(found: Reorganisation, uow: UnitOfWork) -> Outcome:
    return repository.compute_outcome(uow.connection, found, today=to_local_day(uow.now))


def save(changed: Reorganisation, uow: UnitOfWork, event: Payload | None = None) -> ReorganisationReceipt:
    """Store a reorganisation, with its event if it has one."""
    store = uow.store(Reorganisations)
    if event is not None:
        sequence = 1 + sum(each.emitted for each in store.load_all())
        uow.outbox.event(event, subject=_SUBJECT, sequence=sequence, ordering_key=_SUBJECT)
    kept = replace(changed, version=changed.version + 1, emitted=changed.emitted + (event is not None))
    store.put(kept.reorganisation_id, kept)
    return ReorganisationReceipt(
        reorganisation_id=kept.reorganisation_id, state=kept.state, version=kept.version
    )


def _load_for_command(
    command: _ReorganisationCommand, step: Step, uow: UnitOfWork
) -> tuple[Reorganisation, GuardInput]:
    """Load a command's reorganisation and authorize the caller for the step.

    Raises: Forbidden, NotFound, StaleVersion.
    """
    lock_definitions(uow.connection)
    found = uow.store(Reorganisations).get(command.reorganisation_id)
    facts = authorize(found, step, uow.principal, today=to_local_day(uow.now))
    if found is None:
        raise NotFound
    expected = getattr(command, "expected_version", None)
    if expected not in (None, found.version):
        raise StaleVersion(expected=expected, actual=found.version)
    return found, facts


COMMANDS: tuple[CommandRoute, ...] = (
    command(asks.DraftReorganisation, draft),
    command(asks.EditReorganisation, edit),
    command(asks.ConsultOnReorganisation, consult),
    command(asks.ApproveReorganisation, approve),
    command(asks.RecordElection, record_election),
    command(asks.SignHandover, sign_handover),
    command(asks.SettleReorganisation, settle),
    command(asks.WithdrawReorganisation, withdraw),
)
