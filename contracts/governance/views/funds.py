"""Views of community funds 费随事转, in whole fen."""

from datetime import date
from enum import StrEnum
from uuid import UUID

import msgspec


class Fund(StrEnum):
    """The purpose for which money may be spent. The first two funds form the work budget."""

    WORK = "work"  # 日常工作
    PARTY = "party"  # 基层党建
    TASK = "task"  # 委托事项


class EntryKind(StrEnum):
    """The reason for a ledger entry."""

    BUDGET = "budget"  # 工作经费
    ARRIVAL = "arrival"  # 事项经费到账
    SPENDING = "spending"  # 支出
    RETURN = "return"  # 退回结余
    REORGANISATION = "reorganisation"  # 区划调整划转


class LedgerReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a new entry of the ledger."""

    entry_id: UUID


class FundStatement(msgspec.Struct, frozen=True, kw_only=True):
    """A fund in a year: opening + received - paid + transferred = closing.

    `transferred_fen` is what reorganisations have brought or, if it is negative, taken.
    """

    fund: Fund
    opening_fen: int
    received_fen: int
    paid_fen: int
    transferred_fen: int
    closing_fen: int


class TaskMoney(msgspec.Struct, frozen=True, kw_only=True):
    """A task's funding: the amount promised by `funding_on`, the amount received and the amount left."""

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
    """A community's accounts for a year 居务公开, with a page of ledger lines, newest first.

    `budget_fen` is the work budget granted to it for the year. `due_fen` is the task funding that
    was due in the year or arrived early; `on_time_fen` is the part of it that arrived on time.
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
    """A community's work budget for this year, and its total balance."""

    community: str
    budget_fen: int
    balance_fen: int


class Balances(msgspec.Struct, frozen=True, kw_only=True):
    """The balance of every community that has had money.

    The balances add up to `received_fen` minus `paid_fen`.
    """

    year: int
    received_fen: int
    paid_fen: int
    items: tuple[Balance, ...]


class FundsChange(msgspec.Struct, frozen=True, kw_only=True):
    """A community's balance before and after a reorganisation."""

    community: str
    before_fen: int
    after_fen: int


class UnderWay(msgspec.Struct, frozen=True, kw_only=True):
    """A pending matter that another community's committee must finish.

    `kind` is `topic`, `consultation`, `small_hearing`, `hearing`, `assembly` or `vote`.
    `heir` is the community that takes over.
    """

    kind: str
    about: UUID
    title: str
    community: str
    heir: str


class CivicEffects(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation's effects on funds and, until it is in force, on pending decisions."""

    funds: tuple[FundsChange, ...]
    under_way: tuple[UnderWay, ...]
