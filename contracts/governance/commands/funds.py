"""Commands on community funds 费随事转, in whole fen."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.funds import Fund, LedgerReceipt
from contracts.governance.views.tasks import TaskReceipt
from contracts.limits import Code, described, limited, words

MAX_FEN = 10**12
PARTY_PERCENT = 30
_Amount = Annotated[int, limited(minimum=1, maximum=MAX_FEN)]
_Document = Annotated[str, words(2, 200, more=": the title or number of the voucher")]
_Day = Annotated[date, described("When the money moved, this year or last; today by default.")]


class GrantBudget(GovernanceCommand[LedgerReceipt]):
    """Grant a community its work budget, a share of which is reserved for Party-building."""

    method: ClassVar[str] = "grant_budget"
    command_id: UUID
    entry_id: UUID
    community: Code
    amount_fen: _Amount
    document: _Document
    party_percent: Annotated[int, limited(minimum=PARTY_PERCENT, maximum=100)] = PARTY_PERCENT
    day: _Day | None = None


class RecordArrival(GovernanceCommand[LedgerReceipt]):
    """Record that money for a task has arrived. A paused task resumes once it is fully funded."""

    method: ClassVar[str] = "record_arrival"
    command_id: UUID
    entry_id: UUID
    task_id: UUID
    amount_fen: _Amount
    document: _Document
    day: Annotated[date, described("When it arrived; today by default.")] | None = None


class RecordSpending(GovernanceCommand[LedgerReceipt]):
    """Record a payment by your community. For a payment to a person, only the amount is public."""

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
    day: _Day | None = None


class ReturnMoney(GovernanceCommand[LedgerReceipt]):
    """Return a task's unspent money to the department."""

    method: ClassVar[str] = "return_money"
    command_id: UUID
    entry_id: UUID
    task_id: UUID
    amount_fen: _Amount
    document: _Document
    day: _Day | None = None


class ReverseEntry(GovernanceCommand[LedgerReceipt]):
    """Cancel a wrong entry by an opposite one of the same day; both stay in the ledger."""

    method: ClassVar[str] = "reverse_entry"
    command_id: UUID
    entry_id: UUID
    reverses: UUID
    reason: Annotated[str, words(2, 200)]


class PauseTask(GovernanceCommand[TaskReceipt]):
    """Pause a task whose funding is overdue, until the money has arrived."""

    method: ClassVar[str] = "pause_task"
    command_id: UUID
    task_id: UUID
