"""Which orders a caller may see, and how much of each. Pure."""

from collections.abc import Iterable

import msgspec

from chassis.principal import Principal
from contracts.dispatch.views import EndingView, OrderEntry, OrderView, PartView, RequestView
from contracts.procedures import CENTRE
from contracts.vocabulary import Role
from services.dispatch.responsibility.matrix import SANDBOX
from services.dispatch.work_order.decision import get_due_time, is_open_to
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.party import Party
from services.dispatch.work_order.reads import OrderDetails
from services.dispatch.work_order.work_order import WorkOrder, find_own_party
from services.visibility import SEES_COMMUNITY, SEES_DISTRICT, AccessScope, get_visibility

_CONTACT_NOTE = ("contact_note",)
_CONTACT = ("contact_channel", "contact_at", *_CONTACT_NOTE)


def may_see(principal: Principal, found: OrderDetails) -> bool:
    """Return whether the caller may see an order, as its department, staff or the reporter."""
    order = found.order
    if order.sandbox:
        return principal.has(Role.DISPATCHER) or find_own_party(principal, order) == SANDBOX
    return find_own_party(principal, order) is not None or get_visibility(principal).sees(_build_scope(found))


def may_read(principal: Principal, found: OrderDetails) -> bool:
    """Return whether a caller who sees an order may also read its results and other texts."""
    order, access = found.order, found.order.restriction
    readers = CENTRE | {Role.HOTLINE} if access.keeps_result_at_centre(order.urgency) else access.rules.reads
    # Only intake knows which calls the hotline took, so the gateway asks it first.
    reads = get_visibility(principal).narrow_to(readers).sees(_build_scope(found, is_call=True))
    return reads or find_own_party(principal, order) is not None


def _build_scope(found: OrderDetails, *, is_call: bool = False) -> AccessScope:
    order = found.order
    return AccessScope(
        grid=order.grid,
        community=order.community,
        case_id=order.case_id,
        reported_at=order.offered_at,
        reporter_id=found.reporter_id,
        is_call=is_call,
        restriction=order.restriction,
    )


def sees_party(principal: Principal, order: WorkOrder, party: str) -> bool:
    """Return whether the caller may see a party's part; a co-handler sees only its own."""
    own = find_own_party(principal, order)
    return own in (None, order.lead, party) or principal.has(*SEES_DISTRICT, *SEES_COMMUNITY)


def build_view(principal: Principal, found: OrderDetails) -> OrderView:
    """Return an order as the caller may see it.

    The lead's statements and the centre's answers are visible only to the lead and district staff.
    """
    order = found.order
    own = find_own_party(principal, order)
    reads = may_read(principal, found)
    if not reads:
        found = found._replace(
            papers=msgspec.structs.replace(found.papers, result_text=None, evidence=(), parts={})
        )
    inside = own == order.lead or (reads and principal.has(*SEES_DISTRICT))
    steers = own is not None or (reads and principal.has(*SEES_DISTRICT))
    party = order.party(own or order.lead) or order.parties[0]
    parts = [each for each in order.parties if sees_party(principal, order, each.department)]
    return msgspec.structs.replace(
        _build_common_view(found),
        due_at=get_due_time(order, party.department),
        city_due_at=(steers and order.ended_at is None and order.city_due_at) or msgspec.UNSET,
        provisional=party.term.provisional,
        card=party.term.card,
        parts=tuple(_build_part_view(order, each, found, steers=steers) for each in parts),
        supervision=found.papers.supervision if steers else None,
        assignee=party.assignee if own else None,
        crew=party.crew if own else None,
        asked=_build_request_view(found) if inside else None,
        plan=order.plan if reads else None,
        denied_text=order.denied_text if inside else None,
        ending=_build_ending_view(found) if inside else None,
    )


def filter_history(
    principal: Principal, order: WorkOrder, entries: Iterable[OrderEntry]
) -> tuple[OrderEntry, ...]:
    """Return the entries of an order's history that the caller may read.

    Everybody who sees a part may read its result. The record of the contact with the reporter may be read by
    the department that made the contact and by staff; the reporter may read it without the department's note.
    Requests and decisions may be read by the department concerned, the lead and district staff.
    """
    own = find_own_party(principal, order)
    if not principal.has(Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR):
        entries = [_hide_details(each, ("account",)) for each in entries]
    if own == order.lead or principal.has(*SEES_DISTRICT):
        return tuple(entries)
    is_staff = principal.has(*SEES_COMMUNITY, Role.GRID_WORKER) and not order.restriction.confidential
    hidden = _CONTACT_NOTE if own is None else _CONTACT
    return tuple(
        each if is_staff or each.department == own else _hide_details(each, hidden)
        for each in entries
        if each.department == own
        or each.step == Step.COMPLETE
        or (each.step == Step.COMPLETE_PART and own is None)
    )


def _hide_details(entry: OrderEntry, hidden: tuple[str, ...]) -> OrderEntry:
    detail = {name: value for name, value in entry.detail.items() if name not in hidden}
    return msgspec.structs.replace(entry, detail=detail)


def _build_common_view(found: OrderDetails) -> OrderView:
    """Return the fields that everyone with access to an order may see."""
    order, papers = found.order, found.papers
    return OrderView(
        order_id=order.id,
        case_id=order.case_id,
        number=order.number,
        cycle=order.cycle,
        state=order.state.value,
        department=order.lead,
        co_handlers=order.co_handlers,
        category=order.category,
        kind=order.kind.value,
        urgency=order.urgency.value,
        community=order.community,
        grid=order.grid,
        offered_at=order.offered_at,
        signed_at=order.signed_at,
        completed_at=order.completed_at,
        result_id=order.result_id,
        result_text=papers.result_text,
        evidence=papers.evidence,
        version=order.version,
        review_on=order.review_on,
        designated=order.designated,
        again=order.again,
        sandbox=order.sandbox,
        danger=order.danger,
        certain=not order.possible if order.danger else msgspec.UNSET,
    )


def _build_part_view(order: WorkOrder, party: Party, found: OrderDetails, *, steers: bool) -> PartView:
    result = found.papers.parts.get(party.result_id) if party.result_id else None
    return PartView(
        department=party.department,
        part=party.part.value,
        state=party.state.value,
        due_at=get_due_time(order, party.department),
        provisional=party.term.provisional,
        card=party.term.card,
        result_id=party.result_id,
        result_text=result.text if result else None,
        evidence=result.evidence if result else (),
        urged_at=party.urged_at if steers and is_open_to(order, party.department) else None,
        progress=party.progress if steers else None,
        progress_at=party.progress_at if steers else None,
    )


def _build_request_view(found: OrderDetails) -> RequestView | None:
    request = found.order.request
    if request is None:
        return None
    return RequestView(
        kind=request.kind.value,
        asked_at=request.asked_at,
        days=request.days,
        text=found.papers.asked_text,
        reason=request.reason and request.reason.value,
        review_on=request.review_on,
        planned=request.planned,
    )


def _build_ending_view(found: OrderDetails) -> EndingView | None:
    ending = found.order.ending
    if ending is None:
        return None
    return EndingView(
        at=ending.at,
        text=found.papers.ending_text or ending.text,
        legal_basis=found.papers.legal_basis,
        suggested=ending.suggested,
        continues_under=ending.continues_under or msgspec.UNSET,
    )
