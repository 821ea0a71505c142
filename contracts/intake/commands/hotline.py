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
    ReturnReceipt,
    SheetKind,
    TicketReceipt,
)
from contracts.intake.views.ticket_replies import MAX_REPLIES_AT_ONCE, MAX_REPLY_LENGTH, ReplyReceipts
from contracts.intake.views.ticket_returns import ReturnNotice
from contracts.limits import MAX_PLACE_LENGTH, MAX_TEXT_LENGTH, Code, described, limited
from contracts.vocabulary import PlaceMention

_Text = Annotated[str, limited(minLength=1, maxLength=MAX_TEXT_LENGTH)]


class RecordQuestion(IntakeCommand[QuestionReceipt]):
    """当场答复: record a question and the answer that was given on the spot.

    A case is created only if the question describes a danger to life.
    """

    method: ClassVar[str] = "record_question"
    worked_out: ClassVar[tuple[str, ...]] = ("mention",)
    command_id: UUID
    question_id: UUID
    text: _Text
    answer: _Text
    caller: Annotated[UUID, described("Who asked, as the `caller` of a report.")] | None = None
    shared: Annotated[
        bool, described("Offer both texts to every desk, unless the question asks for secrecy.")
    ] = False
    grid: (
        Annotated[Code, described("The place, if the caller has given one; used only for a danger.")]
        | UnsetType
    ) = UNSET
    address: (
        Annotated[str, limited(maxLength=MAX_PLACE_LENGTH), described("Kept only for a danger.")] | UnsetType
    ) = UNSET
    mention: PlaceMention | UnsetType = UNSET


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
    """Create a case from a ticket of the city's 12345 platform, unless the ticket already has one.

    If another case was imported under this ticket number by mistake, `displaces` gives that case its correct
    number in the same step. `quotes` are the numbers of earlier tickets, to whose cases it is linked.

    `grid` is the code of a place of any level, or `UNKNOWN_PLACE`.
    """

    method: ClassVar[str] = "import_ticket"
    worked_out: ClassVar[tuple[str, ...]] = ("place_in_doubt", "mention")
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
    mention: PlaceMention | UnsetType = UNSET
    displaces: Renumbering | UnsetType = UNSET
    urgency: str | UnsetType = UNSET
    quotes: tuple[str, ...] | UnsetType = UNSET
    title: str | UnsetType = UNSET
    source: str | UnsetType = UNSET
    kind: str | UnsetType = UNSET


class RaiseTicketDanger(IntakeCommand[TicketReceipt]):
    """Alert the dispatchers to a danger in a row of the city's file, whether its ticket is new or known.

    `passages` are the texts that describe the danger, by digest; each digest raises only one alert.
    `owns_number` is false if the row's number is missing, unreadable or used by another row. The
    `fingerprint` then identifies the case once the number is corrected.
    """

    method: ClassVar[str] = "raise_ticket_danger"
    command_id: UUID
    row: ImportTicket
    passages: dict[str, str]
    owns_number: bool
    fingerprint: str


class UpdateTicket(IntakeCommand[TicketReceipt]):
    """Apply a ticket's new urgency or request for secrecy from the city. An import never removes secrecy."""

    method: ClassVar[str] = "update_ticket"
    command_id: UUID
    ticket: str
    urgency: str
    confidential: bool


class AddTicketChanges(IntakeCommand[TicketReceipt]):
    """Add a ticket's new sentences and new address to its case, unless that has ended."""

    method: ClassVar[str] = "add_ticket_changes"
    command_id: UUID
    ticket: str
    text: str
    address: str


class ChangeTicketDeadline(IntakeCommand[TicketReceipt]):
    """Apply a ticket's new deadline from the city; the former one stays on record."""

    method: ClassVar[str] = "change_ticket_deadline"
    command_id: UUID
    ticket: str
    due_at: datetime


class ReplyEntry(Struct, frozen=True, kw_only=True):
    """The whole text of a reply to the city, with the `basis` and `follows` of the draft that was read."""

    case_id: UUID
    basis: Annotated[str, limited(minLength=1, maxLength=64)]
    follows: Annotated[int, limited(minimum=0)] = 0
    text: Annotated[str, limited(minLength=1, maxLength=MAX_REPLY_LENGTH)]


class ConfirmReplies(IntakeCommand[ReplyReceipts]):
    """Confirm or correct the replies to tickets. Earlier replies stay on record.

    A reply is left out if its ticket's result has changed, or a colleague has replied, since it was read.
    """

    method: ClassVar[str] = "confirm_ticket_replies"
    command_id: UUID
    items: Annotated[tuple[ReplyEntry, ...], limited(minItems=1, maxItems=MAX_REPLIES_AT_ONCE)]


class ReturnTicket(IntakeCommand[ReturnReceipt]):
    """退回重办: apply the city's return of a ticket, unless that return is known.

    `returned_as` is the number in the row, which may have a suffix. `row_text` is used only if a new case is
    needed, and the old one has lost its text.
    """

    method: ClassVar[str] = "return_ticket"
    command_id: UUID
    ticket: str
    returned_as: str
    reason: str
    notice: ReturnNotice
    row_text: str


class RememberColumns(IntakeCommand[ColumnMapping]):
    """Save the column mapping of a kind of spreadsheet, for use with the next file."""

    method: ClassVar[str] = "remember_columns"
    command_id: UUID
    kind: SheetKind
    columns: dict[str, str]


class AddHistory(IntakeCommand[HistoryReceipt]):
    """Import one part of a file of historical cases.

    A case whose number has already been imported is left unchanged.
    """

    method: ClassVar[str] = "add_history"
    command_id: UUID
    import_id: UUID
    cases: tuple[HistoricalCase, ...]


class RemoveHistory(IntakeCommand[HistoryReceipt]):
    """Delete the historical cases that one file has added. The import stays listed as removed."""

    method: ClassVar[str] = "remove_history"
    command_id: UUID
    import_id: UUID
