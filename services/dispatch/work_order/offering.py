"""派遣: orders are offered, offered again, redirected and recalled. Pure."""

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.lifecycle import Trigger
from chassis.working_time import Due, Limit
from contracts.department import Change, Part
from contracts.dispatch.events import WorkOrderOffered, WorkOrderOfferedAgain, WorkOrderRecalled
from contracts.intake.events import AcceptedCaseEvent
from contracts.procedures import Procedure
from contracts.vocabulary import DeadlineReason
from services.dispatch.deadline.deadline import Clock, Term, compute_due_time, sign_by, start_term
from services.dispatch.work_order.callers import INTAKE, SYSTEM, Caller
from services.dispatch.work_order.decision import (
    StepOutcome,
    apply_row,
    build_change_messages,
    build_events,
    build_guard_input,
    check_step,
    grant,
    offer_message,
)
from services.dispatch.work_order.guards import GuardInput
from services.dispatch.work_order.lifecycle import By, Row, State, Step, transition
from services.dispatch.work_order.party import Ending, FormerLead, Party
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder, order_id_of

RETURNS_BEFORE_DESIGNATION = 2
MERGED = "已并案，请按主案的工单继续处置。 Merged; the work goes on under the order of the main case."
JOINED_INCIDENT = (
    "已并入突发事件，由其主办单位统一处置。 Part of an incident now, whose lead takes the work over."
)


class Terms(NamedTuple):
    """The deadline terms of a cycle: the case's time limit, the reason, and any agreed date."""

    limit: str
    reason: DeadlineReason
    due_on: date | None = None

    def due(self, clock: Clock) -> Due:
        """Return the due time counted from now; a rework gets half the limit, or an earlier date."""
        whole = Limit.parse(self.limit)
        if self.reason is not DeadlineReason.REWORK:
            return compute_due_time(whole, clock, due_on=self.due_on)
        options = (compute_due_time(whole.halve(), clock, due_on=day) for day in (None, self.due_on))
        return min(options, key=lambda each: each.at)


class Handlers(NamedTuple):
    """The departments that handle a cycle.

    `designated` is true if the lead is not allowed to return the order.
    """

    lead: str
    co_handlers: tuple[str, ...] = ()
    designated: bool = False


def offer(
    case: AcceptedCaseEvent,
    step: Step,
    existing: WorkOrder | None,
    *,
    handlers: Handlers,
    terms: Terms,
    clock: Clock,
    sandbox_id: UUID | None = None,
) -> StepOutcome | None:
    """派遣: create the order for a case's new cycle; None if the cycle already has an order.

    A test order uses `sandbox_id` as its id.
    """
    facts = GuardInput(
        by=By.INTAKE,
        order_id=sandbox_id or order_id_of(case.case_id, case.cycle),
        lead=handlers.lead,
        kind=case.kind,
        urgency=case.urgency,
    )
    row = transition(None if existing is None else existing.state, step, facts, kind=Trigger.FACT)
    if row is None:
        return None
    due = terms.due(clock)
    parties = build_parties(handlers, terms, due=due, clock=clock)
    order = build_order(
        case,
        row,
        handlers=handlers,
        parties=parties,
        limit=terms.limit,
        clock=clock,
        sandbox_id=sandbox_id,
    )
    return _offer_outcome(order, parties, due=due, reason=terms.reason, clock=clock)


def keep_assignments(offered: StepOutcome, previous: WorkOrder) -> StepOutcome:
    """Give each part of a new cycle's order to the colleague and crew who had it in the `previous` one."""
    had = {each.department: {"assignee": each.assignee, "crew": each.crew} for each in previous.parties}
    parties = tuple(
        msgspec.structs.replace(each, **had.get(each.department, {})) for each in offered.order.parties
    )
    return msgspec.structs.replace(offered, order=msgspec.structs.replace(offered.order, parties=parties))


def build_case_record(
    order: WorkOrder, terms: Terms, last: CaseRecord | None, case: AcceptedCaseEvent
) -> CaseRecord:
    """Return dispatch's record of a case whose new cycle starts with `order`."""
    return CaseRecord(
        case_id=order.case_id,
        reporter_id=case.reporter_id,
        number=order.number,
        category=order.category,
        community=order.community,
        grid=order.grid,
        limit=order.limit,
        cycle=order.cycle,
        order_id=order.id,
        redirects=0,
        lead=order.lead,
        co_handlers=order.co_handlers,
        reason=terms.reason,
        due_on=terms.due_on,
        designated=order.designated,
        returned_by=last.returned_by if last else (),
        merged=last is not None and last.merged,
        meaning=case.meaning or 1,
        is_complaint=order.procedure is Procedure.COMPLAINT,
    )


