"""The money of communities 费随事转, in whole fen."""

from datetime import date
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.commands.governance import GovernanceCommand
from contracts.commands.tasks import TaskReceipt
from contracts.limits import Code, described, limited, words

MOST_FEN = 10**12
PARTY_PERCENT = 30
_Amount = Annotated[int, limited(minimum=1, maximum=MOST_FEN)]
_Document = Annotated[str, words(2, 200, more=": the title or number of the voucher")]


class Fund(StrEnum):
    """What money may be spent on. The first two are the work budget."""

    WORK = "work"  # 日常工作
    PARTY = "party"  # 基层党建
    TASK = "task"  # 委托事项


class EntryKind(StrEnum):
    """Why money has moved."""

    BUDGET = "budget"  # 工作经费
    ARRIVAL = "arrival"  # 事项经费到账
    SPENDING = "spending"  # 支出
    RETURN = "return"  # 退回结余
    REORGANISATION = "reorganisation"  # 区划调整划转


class LedgerReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a new entry of the ledger."""

    entry_id: UUID


class GrantBudget(GovernanceCommand[LedgerReceipt]):
    """Give a community its work budget, of which a share is for Party-building alone."""

    method: ClassVar[str] = "grant_budget"
    command_id: UUID
    entry_id: UUID
    community: Code
    amount_fen: _Amount
    document: _Document
    party_percent: Annotated[int, limited(minimum=PARTY_PERCENT, maximum=100)] = PARTY_PERCENT


class RecordArrival(GovernanceCommand[LedgerReceipt]):
    """Record that money for a task has arrived. A paused task goes on once all of it has."""

    method: ClassVar[str] = "record_arrival"
    command_id: UUID
    entry_id: UUID
    task_id: UUID
    amount_fen: _Amount
    document: _Document
    day: Annotated[date, described("When it arrived; today by default.")] | None = None


class RecordSpending(GovernanceCommand[LedgerReceipt]):
    """Record what your community has paid. Of a payment to a person only the amount is public."""

    method: ClassVar[str] = "record_spending"
    command_id: UUID
    entry_id: UUID
    fund: Fund
    task_id: Annotated[UUID, described("With the fund `task`, and only then.")] | None = None
    amount_fen: _Amount
    purpose: Annotated[str, words(2, 200)]
    payee: Annotated[str, words(2, 100)]
    to_person: bool
    document: _Document


class ReturnMoney(GovernanceCommand[LedgerReceipt]):
    """Give back to the department what a task did not need."""

    method: ClassVar[str] = "return_money"
    command_id: UUID
    entry_id: UUID
    task_id: UUID
    amount_fen: _Amount
    document: _Document


class ReverseEntry(GovernanceCommand[LedgerReceipt]):
    """Cancel a wrong entry by an opposite one; both stay in the ledger."""

    method: ClassVar[str] = "reverse_entry"
    command_id: UUID
    entry_id: UUID
    reverses: UUID
    reason: Annotated[str, words(2, 200)]


class PauseTask(GovernanceCommand[TaskReceipt]):
    """Stop working on a task whose money is late, until it has arrived."""

    method: ClassVar[str] = "pause_task"
    command_id: UUID
    task_id: UUID


COMMANDS = (GrantBudget, RecordArrival, RecordSpending, ReturnMoney, ReverseEntry, PauseTask)


class FundStatement(msgspec.Struct, frozen=True, kw_only=True):
    """A fund in a year: opening + received - paid = closing."""

    fund: Fund
    opening_fen: int
    received_fen: int
    paid_fen: int
    closing_fen: int


class TaskMoney(msgspec.Struct, frozen=True, kw_only=True):
    """A task with the money that was promised by `funding_on`, what has arrived, and what is left of it."""

    task_id: UUID
    department: str
    text: str
    funding_fen: int
    funding_on: date
    arrived_fen: int
    left_fen: int
    late: bool
    paused: bool


class LedgerLine(msgspec.Struct, frozen=True, kw_only=True):
    """Money that a community has received (positive) or paid; `other` is a community or a department."""

    entry_id: UUID
    day: date
    kind: EntryKind
    fund: Fund
    amount_fen: int
    other: str | None
    purpose: str | None
    payee: str | None
    to_person: bool
    document: str | None
    reverses: UUID | None
    is_reversed: bool


class Accounts(msgspec.Struct, frozen=True, kw_only=True):
    """The accounts of a community in a year 居务公开, with a page of its lines, newest first.

    `budget_fen` is the year's work budget, with what a reorganisation has brought or taken. Of `due_fen`, the
    money of tasks that was due in the year or has come early, `on_time_fen` arrived by its day.
    """

    community: str
    year: int
    budget_fen: int
    party_fen: int
    due_fen: int
    on_time_fen: int
    funds: tuple[FundStatement, ...]
    tasks: tuple[TaskMoney, ...]
    items: tuple[LedgerLine, ...]
    next_cursor: str | None


class Balance(msgspec.Struct, frozen=True, kw_only=True):
    """A community's work budget of this year, and all that it holds."""

    community: str
    budget_fen: int
    balance_fen: int


class Balances(msgspec.Struct, frozen=True, kw_only=True):
    """Every community that has had money. Together they hold `received_fen` - `paid_fen`."""

    year: int
    received_fen: int
    paid_fen: int
    items: tuple[Balance, ...]


class FundsChange(msgspec.Struct, frozen=True, kw_only=True):
    """What a community holds before and after a reorganisation."""

    community: str
    before_fen: int
    after_fen: int


class UnderWay(msgspec.Struct, frozen=True, kw_only=True):
    """A `topic`, `hearing`, `assembly` or `vote` that the committee of `heir` has to finish."""

    kind: str
    about: UUID
    title: str
    community: str
    heir: str


class CivicEffects(msgspec.Struct, frozen=True, kw_only=True):
    """What a reorganisation does to money, and to the decisions under way if it is not in force yet."""

    funds: tuple[FundsChange, ...]
    under_way: tuple[UnderWay, ...]
