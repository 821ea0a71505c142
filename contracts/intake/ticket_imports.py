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
    """A known ticket whose row has a new sentence in its `text` or a new `address`, and its case.

    What is new `is_added` to the case, unless that has ended.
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
    """A row's number and text, and the `base` of a number with a suffix, which may name a return."""

    number: str
    text: str
    base: str | None = None
    names_return: bool = False
    is_marked: bool = False  # as a return, by another cell


class RowMatch(msgspec.Struct, frozen=True, kw_only=True):
    """The case under a row's number, or under its base if it `has_suffix` as a return."""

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
    """What the rules that compare rows need of each. `quoted` may be the numbers of other tickets.

    `with_danger` is the match of the text with the row's dangers added. Their digests depend on whether the
    row owns its number.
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
    """A row to send as a ticket or a danger. `owner` is the row that counts for its number, if any."""

    row: int
    number: str
    owner: int | None
    is_new: bool
    displaces: commands.Renumbering | None
    quotes: tuple[str, ...]


class ImportPlan(msgspec.Struct, frozen=True, kw_only=True):
    """The rows that are `accepted` as tickets, those of them that are `known`, and the `entries` in order.

    A row is `superseded` if another one returns its ticket. `renumbered` has right numbers by wrong ones.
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
    """The return that a row tells of. `number` is the row's own, with any suffix."""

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
    """The commands by which a row changes its ticket, and what the report says of them."""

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
    """The changes in known tickets, and the returns of new ones. The commands' ids derive from `key`."""

    method: ClassVar[str] = "plan_ticket_changes"
    key: UUID
    rows: tuple[RowContent, ...]