def offer_again(order: WorkOrder, clock: Clock) -> StepOutcome | None:
    """催签: offer an order again that was not signed in time; return None if that is not due yet."""
    due = build_guard_input(order, by=SYSTEM, now=clock.now, falls_due_at=order.again_at)
    row = transition(order.state, Step.OFFER_AGAIN, due, kind=Trigger.TIMER)
    if row is None:
        return None
    again = apply_row(order, row, again=order.again + 1, again_at=sign_by(order.urgency, clock))
    return StepOutcome(
        again,
        build_events(WorkOrderOfferedAgain, again, at=clock.now, again=again.again, danger=again.danger),
        messages=(offer_message(again, again.lead),),
    )


class RedirectOutcome(NamedTuple):
    """The old order, the outcome for its replacement, and the updated record of the case."""

    old: WorkOrder
    new: StepOutcome
    memory: CaseRecord


def redirect(
    order: WorkOrder,
    record: CaseRecord,
    *,
    to: str,
    co_handlers: tuple[str, ...] | None = None,
    starts_afresh: bool = False,
    reason: str = "",
    is_known: bool,
    by: Caller,
    clock: Clock,
) -> RedirectOutcome:
    """改派: offer a returned or recalled order to the department `to`, as a new order.

    A new department gets the full time limit; a department that has led the case in this cycle keeps its due
    time. After the second return the lead is designated and cannot return the order. Parts that were done or
    excused keep that state. With `starts_afresh`, only due times that were missed are kept. Raises:
    IllegalTransition, CaseIsMerged, NotCurrent, UnknownDepartment, Invalid, TextTooLong.
    """
    row = check_step(
        order,
        Step.REDIRECT,
        by=by,
        now=clock.now,
        named=to,
        named_is_known=is_known,
        is_current=record.order_id == order.id,
        is_merged=record.merged,
        reason=reason,
    )
    helpers = order.co_handlers if co_handlers is None else co_handlers
    handlers = Handlers(to, helpers, is_designated_after(record.returned_by))
    terms = Terms(record.limit, record.reason, record.due_on)
    due = terms.due(clock)
    former_leads = _list_former_leads(order, record, only_missed=starts_afresh)
    former = former_leads.get(to)
    parties = _carry_over_parts(order, build_parties(handlers, terms, due=due, clock=clock), former)
    new = build_order(
        order,
        row,
        handlers=handlers,
        parties=parties,
        limit=terms.limit,
        clock=clock,
        redirect=record.redirects + 1,
    )
    new = msgspec.structs.replace(new, extension_asked=former is not None and former.extension_asked)
    concerned = tuple(party for party in parties if party.is_open)
    returned_by = order.lead if order.state is State.RETURNED else None
    offered = _offer_outcome(
        new, concerned, due=due, reason=terms.reason, clock=clock, returned_by=returned_by
    )
    return RedirectOutcome(
        old=mark_followed(order),
        new=msgspec.structs.replace(offered, detail={"text": reason} if reason else {}),
        memory=_record_redirect(record, new, tuple(former_leads.values())),
    )


def is_designated_after(returned_by: tuple[str, ...]) -> bool:
    """Return whether a redirect designates the new lead, after these departments have returned the case."""
    return len(returned_by) >= RETURNS_BEFORE_DESIGNATION


def mark_followed(order: WorkOrder) -> WorkOrder:
    """Mark a returned or recalled order as no longer needing a redirect."""
    return msgspec.structs.replace(order, followed=True)


def recall(order: WorkOrder, *, reason: str, by: Caller, now: datetime) -> StepOutcome:
    """收回: the dispatcher recalls an order.

    Raises: IllegalTransition, TextTooShort, TextTooLong, Invalid.
    """
    row = check_step(order, Step.RECALL, by=by, now=now, reason=reason)
    return _apply_recall(order, row, Ending(at=now, text=reason), followed=False)


def recall_for_merge(
    order: WorkOrder, *, now: datetime, incident_id: UUID | None = None, incident_lead: str | None = None
) -> StepOutcome | None:
    """并案: recall the order of a merged case; None if it has already ended.

    If the case has joined an incident, the incident's lead is told that the work continues in the incident.
    """
    row = transition(
        order.state, Step.CASE_MERGED, build_guard_input(order, by=INTAKE, now=now), kind=Trigger.FACT
    )
    if row is None:
        return None
    continued = incident_id if incident_lead == order.lead else None
    text = JOINED_INCIDENT if incident_id and not continued else MERGED
    outcome = _apply_recall(order, row, Ending(at=now, text=text, continues_under=continued), followed=True)
    messages = tuple(
        each._replace(message=msgspec.structs.replace(each.message, continues_under=incident_id))
        if each.department == incident_lead
        else each
        for each in outcome.messages
    )
    return msgspec.structs.replace(outcome, messages=messages)


def _apply_recall(order: WorkOrder, row: Row, ending: Ending, *, followed: bool) -> StepOutcome:
    ended = apply_row(
        order,
        row,
        ended_at=order.ended_at or ending.at,
        followed=followed,
        request=None,
        review_on=None,
        review_at=None,
        ending=ending,
    )
    return StepOutcome(
        ended,
        build_events(
            WorkOrderRecalled, ended, at=ending.at, continues_under=ending.continues_under or msgspec.UNSET
        ),
        messages=build_change_messages(ended, Change.RECALLED, *ended.departments),
    )


