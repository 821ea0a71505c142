"""退回重办: the city sends a ticket back, and its work goes on with the city's reason and deadline."""

from datetime import datetime
from uuid import UUID, uuid5

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.commands import command
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.hotline import ReturnTicket
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.hotline import WITH_RESULT, ReturnReceipt
from contracts.intake.views.ticket_returns import ReturnOutcome
from contracts.limits import MAX_TEXT_LENGTH
from contracts.states import CaseState
from services.intake.case.handlers import remits
from services.intake.case.handlers.confidentiality import wrap_with_secrecy_check
from services.intake.case.handlers.corrections import leave_master
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.model.case import Case
from services.intake.case.model.states import By
from services.intake.case.model.validation import clean_text
from services.intake.case.steps import corrections, restoring, return_visit, splitting
from services.intake.case.store.saving import get_current_area, load_for_command, save, take_case_number
from services.intake.hotline.deadlines import advance_deadline
from services.intake.hotline.reply_repository import replies
from services.intake.hotline.tickets import Link, Links, Return, Ticket, Tickets, build_standing, load_ticket

RETURNED = "市12345退回重办。 Returned by the city."
BEFORE_REASON = "市12345退回重办："
_AFTER_RESULT = WITH_RESULT | {CaseState.AWAITING_CONFERENCE}


def return_ticket(command: ReturnTicket, uow: UnitOfWork) -> ReturnReceipt:
    """Begin a ticket's next round, unless this return is known. Raises: Forbidden, NotFound, Invalid."""
    ticket = load_ticket(command.ticket, uow)
    case = load_for_command(uow, ticket.case_id)
    main = _load_main(case, uow)
    standing = build_standing(ticket, case, main)
    if not standing.is_new(command.notice):
        return ReturnReceipt(case_id=case.case_id, outcome=None)
    if standing.outcome is ReturnOutcome.NEW_CASE:
        case = _start_linked_case(case, command, uow)
    due_at = _choose_deadline(ticket, command, has_ended=standing.has_ended, now=uow.now)
    if standing.outcome is ReturnOutcome.RESTORED:
        # A withdrawn case takes no additions.
        _resume(case.case_id, standing.outcome, due_at, uow)
        _add_reason(case.case_id, command, uow)
    else:
        # The reason may make the case confidential, which a new order has to know.
        _add_reason(case.case_id, command, uow)
        _resume(case.case_id, standing.outcome, due_at, uow)
    record = Return(
        at=uow.now,
        by=uow.principal.account,
        number=clean_text(command.returned_as, "ticket"),
        marks=command.notice.marks,
        was_due_at=ticket.due_at,
        addition=len(case.report.additions),
        rejected=(main.case_id, main.work.cycle) if main.state in _AFTER_RESULT else None,
    )
    returned = replace(
        ticket, case_id=case.case_id, due_at=due_at, round=ticket.round + 1, returns=(*ticket.returns, record)
    )
    uow.store(Tickets).put(ticket.key, returned)
    if case.case_id != ticket.case_id:
        moved = sa.update(replies).where(replies.c.case_id == ticket.case_id).values(case_id=case.case_id)
        uow.connection.execute(moved)
    return ReturnReceipt(case_id=case.case_id, outcome=standing.outcome)


def _load_main(case: Case, uow: UnitOfWork) -> Case:
    while case.master_id is not None:
        case = load_for_command(uow, case.master_id)
    return case


def _choose_deadline(
    ticket: Ticket, command: ReturnTicket, *, has_ended: bool, now: datetime
) -> datetime | None:
    """Return the deadline of the new round; None if it is still the last round's, and has passed."""
    due_at = command.notice.due_at or ticket.due_at
    has_run_out = has_ended and due_at is not None and due_at == ticket.due_at and due_at < now
    return None if has_run_out else due_at


def _start_linked_case(case: Case, command: ReturnTicket, uow: UnitOfWork) -> Case:
    """Report a case again, with its caller, place and privacy. The old one stays as it is."""
    grid = get_current_area(uow, case)
    text = case.report.text or clean_text(command.row_text, "text")
    second = splitting.SecondCase(
        uuid5(command.command_id, "case"), take_case_number(uow, grid.district), grid, text
    )
    new = splitting.build_second_case(case.with_changes(reported_at=uow.now), second)
    save(splitting.record_second(new, case, grid, (), now=uow.now), uow)
    uow.store(Links).append(Link(case_id=new.case_id, earlier_id=case.case_id, is_return=True))
    return load_for_command(uow, new.case_id)


def _add_reason(case_id: UUID, command: ReturnTicket, uow: UnitOfWork) -> None:
    text = BEFORE_REASON + command.reason if command.reason.strip() else RETURNED
    add_city_words(case_id, text, command.command_id, uow)


def add_city_words(case_id: UUID, text: str, command_id: UUID, uow: UnitOfWork) -> None:
    """Add the city's words to a report, so that they have the report's readers and are erased with it.

    The import has already raised any danger in them.
    """

    def add(said: AddText, uow: UnitOfWork) -> CaseReceipt:
        case = load_for_command(uow, case_id)
        receipt = save(corrections.apply_addition(case, said, _get_actor(uow), recognised=None), uow)
        return remits.reassign_if_blamed(receipt, said.text, uow)

    addition = AddText(command_id=command_id, case_id=case_id, text=text[:MAX_TEXT_LENGTH])
    wrap_with_secrecy_check(add)(addition, uow)


def _resume(case_id: UUID, outcome: ReturnOutcome, due_at: datetime | None, uow: UnitOfWork) -> None:
    """Put a case back to work. It gets the deadline first, so that a new order is offered with it."""
    case = load_for_command(uow, case_id)
    advance_deadline(_load_main(case, uow) if outcome is ReturnOutcome.ADDED else case, due_at, uow)
    case = load_for_command(uow, case_id)
    actor = _get_actor(uow)
    if outcome is ReturnOutcome.REOPENED:
        save(return_visit.reopen_for_city(case, RETURNED, actor), uow)
    elif outcome is ReturnOutcome.RESTORED:
        save(restoring.restore_for_city(case, RETURNED, actor), uow)
    elif outcome is ReturnOutcome.SEPARATED:
        number, ended = leave_master(case, uow)
        save(restoring.release(case, master_number=number, ended=ended, reason=RETURNED, now=uow.now), uow)


def _get_actor(uow: UnitOfWork) -> Actor:
    return Actor(By.HOTLINE, uow.now, uow.principal.account)


COMMANDS = (command(ReturnTicket, return_ticket),)
