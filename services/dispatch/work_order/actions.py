"""The steps that a caller may take on an order now, and the input that each requires. Pure."""

from datetime import datetime

from msgspec.structs import replace

from chassis.principal import Principal
from chassis.refusal import Forbidden, Invalid, Refusal
from contracts.dispatch.views import OrderAction
from contracts.states import PartState
from services.dispatch.work_order.callers import Caller, authorize_step
from services.dispatch.work_order.decision import build_guard_input, is_open_to
from services.dispatch.work_order.errors import UnknownResult, UnknownStatement
from services.dispatch.work_order.guards import GuardInput
from services.dispatch.work_order.handling import get_part_state
from services.dispatch.work_order.lifecycle import ORDER, By, Step
from services.dispatch.work_order.reads import OrderDetails
from services.dispatch.work_order.work_order import (
    WorkOrder,
    find_answering_party,
    find_own_party,
    find_readable_draft,
    limit_roles_for_order,
)
from services.refusals import EvidenceMissing, TextTooShort

# What has to be handed in where a condition refuses a step without it.
_NEEDS: dict[type[Refusal], tuple[str, ...]] = {
    TextTooShort: ("text",),
    UnknownStatement: ("text",),
    UnknownResult: ("text", "contact"),
}
# What the conditions take for granted.
_ALSO_NEEDED: dict[Step, tuple[str, ...]] = {
    Step.RETURN: ("legal_basis",),
    Step.REDIRECT: ("department",),
    Step.ASK_SUSPENSION: ("reason",),
    Step.EXCUSE_PART: ("department",),
    Step.ANSWER_FOR_UNIT: ("text", "contact"),
}


def list_actions(
    found: OrderDetails, principal: Principal, *, now: datetime, needs_approval: bool = False
) -> tuple[OrderAction, ...]:
    """Return the steps available to the caller, in table order.

    Submitting a draft is listed as the step that completes the order, because both use the same form.
    """
    order = found.order
    completion = Step.COMPLETE if find_answering_party(principal, order) == order.lead else Step.COMPLETE_PART
    actions = (
        _build_action_if_allowed(found, step, principal, now, needs_approval=needs_approval)
        for step in ORDER.commands_in(order.state)
        if not (needs_approval and step is completion)
    )
    return tuple(
        replace(each, step=completion) if each.step == Step.SUBMIT_DRAFT else each for each in actions if each
    )


def _build_action_if_allowed(
    found: OrderDetails, step: Step, principal: Principal, now: datetime, *, needs_approval: bool
) -> OrderAction | None:
    """Return a step with the inputs that it needs, or None if the caller cannot take it now."""
    try:
        by = authorize_step(limit_roles_for_order(found.order, principal), step, found.order.state)
    except Forbidden:
        return None
    if step is Step.SUBMIT_DRAFT:
        by = by._replace(department=find_answering_party(principal, found.order) or "")
        if not is_open_to(found.order, by.department):
            return None
    elif not _may_act_on(found.order, by, principal):
        return None
    # A result that replaces a draft keeps its files.
    needs_no_file = found.order.written or find_readable_draft(principal, found.order) is not None
    facts = replace(
        _build_empty_guard_input(found, by, now), needs_approval=needs_approval, written=needs_no_file
    )
    refusals = ORDER.refusals(found.order.state, step, facts)
    if refusals is None:
        return None
    needs = [_list_missing_inputs(each) for each in refusals]
    if not all(needs):
        return None
    every = (*(name for each in needs for name in each), *_ALSO_NEEDED.get(step, ()))
    action = OrderAction(step=step, needs=tuple(dict.fromkeys(every)))
    return _with_most_days(action, found.order) if step is Step.ASK_EXTENSION else action


def _with_most_days(action: OrderAction, order: WorkOrder) -> OrderAction | None:
    """Add the maximum number of days to an extension action; return None if no day can be added."""
    days = order.max_extension_days
    return replace(action, most_days=days, working_days=order.whole.is_working_time) if days else None


def _may_act_on(order: WorkOrder, by: Caller, principal: Principal) -> bool:
    """Return whether the caller may act on an order.

    A department must be a party to the order. The guidance centre may act on any order except a sandbox
    order.
    """
    return find_own_party(principal, order) is not None if by.role is By.DEPARTMENT else not order.sandbox


def _list_missing_inputs(refusal: Refusal) -> tuple[str, ...]:
    """Return the names of the inputs that would avoid a refusal; empty if none would."""
    if isinstance(refusal, EvidenceMissing):
        return (str(refusal.fields["missing"]),)
    if isinstance(refusal, Invalid):
        return (str(refusal.fields["field"]),)
    return _NEEDS.get(type(refusal), ())


def _build_empty_guard_input(found: OrderDetails, by: Caller, now: datetime) -> GuardInput:
    """Return the guards' input for a command whose own fields are still empty."""
    order = found.order
    has_open_parts = any(party.is_open for party in order.parties[1:])
    of_centre = PartState.OPEN if has_open_parts else None
    own = order.party(by.department)
    return build_guard_input(
        order,
        by=by,
        now=now,
        due_at=order.parties[0].term.due_at,
        limit_days=order.whole.days,
        returned_by=found.returned_by,
        is_merged=found.is_merged,
        is_current=found.is_current,
        is_unattended=found.is_unattended,
        is_street=found.is_street,
        has_waiting_draft=own is not None and own.waiting_draft is not None,
        other_parts_open=has_open_parts,
        part=get_part_state(order, by.department) if by.role is By.DEPARTMENT else of_centre,
    )
