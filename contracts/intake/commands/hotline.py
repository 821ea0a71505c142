"""Commands on answered questions, the city's tickets and a previous system's cases."""

from datetime import datetime
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, Struct, UnsetType

from contracts.intake.commands.cases import IntakeCommand
from contracts.intake.views.hotline import (
    ColumnMapping,
    HistoricalCase,
    HistoryReceipt,
    QuestionReceipt,
    SheetKind,
    TicketReceipt,
)
from contracts.limits import LONGEST_TEXT, described, limited

_Text = Annotated[str, limited(minLength=1, maxLength=LONGEST_TEXT)]


class RecordQuestion(IntakeCommand[QuestionReceipt]):
    """当场答复: record a question and the answer that was given on the spot. It makes no case."""

    method: ClassVar[str] = "record_question"
    command_id: UUID
    question_id: UUID
    text: _Text
    answer: _Text
    caller: Annotated[UUID, described("Who asked, as the `caller` of a report.")] | None = None
    shared: Annotated[bool, described("Offer both texts to the hotline and to every window.")] = False


class WithdrawQuestion(IntakeCommand[QuestionReceipt]):
    """Mark an answered question as wrong. It stays on record, and its answer is no longer offered."""

    method: ClassVar[str] = "withdraw_question"
    command_id: UUID
    question_id: UUID


class Renumbering(Struct, frozen=True, kw_only=True):
    """A case that was imported under a wrong number, and the right one."""

    case_id: UUID
    ticket: str


class ImportTicket(IntakeCommand[TicketReceipt]):
    """Make a case of a ticket of the city's 12345 platform, unless that ticket has one.

    With `displaces`, the case that has this number by mistake gets its right one in the same step.
    """

    method: ClassVar[str] = "import_ticket"
    worked_out: ClassVar[tuple[str, ...]] = ("place_in_doubt",)
    command_id: UUID
    case_id: UUID
    ticket: str
    due_at: datetime | None
    occurred_at: datetime | None
    grid: str
    text: str
    address: str
    caller: UUID | None
    confidential: bool
    place_in_doubt: bool | UnsetType = UNSET
    displaces: Renumbering | UnsetType = UNSET


class ChangeTicketDeadline(IntakeCommand[TicketReceipt]):
    """Take over the city's new deadline of a ticket; the former one stays on record."""

    method: ClassVar[str] = "change_ticket_deadline"
    command_id: UUID
    ticket: str
    due_at: datetime


class RememberColumns(IntakeCommand[ColumnMapping]):
    """Keep the column mapping of a kind of spreadsheet for the next file."""

    method: ClassVar[str] = "remember_columns"
    command_id: UUID
    kind: SheetKind
    columns: dict[str, str]


class AddHistory(IntakeCommand[HistoryReceipt]):
    """Add a part of a file of historical cases; those whose number is known stay as they are."""

    method: ClassVar[str] = "add_history"
    command_id: UUID
    import_id: UUID
    cases: tuple[HistoricalCase, ...]


class RemoveHistory(IntakeCommand[HistoryReceipt]):
    """Delete the historical cases that one file has added. The import stays listed as removed."""

    method: ClassVar[str] = "remove_history"
    command_id: UUID
    import_id: UUID
