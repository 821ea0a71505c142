"""Handlers for urging, progress, assignment, notes and duty numbers."""

import re

from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import fold_width
from chassis.lifecycle import Trigger
from chassis.processing.commands import command
from chassis.processing.events import on
from chassis.processing.loading import Load
from chassis.refusal import Forbidden, Invalid
from contracts.dispatch import steering as commands
from contracts.dispatch.views import OrderReceipt
from contracts.intake.events import CaseResultTimeRuled, CaseUrged
from contracts.procedures import CENTRE
from contracts.registry.events import AccountOpened
from contracts.vocabulary import Role
from services.dispatch.steering import steps
from services.dispatch.steering.repository import DutyNumber, DutyNumbers, Note, Notes
from services.dispatch.steering.steps import Step
from services.dispatch.steering.supervision_handlers import find_supervision, is_current, report_departure
from services.dispatch.work_order.callers import INTAKE, SYSTEM, Caller
from services.dispatch.work_order.decision import is_open_to
from services.dispatch.work_order.lifecycle import By
from services.dispatch.work_order.persistence import StepInfo, save_outcome
from services.dispatch.work_order.repository import Cases, Orders, StaffUnit, StaffUnits
from services.dispatch.work_order.work_order import get_working_unit, require_party
from services.wording import fit_text

_PHONE = re.compile(r"(\+?[0-9(][0-9() 转-]+[0-9])?")
_UNIT = re.compile("[!-~]+")


def pass_on_urging(event: CaseUrged, uow: UnitOfWork) -> None:
    """催办: pass an urging on to the departments of the case's order.

    An urging by a dispatcher or an inspector is always passed on. Any other urging is passed on only if it is
    the case's first of the day.
    """
    is_passed_on = event.lead is not None and (
        event.first_today or event.role in (Role.DISPATCHER, Role.INSPECTOR)
    )
    record = uow.store(Cases).get(event.case_id) if is_passed_on else None
    order = None if record is None else uow.store(Orders).get(record.order_id)
    outcome = None if order is None else steps.urge(order, role=event.role, now=event.at)
    if outcome is not None:
        save_outcome(outcome, uow, StepInfo(Step.URGE, INTAKE, Trigger.FACT))


def apply_result_time(event: CaseResultTimeRuled, uow: UnitOfWork) -> None:
    """认定办结时间: set an order's completion time to the one that a dispatcher has ruled."""
    if (order := uow.store(Orders).get(event.order_id)) is not None:
        outcome = steps.set_result_time(order, event.answered_at)
        save_outcome(outcome, uow, StepInfo(Step.RULE_ON_RESULT_TIME, INTAKE, Trigger.FACT))


def report_progress(command: commands.ReportProgress, uow: UnitOfWork) -> OrderReceipt:
    """反馈进展: record a department's answer."""
    order, department = require_party(uow.store(Orders).get(command.order_id), uow.principal)
    supervision = find_supervision(order.case_id, uow) if is_current(order, uow) else None
    outcome = steps.report_progress(order, supervision, command.text, department=department, now=uow.now)
    return save_outcome(outcome, uow, StepInfo(Step.REPORT_PROGRESS, Caller(By.DEPARTMENT, department)))


def assign(command: commands.AssignOrder, uow: UnitOfWork) -> OrderReceipt:
    """指派: give a part to a colleague or a crew. The gateway has checked the colleague."""
    order, department = require_party(uow.store(Orders).get(command.order_id), uow.principal)
    outcome = steps.assign(order, command, department=department, by=uow.principal.account, now=uow.now)
    return save_outcome(outcome, uow, StepInfo(Step.ASSIGN, Caller(By.DEPARTMENT, department)))


def track_staff_unit(event: AccountOpened, uow: UnitOfWork) -> None:
    """Save where an account works, and give its orders and supervisions back to the unit that it has left."""
    if event.roles == (Role.RESIDENT,):
        return
    community = event.community if {Role.CLERK, Role.COMMITTEE}.intersection(event.roles) else None
    unit = event.department if Role.DEPARTMENT in event.roles else community
    uow.store(StaffUnits).put(event.account_id, StaffUnit(event.account_id, unit))
    for found in uow.store(Orders).lock_assigned_to(event.account_id):
        order = found
        for department in (each.department for each in found.parties if each.assignee == event.account_id):
            if is_open_to(order, department) and get_working_unit(order, department) != unit:
                outcome = steps.unassign(order, department, now=uow.now)
                save_outcome(outcome, uow, StepInfo(Step.ASSIGN, SYSTEM, Trigger.FACT))
                order = outcome.order
    if CENTRE.isdisjoint(event.roles):
        report_departure(event.account_id, uow)


def add_note(command: commands.AddOrderNote, uow: UnitOfWork) -> OrderReceipt:
    """内部备注: add a department's note; the order does not change."""
    order, department = require_party(uow.store(Orders).get(command.order_id), uow.principal)
    text = fit_text(command.text, "text", 1, commands.MAX_TEXT_LENGTH)
    unit = get_working_unit(order, department)
    uow.store(Notes).append(
        Note(command.command_id, order.case_id, unit, uow.now, uow.principal.account, text)
    )
    return order.receipt()


def set_duty_phone(command: commands.SetDutyPhone, uow: UnitOfWork) -> commands.DutyPhone:
    """Set or remove a duty number. Raises: Forbidden, Invalid, TextTooLong."""
    principal, unit = uow.principal, command.unit
    if not principal.has(Role.DISPATCHER) and unit != (principal.working_community or principal.department):
        raise Forbidden
    if not _UNIT.fullmatch(unit):
        raise Invalid("not a valid code", field="unit")
    phone = fit_text(fold_width(command.phone), "phone", 0, commands.MAX_PHONE_LENGTH)
    if not _PHONE.fullmatch(phone):
        raise Invalid("write one number in digits, such as 0353-2296000", field="phone")
    number = DutyNumber(unit=unit, phone=phone, set_at=uow.now, set_by=principal.account)
    uow.store(DutyNumbers).put(unit, number)
    return commands.DutyPhone(unit=unit, phone=phone)


_ORDER: tuple[Load, ...] = ((Orders, lambda each: each.order_id),)
COMMANDS = (
    command(commands.ReportProgress, report_progress, loads=_ORDER),
    command(commands.AssignOrder, assign, loads=_ORDER),
    command(commands.AddOrderNote, add_note, loads=_ORDER),
    command(commands.SetDutyPhone, set_duty_phone),
)
EVENTS = (
    on(AccountOpened, track_staff_unit, loads=((StaffUnits, lambda event: event.account_id),)),
    on(CaseResultTimeRuled, apply_result_time),
    on(CaseUrged, pass_on_urging, loads=((Cases, lambda event: event.case_id),)),
)
