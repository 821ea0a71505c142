"""Command handlers for a service centre's agreements."""

from uuid import UUID, uuid5

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Invalid, NotFound
from contracts.registry.commands import agreements as asks
from contracts.registry.views.agreements import AgreementReceipt, AgreementState
from contracts.registry.views.rounds import CommitmentKind
from contracts.vocabulary import Role
from services.registry.care.agreements import repository
from services.registry.care.agreements.lifecycle import GuardInput, Step, transition
from services.registry.care.agreements.repository import Agreement, Agreements
from services.registry.care.community.authority import require_own_community
from services.registry.care.rounds import commitment, lifecycle
from services.registry.care.rounds.authority import Carer
from services.registry.care.rounds.commitment import MAX_ABOUT_LENGTH, MIN_ABOUT_LENGTH, Commitment, Home
from services.registry.care.rounds.repository import Commitments
from services.wording import fit_text

_CLERK = GuardInput(by=Role.CLERK)
_MAX_NAME_LENGTH = 100


def draft(command: asks.DraftAgreement, uow: UnitOfWork) -> AgreementReceipt:
    """起草: draft an agreement with its pledges.

    Raises: Forbidden, NotFound, IllegalTransition, Invalid, TextTooShort, TextTooLong.
    """
    community = require_own_community(uow.principal)
    if command.ends_on < max(command.starts_on, to_local_day(uow.now)):
        raise Invalid("it must not end before it begins, or before today", field="ends_on")
    in_term = all(command.starts_on <= each.due_on <= command.ends_on for each in command.pledges)
    if not in_term or not 1 <= len(command.pledges) <= asks.MAX_PLEDGES:
        raise Invalid("each promise is due within the term", field="pledges")
    if command.renews is not None:
        _apply_step(Step.RENEW, command.renews, uow)
    drafted = Agreement(
        agreement_id=command.agreement_id,
        community=community,
        state=transition(None, Step.DRAFT, _CLERK).target,
        unit=fit_text(command.unit, "unit", MIN_ABOUT_LENGTH, _MAX_NAME_LENGTH),
        contact=fit_text(command.contact, "contact", MIN_ABOUT_LENGTH, _MAX_NAME_LENGTH),
        starts_on=command.starts_on,
        ends_on=command.ends_on,
        part_time_seat=command.part_time_seat,
        renews=command.renews,
    )
    for number, each in enumerate(command.pledges):
        _save_pledge(_build_pledge(uuid5(drafted.agreement_id, str(number)), each, drafted, uow), uow)
    return _save(drafted, uow)


def _build_pledge(commitment_id: UUID, command: asks.Pledge, of: Agreement, uow: UnitOfWork) -> Commitment:
    facts = lifecycle.GuardInput(by=Role.CLERK, kind=CommitmentKind.PLEDGE)
    return commitment.build_commitment(
        commitment_id,
        Home(community=of.community, grid=""),
        lifecycle.transition(None, lifecycle.Step.PLEDGE, facts),
        kind=CommitmentKind.PLEDGE,
        about=fit_text(command.about, "about", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH),
        due_on=command.due_on,
        by=Carer(UUID(uow.principal.subject), Role.CLERK),
        now=uow.now,
        agreement_id=of.agreement_id,
    )


def sign(command: asks.SignAgreement, uow: UnitOfWork) -> AgreementReceipt:
    """双方签署: record that both sides have signed. Raises: Forbidden, NotFound, IllegalTransition."""
    signed = replace(_apply_step(Step.SIGN, command.agreement_id, uow), signed_on=to_local_day(uow.now))
    earlier = signed.renews and uow.store(Agreements).get(signed.renews)
    if earlier and earlier.state is AgreementState.RUNNING:
        _save(_apply_step(Step.RENEW, earlier.agreement_id, uow), uow)
    return _save(signed, uow)


def end(command: asks.EndAgreement, uow: UnitOfWork) -> AgreementReceipt:
    """终止: end an agreement and its open pledges.

    Raises: Forbidden, NotFound, IllegalTransition, TextTooShort, TextTooLong.
    """
    ended = _apply_step(Step.END, command.agreement_id, uow)
    reason = fit_text(command.reason, "reason", MIN_ABOUT_LENGTH, MAX_ABOUT_LENGTH)
    for each in repository.list_pledges(uow.connection, [ended.agreement_id])[ended.agreement_id]:
        owed = uow.store(Commitments).get(each.commitment_id)
        if owed is not None and owed.ended_at is None:
            _save_pledge(commitment.end(owed, reason=reason, by=Role.CLERK, at=uow.now), uow)
    return _save(replace(ended, reason=reason, ends_on=min(ended.ends_on, to_local_day(uow.now))), uow)


def settle_pledge(command: asks.SettlePledge, uow: UnitOfWork) -> AgreementReceipt:
    """登记事项: record a pledge as kept or ended.

    Raises: Forbidden, NotFound, IllegalTransition, TextTooShort, TextTooLong.
    """
    found = _apply_step(Step.SETTLE_PLEDGE, command.agreement_id, uow)
    owed = uow.store(Commitments).get(command.commitment_id)
    if owed is None or owed.agreement_id != found.agreement_id:
        raise NotFound
    if command.reason is None:
        _save_pledge(commitment.fulfil(owed, by=Role.CLERK, at=uow.now), uow)
    else:
        _save_pledge(commitment.end(owed, reason=command.reason, by=Role.CLERK, at=uow.now), uow)
    return _save(found, uow)


def _apply_step(step: Step, agreement_id: UUID, uow: UnitOfWork) -> Agreement:
    """Load an agreement of the caller's community and return it in the state after `step`."""
    community = require_own_community(uow.principal)
    found = uow.store(Agreements).get(agreement_id)
    if found is None or found.community != community:
        raise NotFound
    return replace(found, state=transition(found.state, step, _CLERK).target)


def _save_pledge(pledge: Commitment, uow: UnitOfWork) -> None:
    uow.store(Commitments).put(pledge.commitment_id, pledge)


def _save(agreement: Agreement, uow: UnitOfWork) -> AgreementReceipt:
    uow.store(Agreements).put(agreement.agreement_id, agreement)
    return AgreementReceipt(agreement_id=agreement.agreement_id, state=agreement.state)


COMMANDS: tuple[CommandRoute, ...] = (
    command(asks.DraftAgreement, draft),
    command(asks.SignAgreement, sign),
    command(asks.EndAgreement, end),
    command(asks.SettlePledge, settle_pledge),
)
