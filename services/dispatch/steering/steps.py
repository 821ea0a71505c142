"""The decisions of urging, supervision and assignment. They have no row in the life cycle. Pure."""

from datetime import date, datetime
from enum import StrEnum
from typing import Any
from uuid import UUID

import msgspec
from msgspec.structs import replace

from chassis.local_time import to_local_day
from chassis.refusal import Invalid
from contracts.department import OrderSupervised, OrderUrged
from contracts.dispatch import events
from contracts.dispatch.steering import (
    MAX_CREW_LENGTH,
    MAX_NAME_LENGTH,
    MAX_TEXT_LENGTH,
    AssignOrder,
    SuperviseCase,
    SuperviseOrder,
    SupervisionEntry,
)
from contracts.procedures import UNRESTRICTED, Restriction
from services.dispatch.work_order.decision import (
    StepOutcome,
    ToDepartment,
    build_events,
    get_due_time,
    is_open_to,
)
from services.dispatch.work_order.errors import PartNotOpen
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.work_order import WorkOrder
from services.wording import fit_text


class Step(StrEnum):
    """The names of these steps in an order's timeline."""

    URGE = "urge"  # 催办
    REPORT_PROGRESS = "report_progress"  # 反馈进展
    SUPERVISE = "supervise"  # 督办
    FORWARD = "forward_supervision"  # 转达督办
    LAPSE = "supervision_lapsed"  # 督办随案终止
    REMIND = "remind"  # 督办提醒
    END_SUPERVISION = "end_supervision"  # 解除督办
    RULE_ON_RESULT_TIME = "rule_on_result_time"  # 认定办结时间
    ASSIGN = "assign"  # 指派


class Reminder(StrEnum):
    """What a reminder says about the date of a supervision."""

    NEAR = "near"
    PASSED = "passed"


class CaseLabel(msgspec.Struct, frozen=True):
    """The number and the place of a case, which dispatch otherwise knows only from an order."""

    number: str
    community: str
    grid: str
    restriction: Restriction = UNRESTRICTED


class Supervision(msgspec.Struct, frozen=True, kw_only=True):
    """The latest instruction on a supervised case.

    Earlier instructions are in `entries` and in the timelines of the case's orders. `order_id` is the last
    order whose departments were notified of the supervision.
    """

    case_id: UUID
    text: str
    due_on: date
    at: datetime
    supervisor: UUID
    instructed_by: str = ""
    ended_at: datetime | None = None
    reminded: Reminder | None = None
    order_id: UUID | None = None
    label: CaseLabel | None = None
    entries: tuple[SupervisionEntry, ...] = ()


def urge(order: WorkOrder, *, role: str, now: datetime) -> StepOutcome | None:
    """催办: ask every department that still has work to do on an order for a progress report.

    Returns None if no department has work left.
    """
    departments = _list_working_departments(order)
    if not departments:
        return None
    urged = _change_parts(order, departments, urged_at=now)
    about: dict[str, Any] = {"order_id": order.id, "case_id": order.case_id, "number": order.number}
    messages = tuple(
        ToDepartment(
            each, OrderUrged(**about, role=role, state=order.state, due_at=get_due_time(order, each))
        )
        for each in departments
    )
    told = build_events(events.WorkOrderUrged, urged, at=now)
    return StepOutcome(urged, told, messages=messages, detail={"role": role})


def set_result_time(order: WorkOrder, at: datetime) -> StepOutcome:
    """认定办结时间: give a completed order the time that a dispatcher has decided on."""
    return StepOutcome(msgspec.structs.replace(order, completed_at=at, version=order.version + 1), ())


def report_progress(
    order: WorkOrder, supervision: Supervision | None, text: str, *, department: str, now: datetime
) -> StepOutcome:
    """反馈进展: answer an urging or a supervision. Raises: PartNotOpen, TextTooShort, TextTooLong."""
    party = order.party(department)
    if party is None or (supervision is None and not is_open_to(order, department)):
        raise PartNotOpen(department=department)
    detail = {"party": department, "text": fit_text(text, "text", 1, MAX_TEXT_LENGTH)}
    answered = _change_parts(order, (department,), urged_at=None, progress=detail["text"], progress_at=now)
    told = build_events(
        events.WorkOrderProgressReported,
        answered,
        at=now,
        party=department,
        urged=party.urged_at is not None,
        supervisor=supervision and supervision.supervisor,
    )
    return StepOutcome(answered, told, detail=detail)


