"""Handlers for supervision 督办. The guidance centre answers for it while no department has the case."""

from uuid import UUID

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.lifecycle import Trigger
from chassis.masking import mask_numbers
from chassis.principal import require_account_id
from chassis.processing.commands import command
from chassis.processing.events import on
from chassis.processing.loading import Load
from chassis.refusal import Forbidden, NotFound
from contracts.dispatch import steering as commands
from contracts.dispatch.events import SupervisionChange, SupervisionChanged
from contracts.dispatch.steering import SupervisionEntry, SupervisionReceipt
from contracts.dispatch.views import OrderReceipt
from contracts.envelope import uuid7
from contracts.intake.events import CaseCancelled, CaseClosed, CaseMerged, CaseRefused
from contracts.procedures import UNRESTRICTED
from contracts.vocabulary import Role
from services.dispatch.steering import steps
from services.dispatch.steering.repository import Supervisions
from services.dispatch.steering.steps import CaseLabel, Step, Supervision
from services.dispatch.work_order import handlers as order_handlers
from services.dispatch.work_order.callers import INTAKE, Caller
from services.dispatch.work_order.corrections import handlers as corrections
from services.dispatch.work_order.errors import NotCurrent, NotTheSandbox, UnknownOrder
from services.dispatch.work_order.lifecycle import By
from services.dispatch.work_order.persistence import StepInfo, find_latest_order, save_outcome
from services.dispatch.work_order.repository import Cases, Orders
from services.dispatch.work_order.work_order import WorkOrder
from services.visibility import adjust_roles
from services.wording import fit_text

_HELD_BY = sa.text("SELECT case_id FROM supervision WHERE supervisor = :supervisor AND ended_at IS NULL")


def supervise_order(command: commands.SuperviseOrder, uow: UnitOfWork) -> OrderReceipt:
    """督办: put the case of an order under supervision."""
    by = _get_supervisor(uow)
    order = _load_current(command.order_id, uow)
    _supervise(order.case_id, command, uow, label=_build_label(order), by=by)
    return _load_current(order.id, uow).receipt()


def supervise_case(command: commands.SuperviseCase, uow: UnitOfWork) -> SupervisionReceipt:
    """督办: put a case under supervision."""
    _supervise(command.case_id, command, uow, label=_build_label(command), by=_get_supervisor(uow))
    return SupervisionReceipt(case_id=command.case_id)


def end_for_order(command: commands.EndSupervision, uow: UnitOfWork) -> OrderReceipt:
    """解除督办: end the supervision of an order's case."""
    by = _get_supervisor(uow)
    order = _load_current(command.order_id, uow)
    _end(order.case_id, uow, change=SupervisionChange.ENDED, move=StepInfo(Step.END_SUPERVISION, by))
    return _load_current(order.id, uow).receipt()


def end_for_case(command: commands.EndCaseSupervision, uow: UnitOfWork) -> SupervisionReceipt:
    """解除督办: end the supervision of a case."""
    move = StepInfo(Step.END_SUPERVISION, _get_supervisor(uow))
    _end(command.case_id, uow, change=SupervisionChange.ENDED, move=move)
    return SupervisionReceipt(case_id=command.case_id)


def report_progress(command: commands.ReportCentreProgress, uow: UnitOfWork) -> SupervisionReceipt:
    """反馈进展: record the centre's answer, even if the supervision ended while it was being written.

    Raises: Forbidden, NotFound, TextTooShort, TextTooLong.
    """
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    supervision = uow.store(Supervisions).get(command.case_id)
    if supervision is None:
        raise NotFound
    text = fit_text(command.text, "text", 1, commands.MAX_TEXT_LENGTH)
    entry = SupervisionEntry(
        at=uow.now, by=require_account_id(uow.principal), role=By.DISPATCHER.value, text=text
    )
    save_change(replace(supervision, entries=(*supervision.entries, entry)), SupervisionChange.PROGRESS, uow)
    return SupervisionReceipt(case_id=command.case_id)


def handle_ended_case(event: CaseMerged | CaseCancelled | CaseRefused | CaseClosed, uow: UnitOfWork) -> None:
    """Recall the order of a merged or withdrawn case, and end the supervision of any case that is over."""
    change = SupervisionChange.CASE_DROPPED
    if isinstance(event, CaseMerged):
        order_handlers.recall_merged_case(event, uow)
        change = SupervisionChange.CASE_MERGED
    elif isinstance(event, CaseCancelled):
        corrections.recall_withdrawn_case(event, uow)
    elif isinstance(event, CaseClosed):
        change = SupervisionChange.CASE_CLOSED
    _end(event.case_id, uow, change=change, move=StepInfo(Step.LAPSE, INTAKE, Trigger.FACT))


def notify_departments(
    order: WorkOrder, supervision: Supervision, uow: UnitOfWork, *, move: StepInfo
) -> None:
    """Save a supervision, and send it to the departments of an order."""
    uow.store(Supervisions).put(order.case_id, replace(supervision, order_id=order.id, reminded=None))
    save_outcome(steps.supervise(order, supervision, now=uow.now), uow, move)


