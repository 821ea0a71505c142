"""Command handlers that move money between accounts."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.commands import CommandRoute, command
from chassis.refusal import Conflict, Forbidden, Invalid, NotFound
from contracts.governance.commands import funds as commands
from contracts.governance.views.funds import EntryKind, Fund, LedgerReceipt
from contracts.governance.views.tasks import TaskReceipt
from contracts.vocabulary import Role
from services.governance.authority import require_account, require_community
from services.governance.ledger import ledger
from services.governance.ledger.errors import MoneyNotLate
from services.governance.ledger.ledger import (
    DISTRICT,
    PAYEES,
    Transfer,
    format_department_holder,
    validate_amount,
)
from services.governance.ledger.repository import Ledger
from services.governance.reference.reorganisations import is_active
from services.governance.task.errors import UnknownCommunity
from services.governance.task.repository import Tasks
from services.governance.task.task import Task
from services.wording import fit_text

_MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH, _MAX_NAME_LENGTH = 2, 200, 100


def grant_budget(command: commands.GrantBudget, uow: UnitOfWork) -> LedgerReceipt:
    """拨付工作经费: grant a community its work budget.

    Raises: Forbidden, UnknownCommunity, Invalid, TextTooShort, TextTooLong.
    """
    if not uow.principal.has(Role.DISPATCHER):
        raise Forbidden
    uow.store(Ledger).lock()
    if not is_active(uow.connection, command.community):
        raise UnknownCommunity(community=command.community)
    shares = ledger.split_budget(command.amount_fen, command.party_percent)
    whole = _build_transfer(
        command, EntryKind.BUDGET, uow, giver=DISTRICT, taker=command.community, fund=Fund.WORK
    )
    return _post_transfers([replace(whole, fund=fund, amount_fen=part) for fund, part in shares.items()], uow)


def record_arrival(command: commands.RecordArrival, uow: UnitOfWork) -> LedgerReceipt:
    """到账: record the arrival of a task's funding.

    Raises: Forbidden, NotFound, Invalid, TextTooShort, TextTooLong.
    """
    task = _load_own_task(command.task_id, uow)
    today = to_local_day(uow.now)
    missing = task.funding_fen - uow.store(Ledger).sum_arrived_fen(task.id)
    if command.amount_fen > missing:
        raise Invalid("more than is still to come for this task", field="amount_fen")
    if not to_local_day(task.proposed_at) <= (command.day or today) <= today:
        raise Invalid("choose a day between the task's proposal and today", field="day")
    if command.amount_fen == missing:
        uow.store(Tasks).put(task.id, replace(task, paused=False))
    parties = {"giver": format_department_holder(task.department), "taker": task.community}
    arrival = _build_transfer(command, EntryKind.ARRIVAL, uow, **parties, fund=Fund.TASK, task_id=task.id)
    return _post_transfers([arrival], uow)


def record_spending(command: commands.RecordSpending, uow: UnitOfWork) -> LedgerReceipt:
    """支出: record a payment.

    Raises: Forbidden, NotFound, Invalid, NotEnoughMoney, TextTooShort, TextTooLong.
    """
    community = _lock_own_community(uow)
    if (command.fund is Fund.TASK) != (command.task_id is not None):
        raise Invalid("name a task for task funds, and for no other fund", field="task_id")
    paid = replace(
        _build_transfer(command, EntryKind.SPENDING, uow, giver=community, taker=PAYEES, fund=command.fund),
        task_id=command.task_id and _load_own_task(command.task_id, uow).id,
        purpose=fit_text(command.purpose, "purpose", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH),
        payee=fit_text(command.payee, "payee", _MIN_TEXT_LENGTH, _MAX_NAME_LENGTH),
        to_person=command.to_person,
    )
    return _post_transfers([paid], uow)


def return_money(command: commands.ReturnMoney, uow: UnitOfWork) -> LedgerReceipt:
    """退回结余: return a task's unspent money.

    Raises: Forbidden, NotFound, Invalid, NotEnoughMoney, TextTooShort, TextTooLong.
    """
    task = _load_own_task(command.task_id, uow)
    parties = {"giver": task.community, "taker": format_department_holder(task.department)}
    return _post_transfers(
        [_build_transfer(command, EntryKind.RETURN, uow, **parties, fund=Fund.TASK, task_id=task.id)], uow
    )


def reverse_entry(command: commands.ReverseEntry, uow: UnitOfWork) -> LedgerReceipt:
    """冲正: reverse a ledger entry. The district reverses budgets, the committee everything else.

    The reversal has the day of the entry.

    Raises: NotFound, Conflict, NotEnoughMoney, Invalid.
    """
    uow.store(Ledger).lock()
    known = uow.store(Ledger).list_transfers(command.reverses)
    wrong = [_attribute_to_heir(each, uow.principal) for each in known if each.entry_id == command.reverses]
    if not wrong or not _may_reverse(wrong[0], uow):
        raise NotFound
    if any(each.reverses for each in known):
        raise Conflict(field="reverses")
    changes: dict[str, Any] = {
        "entry_id": command.entry_id,
        "reverses": command.reverses,
        "purpose": fit_text(command.reason, "reason", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH),
        "made_by": require_account(uow.principal),
    }
    return _post_transfers(
        [replace(each, giver=each.taker, taker=each.giver, **changes) for each in wrong],
        uow,
        is_inherited=wrong[0] not in known,
    )


def _attribute_to_heir(transfer: Transfer, principal: Principal) -> Transfer:
    """Return a transfer in which the caller's community replaces each dissolved community that it took over.

    A budget transfer is returned unchanged.
    """
    own = dict.fromkeys(principal.communities, principal.scope.get("community", ""))
    if transfer.kind is EntryKind.BUDGET:
        return transfer
    return replace(
        transfer, giver=own.get(transfer.giver, transfer.giver), taker=own.get(transfer.taker, transfer.taker)
    )


def _may_reverse(wrong: Transfer, uow: UnitOfWork) -> bool:
    if wrong.kind is EntryKind.BUDGET:
        return uow.principal.has(Role.DISPATCHER)
    is_own = uow.principal.has(Role.COMMITTEE) and _lock_own_community(uow) in (wrong.giver, wrong.taker)
    return is_own and wrong.kind is not EntryKind.REORGANISATION


def pause_task(command: commands.PauseTask, uow: UnitOfWork) -> TaskReceipt:
    """暂停: pause a task whose funding is overdue. Raises: Forbidden, NotFound, MoneyNotLate."""
    task = _load_own_task(command.task_id, uow)
    if not task.is_late(uow.store(Ledger).sum_arrived_fen(task.id), to_local_day(uow.now)):
        raise MoneyNotLate
    uow.store(Tasks).put(task.id, replace(task, paused=True))
    return TaskReceipt(task_id=task.id)


def _lock_own_community(uow: UnitOfWork) -> str:
    """Lock the ledger and return the community of the caller's committee. Raises: Forbidden."""
    community = require_community(uow.principal, Role.COMMITTEE)
    uow.store(Ledger).lock()
    if not is_active(uow.connection, community):
        raise Forbidden
    return community


