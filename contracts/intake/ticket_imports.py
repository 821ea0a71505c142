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
    """The ticket number and text of a row of the city's file, by which intake looks for its case.

    A ticket that the city sends back may have a suffix on its number, as in `123-重办`. `base` is the number
    without the suffix, or None if it has none. `names_return` is true if the suffix is a word for sending
    back, and `is_marked` if another cell says that the ticket was sent back.
    """

    number: str
    text: str
    base: str | None = None
    names_return: bool = False
    is_marked: bool = False


class RowMatch(msgspec.Struct, frozen=True, kw_only=True):
    """The existing case that a row matches; `case_id` is None if there is none.

    - `has_suffix`: the city has sent the ticket back, and it was found by its number without the suffix.
    - `other_text`: the case's excerpt if the row is another matter under the same number, and else None.
    - `is_unchanged`: the row has the same text as the case's ticket.
    - `has_ended`: the case already has an outcome.
    """

    case_id: UUID | None = None
    has_suffix: bool = False
    other_text: str | None = None
    is_unchanged: bool = False
    has_ended: bool = False


class MatchRows(IntakeQuery[list[RowMatch]]):
    """The existing case of each row of the city's file, in the order of the rows."""

    method: ClassVar[str] = "match_ticket_rows"
    rows: tuple[RowWords, ...]


class RowOutline(msgspec.Struct, frozen=True, kw_only=True):
    """The facts about a row that are needed to compare it with the other rows of its file.

    - `is_return`: the row says that the city has sent the ticket back.
    - `quoted`: the numbers in the row that may be those of other tickets.
    - `with_danger`: the match after dangers from other cells were added to the text; None without a danger.
    - `own_digests`, `stray_digests`: hashes of the passages that describe a danger, which show whether it was
      raised before. The first apply if the row is accepted as its number's ticket, the second if not.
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
    """A row that the gateway has to send to intake, as a new ticket or because it describes a danger.

    - `owner`: the row that is accepted as the ticket with this `number`, usually this one; None if none is.
    - `is_new`: the row has no case yet.
    - `displaces`: the renumbering of a case that wrongly holds this ticket number, if there is one.
    - `quotes`: the numbers of the other tickets that the row refers to.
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
    """What a row of the city's file says, for comparing it with its ticket's case.

    - `plain_text`: `text` without the dangers that were added from other cells; None if the row has no
      danger.
    - `sent_back`: the row's notice that the city has sent the ticket back, if it has one.
    - `is_new`: the case under this number belongs to another ticket, so the row is not compared with it.
    """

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
    """What a row changes in its ticket. A field is None if there is no such change.

    The first four fields after `row` are the commands to send. The others go into the import's report:
    `unclear_return` is a return that may not come from the city, and so is not applied. `is_postponed` says
    that the case has ended, but the row has a later deadline than the ticket ever had.
    """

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
