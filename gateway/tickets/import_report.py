"""The report of an import, which a dry run gives as well."""

from datetime import datetime
from uuid import UUID

import msgspec

from contracts.intake.ticket_imports import RescheduledTicket, ReturnedTicket, RewordedTicket, SheetFault
from contracts.tables import TableMatch


class RowSample(msgspec.Struct, frozen=True, kw_only=True):
    """How one of the first rows was read; `at` is a ticket's deadline.

    `category` and `lead` are the codes that a historical case's words were understood as, if any.
    """

    number: str
    excerpt: str
    address: str
    at: datetime | None = None
    category: str | None = None
    lead: str | None = None


class TicketDanger(msgspec.Struct, frozen=True, kw_only=True):
    """A ticket in which a life may be in danger, and its case."""

    row: int
    ticket: str
    case_id: UUID


class WaitingDanger(msgspec.Struct, frozen=True, kw_only=True):
    """A row whose danger has not reached a dispatcher. `known` is true if its ticket was imported before."""

    row: int
    ticket: str
    excerpt: str
    known: bool


class QuotingTicket(msgspec.Struct, frozen=True, kw_only=True):
    """A new ticket, and the `earlier` ones whose numbers it quotes."""

    row: int
    ticket: str
    earlier: tuple[str, ...]


class SheetReport(msgspec.Struct, frozen=True, kw_only=True):
    """A report on how a spreadsheet was read, and what happened or would happen to its rows.

    `columns` gives the heading of each field, which is one of `headings` or empty. Nothing is imported while
    a field is `missing`.

    Of the `rows`, some are `new`, some were `known`, and some are `faulty`. A dry run cannot tell which
    historical cases are known. `left` counts the rows that were not reached in time. To import them, send the
    file again; for history, pass this answer's `next_start` as `start`.

    `rescheduled` counts the known tickets whose deadline the city has changed. In a dry run, `renumbered` has
    the wrong and the right number of each earlier ticket that the import will correct. `updated` counts the
    known tickets with another urgency, a new request for secrecy, or a change that is added (`reworded`).

    `returned` has the returns that no earlier import has applied, and `linked` the new tickets that are
    linked to earlier ones. `postponed` has the rows that give a finished ticket a later deadline without
    saying that it is returned; their cases stay as they are. So do those of `unclear_returns`: the district
    has refused, withdrawn or sent back these tickets, so the return in the row may be its own.

    A dry run lists the `deadline_changes`.

    A row in which a life may be in danger is imported first, and gets `warnings` instead of `faults`. It is
    listed in `dangers` if this request has raised the danger, and in `waiting_dangers` until then. Other rows
    get `warnings` for the optional cells that were left out. `unlisted_faults` and `unlisted_warnings` count
    those beyond the first 2,000 of each.
    """

    headings: tuple[str, ...]
    columns: dict[str, str]
    missing: tuple[str, ...]
    rows: int
    new: int = 0
    known: int = 0
    rescheduled: int = 0
    renumbered: dict[str, str] = {}
    reworded: tuple[RewordedTicket, ...] = ()
    faulty: int = 0
    left: int = 0
    next_start: int = 0
    faults: tuple[SheetFault, ...] = ()
    samples: tuple[RowSample, ...] = ()
    dangers: tuple[TicketDanger, ...] = ()
    waiting_dangers: tuple[WaitingDanger, ...] = ()
    warnings: tuple[SheetFault, ...] = ()
    updated: int = 0
    unlisted_faults: int = 0
    unlisted_warnings: int = 0
    match: TableMatch | None = None
    returned: tuple[ReturnedTicket, ...] = ()
    linked: tuple[QuotingTicket, ...] = ()
    postponed: tuple[int, ...] = ()
    unclear_returns: tuple[ReturnedTicket, ...] = ()
    deadline_changes: tuple[RescheduledTicket, ...] = ()