def save_change(supervision: Supervision, change: SupervisionChange, uow: UnitOfWork) -> None:
    """Save a supervision, and publish what has happened to it."""
    case_id = supervision.case_id
    uow.store(Supervisions).put(case_id, supervision)
    order = find_latest_order(case_id, uow)
    label = supervision.label or order
    assert label is not None, "a supervision without a label was given on an order"
    event = SupervisionChanged(
        case_id=case_id,
        number=label.number,
        community=label.community,
        grid=label.grid,
        at=uow.now,
        change=change,
        supervisor=supervision.supervisor,
        restriction=(order or label).restriction,
    )
    # Before the first order no row locks the case's sequence, and the offer could take the same number.
    uow.outbox.event(event, subject=str(uuid7()), sequence=1, ordering_key=str(case_id))


def report_departure(supervisor: UUID, uow: UnitOfWork) -> None:
    """Tell the inspectors of each running supervision whose supervisor has left the centre."""
    for case_id in uow.connection.scalars(_HELD_BY, {"supervisor": supervisor}).all():
        # Like every handler, this locks a case's order before its supervision.
        find_latest_order(case_id, uow)
        if (supervision := find_supervision(case_id, uow)) is not None:
            save_change(supervision, SupervisionChange.SUPERVISOR_LEFT, uow)


def is_current(order: WorkOrder, uow: UnitOfWork) -> bool:
    """Return whether an order is the latest of its case."""
    record = uow.store(Cases).get(order.case_id)
    return record is not None and record.order_id == order.id


def find_supervision(case_id: UUID, uow: UnitOfWork) -> Supervision | None:
    """Return the supervision of a case, unless it has ended."""
    found = uow.store(Supervisions).get(case_id)
    return found if found is not None and found.ended_at is None else None


def _supervise(
    case_id: UUID,
    command: commands.SuperviseOrder | commands.SuperviseCase,
    uow: UnitOfWork,
    *,
    label: CaseLabel,
    by: Caller,
) -> None:
    """Start or renew a case's supervision, and notify the departments if they have its order."""
    entry = steps.check_instruction(
        command, by=require_account_id(uow.principal), role=by.role.value, now=uow.now
    )
    order = find_latest_order(case_id, uow)
    earlier = uow.store(Supervisions).get(case_id)
    if (order or label).restriction.confidential:
        entry = replace(entry, text=mask_numbers(entry.text), instructed_by=mask_numbers(entry.instructed_by))
    entries = () if earlier is None else earlier.entries
    supervision = Supervision(
        case_id=case_id,
        text=entry.text,
        due_on=command.due_on,
        at=uow.now,
        supervisor=entry.by,
        instructed_by=entry.instructed_by,
        label=label,
        entries=entries,
    )
    if order is None or steps.is_at_centre(order):
        save_change(replace(supervision, entries=(*entries, entry)), SupervisionChange.GIVEN, uow)
    else:
        notify_departments(order, supervision, uow, move=StepInfo(Step.SUPERVISE, by))


def _end(case_id: UUID, uow: UnitOfWork, *, change: SupervisionChange, move: StepInfo) -> None:
    """End a supervision; nothing happens if there is none, or a colleague has just ended it."""
    supervision = find_supervision(case_id, uow)
    if supervision is None:
        return
    save_change(replace(supervision, ended_at=uow.now), change, uow)
    if (order := find_latest_order(case_id, uow)) is not None:
        save_outcome(steps.end_supervision(order, now=uow.now), uow, move)


def _get_supervisor(uow: UnitOfWork) -> Caller:
    if not uow.principal.has(Role.INSPECTOR, Role.DISPATCHER):
        raise Forbidden
    return Caller(By.INSPECTOR if uow.principal.has(Role.INSPECTOR) else By.DISPATCHER)


def _load_current(order_id: UUID, uow: UnitOfWork) -> WorkOrder:
    """Lock the current order of a case. Raises: UnknownOrder, NotTheSandbox, NotCurrent."""
    order = uow.store(Orders).get(order_id)
    if order is None or not adjust_roles(order.restriction, uow.principal).roles:
        raise UnknownOrder
    if order.sandbox:
        raise NotTheSandbox
    if not is_current(order, uow):
        raise NotCurrent
    return order


def _build_label(case: WorkOrder | commands.SuperviseCase) -> CaseLabel:
    return CaseLabel(case.number, case.community, case.grid, case.restriction or UNRESTRICTED)


_ORDER: Load = (Orders, lambda each: each.order_id)
_CASE: Load = (Cases, lambda each: each.case_id)
_SUPERVISION: Load = (Supervisions, lambda each: each.case_id)
COMMANDS = (
    command(commands.SuperviseOrder, supervise_order, loads=(_ORDER,)),
    command(commands.EndSupervision, end_for_order, loads=(_ORDER,)),
    command(commands.SuperviseCase, supervise_case, loads=(_CASE,)),
    command(commands.EndCaseSupervision, end_for_case, loads=(_CASE,)),
    command(commands.ReportCentreProgress, report_progress),
)
# An event has one route, so `handle_ended_case` also calls the work orders' handlers of the first two.
EVENTS = (
    on(CaseMerged, handle_ended_case, loads=(_CASE, _SUPERVISION)),
    on(CaseCancelled, handle_ended_case, loads=(_CASE, _SUPERVISION)),
    on(CaseRefused, handle_ended_case, loads=(_SUPERVISION,)),
    on(CaseClosed, handle_ended_case, loads=(_SUPERVISION,)),
)