def build_parties(handlers: Handlers, terms: Terms, *, due: Due, clock: Clock) -> tuple[Party, ...]:
    """Return the parties of a new order: the lead, then the co-handlers, without duplicates."""
    term = start_term(due, Limit.parse(terms.limit), clock)
    lead = Party(department=handlers.lead, part=Part.LEAD, term=term)
    others = sorted(set(handlers.co_handlers) - {handlers.lead})
    return (lead, *(Party(department=code, part=Part.CO_HANDLER, term=term) for code in others))


def build_order(
    of: AcceptedCaseEvent | WorkOrder,
    row: Row,
    *,
    handlers: Handlers,
    parties: tuple[Party, ...],
    limit: str,
    clock: Clock,
    redirect: int = 0,
    sandbox_id: UUID | None = None,
) -> WorkOrder:
    """Build a new order from a case event, or from the order that it replaces."""
    return WorkOrder(
        id=sandbox_id or order_id_of(of.case_id, of.cycle, redirect),
        case_id=of.case_id,
        number=of.number,
        cycle=of.cycle,
        redirect=redirect,
        state=row.target,
        lead=handlers.lead,
        parties=parties,
        category=of.category,
        kind=of.kind,
        urgency=of.urgency,
        limit=limit,
        community=of.community,
        grid=of.grid,
        designated=handlers.designated,
        sandbox=sandbox_id is not None,
        offered_at=clock.now,
        again_at=sign_by(of.urgency, clock),
        emitted=0 if sandbox_id is not None else 1,
        version=1,
        danger=of.danger,
        possible=of.possible is True,
        place_unconfirmed=of.place_unconfirmed is True,
        restriction=of.restriction,
        procedure=of.procedure if isinstance(of, WorkOrder) else of.restriction.procedure,
        city_due_at=getattr(of, "city_due_at", None) or None,
        written=of.written is True,
    )


def _list_former_leads(ended: WorkOrder, record: CaseRecord, *, only_missed: bool) -> dict[str, FormerLead]:
    """Return this cycle's former leads by department code, including the lead of the `ended` order.

    With `only_missed`, only the leads that missed their deadline are returned.
    """
    last = FormerLead(
        department=ended.lead, term=ended.parties[0].term, extension_asked=ended.extension_asked
    )
    leads = {each.department: each for each in (*record.former_leads, last)}
    return {code: each for code, each in leads.items() if not only_missed or _was_missed(each.term, ended)}


def _was_missed(term: Term, ended: WorkOrder) -> bool:
    return ended.ended_at is not None and term.due_at < ended.ended_at


def _record_redirect(
    record: CaseRecord, order: WorkOrder, former_leads: tuple[FormerLead, ...]
) -> CaseRecord:
    return msgspec.structs.replace(
        record,
        order_id=order.id,
        redirects=order.redirect,
        lead=order.lead,
        co_handlers=order.co_handlers,
        designated=order.designated,
        former_leads=former_leads,
    )


def _offer_outcome(
    order: WorkOrder,
    concerned: tuple[Party, ...],
    *,
    due: Due,
    reason: DeadlineReason,
    clock: Clock,
    returned_by: str | None = None,
) -> StepOutcome:
    """Return the outcome of offering a new order.

    Each party in `concerned` gets a row in the ledger, with the calendar version of `due`, and a message.
    """

    def granted(party: Party) -> Due:
        return Due(party.term.due_at, party.term.provisional, due.calendar_version)

    lead = order.parties[0].term
    events = build_events(
        WorkOrderOffered,
        order,
        at=clock.now,
        co_handlers=order.co_handlers,
        due_at=lead.due_at,
        provisional=lead.provisional,
        designated=order.designated,
        reason=reason,
        returned_by=returned_by,
        danger=order.danger,
    )
    return StepOutcome(
        order,
        events,
        deadlines=tuple(
            grant(order, party, due=granted(party), reason=reason, clock=clock) for party in concerned
        ),
        messages=tuple(offer_message(order, party.department) for party in concerned),
    )


def _carry_over_parts(
    ended: WorkOrder, fresh: tuple[Party, ...], former: FormerLead | None
) -> tuple[Party, ...]:
    """Return the parties of the order that replaces `ended`.

    `former` is set if the new lead has led the case before in this cycle; the lead then keeps its earlier
    deadline. A co-handler gets more time only if the lead is new to the case, and only if the co-handler was
    not overdue.
    """
    kept = {
        party.department: party
        for party in ended.parties[1:]
        if former is not None or not party.is_open or _was_missed(party.term, ended)
    }
    lead, *others = fresh
    if former is not None:
        lead = msgspec.structs.replace(lead, term=former.term)
    return (lead, *(kept.get(party.department, party) for party in others))
