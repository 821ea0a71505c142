"""The queries by which intake decides what an import does with the rows of the city's file.

The texts of a file may not fit into one message. So its rows are matched in parts, planned together by
their outlines, and compared with their cases in parts. No row has the caller's name or phone.
"""

from datetime import datetime
from enum import StrEnum
from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.intake.commands import hotline as commands
from contracts.intake.queries import IntakeQuery
from contracts.intake.views.ticket_returns import ReturnNotice, ReturnOutcome


class SheetCause(StrEnum):
    """Why a row is not imported.

    With `phone`, `no_heading` or an unclear time, the row is still imported, but without that cell.
    With `struck`, it is imported as it is.
    """

    NO_NUMBER = "no_number"
    NUMBER = "number"
    REPEATED = "repeated"
    OTHER_TEXT = "other_text"
    NO_TEXT = "no_text"
    TOO_LONG = "too_long"
    COLUMNS_DIFFER = "columns_differ"
    DUE = "due"
    REPORTED = "reported"
    CLOSED = "closed"
    PHONE = "phone"
    REFUSED = "refused"
    SURPLUS = "surplus"
    NO_HEADING = "no_heading"
    STRUCK = "struck"


class SheetFault(msgspec.Struct, frozen=True, kw_only=True):
    """What is wrong with a row; `value` is what the cell holds, if that helps to put it right."""

    row: int
    cause: SheetCause
    value: str = ""


class RewordedTicket(msgspec.Struct, frozen=True, kw_only=True):
    """A known ticket whose row has new sentences in its `text`, or a new `address`.

    `is_added` is true if they are added to the case, and false if the case has ended.
    """

    row: int
    case_id: UUID
    text: str
    address: str = ""
    is_added: bool = False


class ReturnedTicket(msgspec.Struct, frozen=True, kw_only=True):
    """A ticket that the city has sent back, and what that does. A new ticket has no case in a dry run."""

    row: int
    ticket: str
    case_id: UUID | None
    outcome: ReturnOutcome
    reason: str
    due_at: datetime | None


class RescheduledTicket(msgspec.Struct, frozen=True, kw_only=True):
    """A known ticket whose row has another deadline."""

    row: int
    ticket: str
    was_due_at: datetime | None
    due_at: datetime


class RowWords(msgspec.Struct, frozen=True, kw_only=True):
    """The ticket number and text of a row.

    `base` is the number without its suffix, if it has one. `names_return` is true if the suffix says that the
    city has returned the ticket.
    """

    number: str
    text: str
    base: str | None = None
    names_return: bool = False
    is_marked: bool = False  # as a return, by another cell


class RowMatch(msgspec.Struct, frozen=True, kw_only=True):
    """The existing case that a row matches, if any.

    `has_suffix` is true if the row is a returned ticket, and was matched by its number without the suffix.
    """

    case_id: UUID | None = None
    has_suffix: bool = False
    other_text: str | None = None  # the case's excerpt, if the row is another matter
    is_unchanged: bool = False
    has_ended: bool = False


class MatchRows(IntakeQuery[list[RowMatch]]):
    """The match of each row, in their order."""

    method: ClassVar[str] = "match_ticket_rows"
    rows: tuple[RowWords, ...]


class RowOutline(msgspec.Struct, frozen=True, kw_only=True):
    """The facts about a row that are needed to compare it with the other rows of its file.

    `quoted` are numbers in its text that may be those of other tickets. `with_danger` is the row's match once
    its dangers are added to its text. The digests of those dangers are `own_digests` if the row is accepted
    for its ticket number, and `stray_digests` if it is not.
    """

    row: int
    number: str
    excerpt: str
    match: RowMatch
    fault: SheetFault | None
    is_return: bool
    confidential: bool
    quoted: tuple[str, ...]
    with_danger: RowMatch | None
    own_digests: tuple[str, ...]
    stray_digests: tuple[str, ...]


class PlannedRow(msgspec.Struct, frozen=True, kw_only=True):
    """A row to send as a ticket or as a danger.

    `owner` is the row that was accepted for this ticket number, if any.
    """

    row: int
    number: str
    owner: int | None
    is_new: bool
    displaces: commands.Renumbering | None
    quotes: tuple[str, ...]


class ImportPlan(msgspec.Struct, frozen=True, kw_only=True):
    """What to do with the rows of a file, which are given by their row numbers.

    `accepted` are the rows that count as tickets, and `known` those of them that already have a case. A row
    is `superseded` if another row reports that its ticket was returned. `renumbered` maps wrong ticket
    numbers to the right ones. `entries` are the rows to send, in order.
    """

    accepted: tuple[int, ...]
    known: frozenset[int]
    superseded: frozenset[int]
    confidential: frozenset[int]
    renumbered: dict[str, str]
    entries: tuple[PlannedRow, ...]
    faults: tuple[SheetFault, ...]


class PlanImport(IntakeQuery[ImportPlan]):
    """The plan for all rows of a file."""

    method: ClassVar[str] = "plan_ticket_import"
    rows: tuple[RowOutline, ...]


class ReturnRow(msgspec.Struct, frozen=True, kw_only=True):
    """A row's notice that the city has returned a ticket. `number` is as in the row, with any suffix."""

    number: str
    reason: str
    notice: ReturnNotice


class RowContent(msgspec.Struct, frozen=True, kw_only=True):
    """What a row says. If dangers in other cells were added to its `text`, `plain_text` is without them."""

    row: int
    number: str
    title: str
    text: str
    plain_text: str | None
    address: str
    due_at: datetime | None
    confidential: bool
    urgency: str
    sent_back: ReturnRow | None
    is_new: bool


class TicketChange(msgspec.Struct, kw_only=True):
    """The commands that apply a row to its ticket, and the matching entries of the import's report."""

    row: int
    updating: commands.UpdateTicket | None = None
    returning: commands.ReturnTicket | None = None
    adding: commands.AddTicketChanges | None = None
    rescheduling: commands.ChangeTicketDeadline | None = None
    returned: ReturnedTicket | None = None
    unclear_return: ReturnedTicket | None = None
    reworded: RewordedTicket | None = None
    rescheduled: RescheduledTicket | None = None
    is_postponed: bool = False


class PlanChanges(IntakeQuery[list[TicketChange]]):
    """The changes that rows make to their tickets. The ids of the commands are derived from `key`."""

    method: ClassVar[str] = "plan_ticket_changes"
    key: UUID
    rows: tuple[RowContent, ...]
