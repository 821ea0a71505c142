"""What passing down 转派 and each step of a draft change. Pure."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from msgspec.structs import replace

from chassis.principal import COMMUNITY_WORK, Principal
from contracts.dispatch.drafts import PassDownOrder, PassingRefusal, SendDraftBack
from contracts.dispatch.events import WorkOrderDrafted, WorkOrderDraftSentBack, WorkOrderPassedDown
from contracts.dispatch.steering import MAX_TEXT_LENGTH
from services.dispatch.deadline.deadline import Clock
from services.dispatch.work_order.callers import Caller
from services.dispatch.work_order.decision import (
    StepOutcome,
    apply_row,
    build_events,
    check_step,
    compute_community_due,
    is_open_to,
    renew_passing,
)
from services.dispatch.work_order.errors import PartNotOpen
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.party import Draft, Passing
from services.dispatch.work_order.result import Result
from services.dispatch.work_order.work_order import WorkOrder, find_own_party
from services.wording import fit_text


def find_passing_refusal(order: WorkOrder, community: str | None = None) -> PassingRefusal | None:
    """Return why an order cannot be passed down to `community`, or None if it can.

    Without `community`, only the reasons that hold for every community are checked.
    """
    if order.restriction.is_private:
        return PassingRefusal.PRIVATE
    if order.danger:
        return PassingRefusal.DANGER
    if community == order.community and COMMUNITY_WORK in order.co_handlers:
        return PassingRefusal.CO_HANDLER
    return None


def needs_approval(order: WorkOrder, principal: Principal, approvers: Collection[UUID]) -> bool:
    """Return whether the caller's answer must be approved, given the `approvers` of the caller's unit.

    A community that works for a street always needs approval. A department's software never does.
    """
    # A caller who is not a party answers for the street that passed the order down.
    if find_own_party(principal, order) is None:
        return True
    if not approvers or principal.account is None or order.is_emergency:
        return False
    return principal.account not in approvers


def pass_down(
    order: WorkOrder, command: PassDownOrder, *, is_street: bool, by: Caller, clock: Clock
) -> StepOutcome:
    """转派: give a street's work to `command.community`, or take it back if that is None.

    A draft is kept only if it was written by whoever has the work afterwards.

    Raises: IllegalTransition, NotTheLead, Forbidden, Conflict, TextTooLong.
    """
    lead = order.parties[0]
    community = command.community
    refusal = find_passing_refusal(order, community) if community else None
    row = check_step(
        order, Step.PASS_DOWN, by=by, now=clock.now, is_street=is_street, passing_refusal=refusal
    )
    text = fit_text(command.text, "text", 0, MAX_TEXT_LENGTH)
    due_at = lead.term.due_at
    passing = None
    if community is not None:
        passing = Passing(
            community=community, text=text, answer_by=compute_community_due(order, due_at, clock)
        )
    # Taking the work back makes `community` None, which keeps a draft by the street's own staff.
    draft = lead.draft if lead.draft and lead.draft.community == community else None
    passed = apply_row(order, row, parties=order.change_party(order.lead, passing=passing, draft=draft))
    former = order.passing.community if order.passing else None
    taken_from = former if former != community else None
    return StepOutcome(
        passed,
        build_events(WorkOrderPassedDown, passed, at=clock.now, taken_from=taken_from),
        detail={"community": community, "text": text} if community else {},
    )


def submit(
    order: WorkOrder,
    result: Result | None,
    *,
    result_sha256: str,
    community: str | None,
    approvers: tuple[UUID, ...],
    by: Caller,
    now: datetime,
) -> StepOutcome:
    """提交审核: make a result the draft of a party, in place of any earlier one.

    Raises: IllegalTransition, PartNotOpen, UnknownResult, ResultDiffers, EvidenceMissing.
    """
    row = check_step(
        order,
        Step.SUBMIT_DRAFT,
        by=by,
        now=now,
        needs_approval=True,
        result=result,
        result_sha256=result_sha256,
    )
    if result is None or not is_open_to(order, by.department):
        raise PartNotOpen(department=by.department)
    party = order.party(by.department)
    earlier = party.draft.authors if party and party.draft else ()
    draft = Draft(
        result_id=result.id, at=now, by=result.handed_in_by, community=community, earlier_by=earlier
    )
    drafted = apply_row(order, row, parties=order.change_party(by.department, draft=draft))
    return StepOutcome(
        drafted,
        build_events(WorkOrderDrafted, drafted, at=now, party=by.department, approvers=approvers),
        detail={"party": by.department} | _describe_author(draft),
    )


def find_waiting_draft(order: WorkOrder, department: str, result_id: UUID) -> Draft | None:
    """Return a party's draft, if it is the one with this result and waits for review."""
    party = order.party(department)
    draft = party.waiting_draft if party else None
    return draft if draft and draft.result_id == result_id else None


def send_back(
    order: WorkOrder, command: SendDraftBack, *, may_approve: bool, by: Caller, clock: Clock
) -> StepOutcome:
    """退回重办: return a draft to its author. If a community's due time has passed, it gets a new one.

    Raises: IllegalTransition, Conflict, Forbidden, TextTooShort, TextTooLong.
    """
    draft = find_waiting_draft(order, by.department, command.result_id)
    reason = command.reason.strip()
    facts = {"has_waiting_draft": draft is not None, "needs_approval": not may_approve, "reason": reason}
    row = check_step(order, Step.SEND_DRAFT_BACK, by=by, now=clock.now, **facts)
    party = order.party(by.department)
    assert party is not None and draft is not None, "the guards have found the draft"  # noqa: PT018
    passing = renew_passing(party.passing, order, party.term.due_at, clock)
    parties = order.change_party(by.department, draft=replace(draft, reason=reason), passing=passing)
    returned = apply_row(order, row, parties=parties)
    # A community's draft goes back to the whole community, so the event names nobody.
    recipient = None if draft.community else draft.by
    return StepOutcome(
        returned,
        build_events(WorkOrderDraftSentBack, returned, at=clock.now, to=recipient),
        detail={"party": by.department, "text": reason} | _describe_author(draft),
    )


def _describe_author(draft: Draft) -> dict[str, str]:
    """Return the timeline detail that names the community that wrote a draft; empty if the party wrote it."""
    return {} if draft.community is None else {"community": draft.community}