def _load_own_task(task_id: UUID, uow: UnitOfWork) -> Task:
    """Load a task of the caller's community. Raises: Forbidden, NotFound."""
    community = _lock_own_community(uow)
    task = uow.store(Tasks).get(task_id)
    if task is None or task.community != community:
        raise NotFound
    return task


def _build_transfer(
    command: commands.GrantBudget | commands.RecordArrival | commands.RecordSpending | commands.ReturnMoney,
    kind: EntryKind,
    uow: UnitOfWork,
    **accounts: Any,
) -> Transfer:
    today = to_local_day(uow.now)
    # An arrival may be as old as its task.
    if command.day is not None and kind is not EntryKind.ARRIVAL:
        ledger.check_day(command.day, today)
    return Transfer(
        entry_id=command.entry_id,
        day=command.day or today,
        kind=kind,
        amount_fen=validate_amount(command.amount_fen),
        document=fit_text(command.document, "document", _MIN_TEXT_LENGTH, _MAX_TEXT_LENGTH),
        made_by=require_account(uow.principal),
        **accounts,
    )


def _post_transfers(
    transfers: Sequence[Transfer], uow: UnitOfWork, *, is_inherited: bool = False
) -> LedgerReceipt:
    """Append transfers to the ledger, unless they overdraw a fund. Raises: NotEnoughMoney, Invalid."""
    books = uow.store(Ledger)
    givers = {each.giver for each in transfers}
    year = transfers[0].day.year
    ledger.check_covered(books.read_balances(givers), transfers)
    # A successor may have held nothing in the year of its predecessor's entry.
    if not is_inherited:
        for past in range(year, to_local_day(uow.now).year):
            ledger.check_covered_at_year_end(books.read_closing_balances(givers, past), transfers)
    for each in transfers:
        books.append(replace(each, recorded_at=uow.now))
    return LedgerReceipt(entry_id=transfers[0].entry_id)


COMMANDS: tuple[CommandRoute, ...] = (
    command(commands.GrantBudget, grant_budget),
    command(commands.RecordArrival, record_arrival),
    command(commands.RecordSpending, record_spending),
    command(commands.ReturnMoney, return_money),
    command(commands.ReverseEntry, reverse_entry),
    command(commands.PauseTask, pause_task),
)
