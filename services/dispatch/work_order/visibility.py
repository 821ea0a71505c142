"""Which orders a caller may see, and how much of each. Pure."""

from collections.abc import Iterable

import msgspec

from chassis.principal import Principal
from contracts.dispatch.commands import ContactRecord, HandInResult
from contracts.dispatch.views import (
    DraftView,
    EndingView,
    OrderEntry,
    OrderView,
    PartView,
    PassingView,
    RequestView,
)
from contracts.procedures import CENTRE, Procedure
from contracts.readers import AS_HANDLER, AS_REPORTER, Readers, get_readers
from contracts.vocabulary import Role
from services.dispatch.responsibility.matrix import SANDBOX
from services.dispatch.work_order.decision import get_due_time, is_open_to
from services.dispatch.work_order.lifecycle import Step
from services.dispatch.work_order.party import Draft, Party, Passing
from services.dispatch.work_order.reads import OrderDetails
from services.dispatch.work_order.work_order import (
    WorkOrder,
    find_answering_party,
    find_own_party,
    find_readable_draft,
    is_passed_to,
)
from services.visibility import SEES_COMMUNITY, SEES_DISTRICT, AccessScope, get_visibility

# Who reads an entry of a history. All other steps are requests and decisions, which stay within the order.
_RESULTS: dict[str, Readers] = dict.fromkeys(
    (Step.COMPLETE, Step.COMPLETE_PART), get_readers(HandInResult, "text")
)
# These stay inside a unit and the community that they name.
_INTERNAL = (Step.PASS_DOWN, Step.SUBMIT_DRAFT, Step.SEND_DRAFT_BACK, Step.APPROVE_DRAFT)
# Which of an entry's readers get a detail. One that is not listed, such as `account`, is for the centre.
_DETAILS = {
    **dict.fromkeys(("text", "contact_channel", "contact_at"), Readers.REPORTER),
    **dict.fromkeys(
        ("to", "next", "days", "cause", "review_on", "due_on", "instructed_by", "role"), Readers.ORDER
    ),
    "contact_note": get_readers(ContactRecord, "note"),
}


def may_see(principal: Principal, found: OrderDetails) -> bool:
    """Return whether the caller may see an order, as its department, staff or the reporter."""
    order = found.order
    if order.sandbox:
        return principal.has(Role.DISPATCHER) or find_own_party(principal, order) == SANDBOX
    return find_answering_party(principal, order) is not None or get_visibility(principal).sees(
        _build_scope(found)
    )


def may_follow(principal: Principal, found: OrderDetails) -> bool:
    """Return whether the caller may see an order, or works for the street office of its area."""
    return may_see(principal, found) or _oversees(principal, found)


def _oversees(principal: Principal, found: OrderDetails) -> bool:
    """Return whether the order lies in the area of the caller's street office, which may then read it."""
    return not found.order.sandbox and get_visibility(principal).oversees(_build_scope(found))


def may_read(principal: Principal, found: OrderDetails) -> bool:
    """Return whether a caller who sees an order may also read its results and other texts."""
    order, access = found.order, found.order.restriction
    readers = CENTRE | {Role.HOTLINE} if access.keeps_result_at_centre(order.urgency) else access.rules.reads
    # Only intake knows which calls the hotline took, so the gateway asks it first.
    reads = get_visibility(principal).narrow_to(readers).sees(_build_scope(found, is_call=True))
    return reads or find_answering_party(principal, order) is not None or _oversees(principal, found)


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
    due_at = get_due_time(order, party.department)
    passing = order.passing
    is_passed = own is None and is_passed_to(principal, order)
    draft = find_readable_draft(principal, order) if order.ended_at is None else None
    return msgspec.structs.replace(
        _build_common_view(found),
        due_at=passing.answer_by if passing and is_passed and due_at else due_at,
        passing=_build_passing_view(passing, found)
        if passing and (is_passed or own == order.lead)
        else msgspec.UNSET,
        draft=_build_draft_view(draft, found) if draft else msgspec.UNSET,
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
    """Return the entries of an order's history that the caller may read, with the details that they may.

    The lead and district staff read every entry. A co-handler reads its own, and the lead's result. A
    petitioner must be told why her answer is put off (信访工作条例 34), so she reads a granted request.
    """
    own = find_own_party(principal, order)
    reads_all = own == order.lead or principal.has(*SEES_DISTRICT)
    is_staff = principal.has(*SEES_COMMUNITY, Role.GRID_WORKER) and not order.restriction.confidential
    is_centre = principal.has(Role.DISPATCHER, Role.ARCHIVIST, Role.INSPECTOR)
    entries = list(entries)
    shown = []
    readers = dict(_RESULTS)
    if _may_reporter_read_extensions(order, entries):
        readers[Step.ASK_EXTENSION] = Readers.REPORTER
    for entry in entries:
        if entry.step in _INTERNAL:
            is_for_own_community = is_passed_to(principal, order) and principal.works_for(
                entry.detail.get("community", "")
            )
            if entry.department == own or is_for_own_community:
                shown.append(entry)
            continue
        circles = AS_HANDLER if is_staff else AS_REPORTER
        if reads_all or entry.department == own:
            circles = AS_HANDLER | {Readers.ORDER}
        elif own is not None and entry.step != Step.COMPLETE:
            continue
        if is_centre:
            circles |= {Readers.CENTRE}
        if readers.get(entry.step, Readers.ORDER) in circles:
            names = [name for name in entry.detail if _DETAILS.get(name, Readers.CENTRE) in circles]
            # How the lead reached the reporter is no business of a co-handler.
            is_co_handler = own is not None and Readers.HANDLERS not in circles
            detail = {name: entry.detail[name] for name in names if name == "text" or not is_co_handler}
            shown.append(msgspec.structs.replace(entry, detail=detail))
    return tuple(shown)


def _may_reporter_read_extensions(order: WorkOrder, entries: Iterable[OrderEntry]) -> bool:
    """Return whether the reporter may read an order's requests for an extension.

    That is so only for a petition, and only while no such request is pending or has been denied.
    """
    is_pending = order.request is not None and order.request.days is not None
    is_denied = any(each.step == Step.DENY_EXTENSION for each in entries)
    return order.restriction.procedure is Procedure.PETITION and not (is_pending or is_denied)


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
        written=order.written or msgspec.UNSET,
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


def _build_passing_view(passing: Passing, found: OrderDetails) -> PassingView:
    return PassingView(**msgspec.structs.asdict(passing), is_vacant=found.is_passed_to_nobody)


def _build_draft_view(draft: Draft, found: OrderDetails) -> DraftView:
    result = found.papers.parts[draft.result_id]
    return DraftView(
        result_id=draft.result_id,
        at=draft.at,
        by=draft.by,
        community=draft.community,
        reason=draft.reason,
        text=result.text,
        evidence=result.evidence,
        contact_channel=result.contact.channel,
        contact_at=result.contact.at,
        contact_note=result.contact.note,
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