def check_instruction(
    command: SuperviseOrder | SuperviseCase, *, by: UUID, role: str, now: datetime
) -> SupervisionEntry:
    """督办: check an instruction and its date. Raises: Invalid, TextTooShort, TextTooLong."""
    text = fit_text(command.text, "text", 1, MAX_TEXT_LENGTH)
    if command.due_on < to_local_day(now):
        raise Invalid("choose today or a later day", field="due_on")
    instructed_by = fit_text(command.instructed_by, "instructed_by", 0, MAX_NAME_LENGTH)
    return SupervisionEntry(
        at=now, by=by, role=role, text=text, due_on=command.due_on, instructed_by=instructed_by
    )


def is_at_centre(order: WorkOrder) -> bool:
    """Return whether an order has come back to the guidance centre."""
    return order.state in (State.RETURNED, State.RECALLED)


def supervise(order: WorkOrder, supervision: Supervision, *, now: datetime) -> StepOutcome:
    """督办: tell an order's departments of the instruction."""
    changed = _change_parts(order)
    due_on = supervision.due_on
    return StepOutcome(
        changed,
        build_events(
            events.WorkOrderSupervised,
            changed,
            at=now,
            due_on=due_on,
            co_handlers=_list_working_co_handlers(order),
        ),
        messages=_build_supervision_messages(order, due_on),
        detail={
            "text": supervision.text,
            "instructed_by": supervision.instructed_by,
            "due_on": due_on.isoformat(),
            "account": str(supervision.supervisor),
        },
    )


def remind(order: WorkOrder, supervision: Supervision, *, now: datetime) -> tuple[StepOutcome, Supervision]:
    """督办提醒: say that the date of a supervision is near, or that it has passed."""
    changed = _change_parts(order)
    passed = supervision.due_on < to_local_day(now)
    told = build_events(
        events.WorkOrderSupervisionDue,
        changed,
        at=now,
        due_on=supervision.due_on,
        passed=passed,
        at_centre=order.ended_at is not None,
        supervisor=supervision.supervisor,
        co_handlers=_list_working_co_handlers(order),
    )
    reminder = Reminder.PASSED if passed else Reminder.NEAR
    return StepOutcome(changed, told, detail={"reminder": reminder.value}), replace(
        supervision, reminded=reminder
    )


def end_supervision(order: WorkOrder, *, now: datetime) -> StepOutcome:
    """解除督办: tell the departments that the supervision is over."""
    changed = _change_parts(order)
    emitted = build_events(events.WorkOrderSupervisionEnded, changed, at=now)
    return StepOutcome(changed, emitted, messages=_build_supervision_messages(order, None))


def assign(
    order: WorkOrder, command: AssignOrder, *, department: str, by: UUID | None, now: datetime
) -> StepOutcome:
    """指派: name who does a department's part. Raises: PartNotOpen, TextTooLong."""
    party = order.party(department)
    if party is None or not is_open_to(order, department):
        raise PartNotOpen(department=department)
    assignee = command.assignee
    crew = fit_text(command.crew, "crew", 0, MAX_CREW_LENGTH)
    assigned = _change_parts(order, (department,), assignee=assignee, crew=crew or None)
    to = None if assignee in (by, party.assignee) else assignee
    return StepOutcome(
        assigned,
        build_events(events.WorkOrderAssigned, assigned, at=now, party=department, to=to),
        detail={"party": department, "assignee": str(assignee or ""), "crew": crew},
    )


def unassign(order: WorkOrder, department: str, *, now: datetime) -> StepOutcome:
    """Remove the assignee from a department's part. Its crew and its due time stay."""
    released = _change_parts(order, (department,), assignee=None)
    emitted = build_events(events.WorkOrderAssigned, released, at=now, party=department, released=True)
    return StepOutcome(released, emitted, detail={"party": department, "assignee": ""})


def _change_parts(order: WorkOrder, departments: tuple[str, ...] = (), **changes: Any) -> WorkOrder:
    """Return the order after one more event, with changes to the parts of these departments."""
    parties = tuple(
        replace(each, **changes) if each.department in departments else each for each in order.parties
    )
    emitted = order.emitted + (not order.sandbox)
    return replace(order, parties=parties, emitted=emitted, version=order.version + 1)


def _list_working_departments(order: WorkOrder) -> tuple[str, ...]:
    return tuple(each for each in order.departments if is_open_to(order, each))


def _list_working_co_handlers(order: WorkOrder) -> tuple[str, ...]:
    return tuple(each for each in _list_working_departments(order) if each != order.lead)


def _build_supervision_messages(order: WorkOrder, due_on: date | None) -> tuple[ToDepartment, ...]:
    return tuple(
        ToDepartment(
            each,
            OrderSupervised(
                order_id=order.id,
                case_id=order.case_id,
                number=order.number,
                state=order.state,
                due_at=get_due_time(order, each),
                due_on=due_on,
            ),
        )
        for each in (order.lead, *_list_working_co_handlers(order))
    )
