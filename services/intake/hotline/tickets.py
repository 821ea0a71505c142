"""Tickets of the city's 12345 platform. Each becomes one of the hotline's cases, once."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.data.engine import Database
from chassis.data.store import Change
from chassis.data.table_store import TableJournal, TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound
from contracts.intake.commands.cases import ReportCase
from contracts.intake.commands.hotline import ChangeTicketDeadline, ImportTicket, UpdateTicket
from contracts.intake.hotline_queries import FindTickets, GetTicketCaller
from contracts.intake.titles import add_title, build_headline, split_title
from contracts.intake.views.cases import Channel, CityDeadlineChange, ReporterToCall
from contracts.intake.views.erasure import BLACK
from contracts.intake.views.hotline import (
    WITH_RESULT,
    TicketCase,
    TicketCases,
    TicketReceipt,
    hash_ticket_text,
    normalise_ticket_number,
)
from contracts.intake.views.ticket_returns import ReturnOutcome, ReturnStanding
from contracts.limits import EXCERPT_CHARACTERS
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import (
    OF_OTHER_RESIDENTS,
    Access,
    find_disclosure,
    hide_unreadable,
)
from services.intake.case.handlers.confidentiality import mark_for_caller
from services.intake.case.handlers.loop import report
from services.intake.case.lifecycle.procedure_guards import result_stands
from services.intake.case.model.absence import get_reporter_to_contact
from services.intake.case.model.case import Case
from services.intake.case.model.errors import PhoneWithheld
from services.intake.case.model.states import STILL_OPEN, State
from services.intake.case.model.validation import clean_text
from services.intake.case.steps.later_danger import is_live
from services.intake.case.store import reads
from services.intake.case.store.repository import OF_CASE
from services.intake.case.store.saving import load_for_command
from services.intake.hotline.deadlines import advance_deadline
from services.intake.reference.repository import PlaceStore, filter_valid_codes
from services.visibility import get_visibility

metadata = sa.MetaData()

tickets = sa.Table(
    "city_ticket",
    metadata,
    sa.Column("key", sa.Text, primary_key=True),
    sa.Column("number", sa.Text, nullable=False),
    sa.Column("case_id", sa.UUID, nullable=False, unique=True),
    sa.Column("due_at", TIMESTAMP(timezone=True)),
    sa.Column("changes", JSONB, nullable=False, server_default="[]"),
    sa.Column("former_numbers", JSONB, nullable=False, server_default="[]"),
    sa.Column("urgency", sa.Text, nullable=False, server_default=""),
    sa.Column("source", sa.Text, nullable=False, server_default=""),
    sa.Column("kind", sa.Text, nullable=False, server_default=""),
    sa.Column("received_at", TIMESTAMP(timezone=True)),
    sa.Column("returns", JSONB, nullable=False, server_default="[]"),
    sa.Column("address_marks", JSONB, nullable=False, server_default="[]"),
    # One more each time that the city returns the ticket. Each round needs a reply of its own.
    sa.Column("round", sa.Integer, nullable=False, server_default="1"),
    # Equals `round` once the case has ended and its reply is confirmed.
    sa.Column("settled_round", sa.Integer, nullable=False, server_default="0"),
)

links = sa.Table(
    "ticket_link",
    metadata,
    sa.Column("case_id", sa.UUID, primary_key=True),
    sa.Column("earlier_id", sa.UUID, primary_key=True),
    sa.Column("is_return", sa.Boolean, nullable=False),
)

# Enough to tell the addresses of one ticket apart, and too little to confirm a guess at one.
_MARK_LENGTH = 4
_OF_CASE = "WHERE case_id = %(case_id)s"
_NUMBERED = "WHERE key = ANY(%(keys)s::text[]) ORDER BY due_at, key"
# A merged case is open for as long as the case at the end of its chain of merges.
UNFINISHED = """
WITH RECURSIVE unfinished AS (
    SELECT case_id FROM cases WHERE closed_at IS NULL AND aside_at IS NULL
    UNION SELECT merged.case_id
    FROM cases AS merged JOIN unfinished ON merged.master_id = unfinished.case_id
) SELECT case_id FROM unfinished
"""


class DeadlineChange(CityDeadlineChange, frozen=True, kw_only=True):
    """A change of the city's deadline, with the account that imported it."""

    by: UUID | None


class Return(msgspec.Struct, frozen=True, kw_only=True):
    """A return of a ticket by the city.

    `number` is the ticket number under which it came back. `addition` is the index of the case's addition
    that holds the reason. `rejected` is the case and the cycle whose result was sent back, if there was one.
    """

    at: datetime
    by: UUID | None
    number: str
    marks: tuple[str, ...]
    was_due_at: datetime | None
    addition: int
    rejected: tuple[UUID, int] | None = None


class Link(msgspec.Struct, frozen=True, kw_only=True):
    """Links a case to the one whose ticket it quotes, or whose returned ticket it has taken over."""

    case_id: UUID
    earlier_id: UUID
    is_return: bool = False


class Links(TableJournal[Link], table=links):
    """The links of new cases."""


class Ticket(msgspec.Struct, frozen=True, kw_only=True):
    """What the city says of a case, apart from the caller's words."""

    key: str
    number: str
    case_id: UUID
    due_at: datetime | None
    changes: tuple[DeadlineChange, ...] = ()
    former_numbers: tuple[str, ...] = ()
    urgency: str = ""
    source: str = ""
    kind: str = ""
    received_at: datetime | None = None
    round: int = 1
    returns: tuple[Return, ...] = ()
    address_marks: tuple[str, ...] = ()


class Tickets(TableStore[str, Ticket], table=tickets, lock="UPDATE"):
    """Tickets by `ticket_key`. If two imports run at once, one fails on the key and is retried."""

    def save_many(self, changes: list[Change[str, Ticket]]) -> None:
        """Save tickets, updates first: a renumbered case must give up its old row before getting another."""
        super().save_many([each for each in changes if each.old is not None])
        super().save_many([each for each in changes if each.old is None])


def import_ticket(command: ImportTicket, uow: UnitOfWork) -> TicketReceipt:
    """Report a case for a ticket that has none yet. Raises: Forbidden, and whatever a report raises."""
    if not uow.principal.has(Role.HOTLINE):
        raise Forbidden
    key = normalise_ticket_number(clean_text(command.ticket, "ticket"))
    store = uow.store(Tickets)
    if (known := store.get(key)) is not None and not _renumber(known, command, store):
        return TicketReceipt(case_id=known.case_id, new=False)
    receipt = report(build_report(command, now=uow.now), uow)
    attach(command, command.case_id, uow)
    return TicketReceipt(case_id=command.case_id, new=True, danger=receipt.danger is True)


def attach(command: ImportTicket, case_id: UUID, uow: UnitOfWork) -> None:
    """Give a case its ticket, and link it to the tickets that it quotes."""
    number, urgency = clean_text(command.ticket, "ticket"), clean_text(command.urgency or "", "urgency")
    ticket = Ticket(
        key=normalise_ticket_number(number),
        number=number,
        case_id=case_id,
        due_at=command.due_at,
        urgency=urgency,
        source=clean_text(command.source or "", "source"),
        kind=clean_text(command.kind or "", "kind"),
        received_at=command.occurred_at,
        address_marks=(mark_address(command.address),),
    )
    quoted = (uow.store(Tickets).get(normalise_ticket_number(each)) for each in command.quotes or ())
    for earlier_id in {each.case_id for each in quoted if each} - {case_id}:
        uow.store(Links).append(Link(case_id=case_id, earlier_id=earlier_id))
    uow.store(Tickets).put(ticket.key, ticket)
    advance_deadline(load_for_command(uow, case_id), ticket.due_at, uow)


def mark_address(address: str) -> str:
    """Return a short hash by which the city's address is recognised after the case's has been corrected."""
    return hash_ticket_text(address)[:_MARK_LENGTH]


def build_report(command: ImportTicket, *, now: datetime) -> ReportCase:
    """Convert a ticket to the command with which the hotline reports it."""
    return ReportCase(
        command_id=command.command_id,
        case_id=command.case_id,
        grid=command.grid,
        text=add_title(command.title or "", command.text),
        address=command.address,
        occurred_at=min(command.occurred_at or now, now),
        channel=Channel.HOTLINE,
        caller=command.caller,
        anonymous=command.caller is None,
        confidential=command.confidential,
        place_in_doubt=command.place_in_doubt,
        mention=command.mention,
    )


def _renumber(known: Ticket, command: ImportTicket, store: Tickets) -> bool:
    """Give a ticket its correct number, because an imported ticket takes its present one.

    Returns whether the ticket was renumbered. It is not if the correct number is already in use.
    """
    if command.displaces is msgspec.UNSET or command.displaces.case_id != known.case_id:
        return False
    number = clean_text(command.displaces.ticket, "ticket")
    key = normalise_ticket_number(number)
    former = (*known.former_numbers, known.number)
    if store.get(key) is not None:
        return False
    store.put(key, msgspec.structs.replace(known, key=key, number=number, former_numbers=former))
    return True


def change_deadline(command: ChangeTicketDeadline, uow: UnitOfWork) -> TicketReceipt:
    """Copy the city's deadline to a ticket, if it differs. Raises: Forbidden, NotFound."""
    ticket = load_ticket(command.ticket, uow)
    if ticket.due_at != command.due_at:
        change = DeadlineChange(at=uow.now, was_due_at=ticket.due_at, by=uow.principal.account)
        changed = msgspec.structs.replace(ticket, due_at=command.due_at, changes=(*ticket.changes, change))
        uow.store(Tickets).put(ticket.key, changed)
    return TicketReceipt(case_id=ticket.case_id, new=False)


def update_ticket(command: UpdateTicket, uow: UnitOfWork) -> TicketReceipt:
    """Copy the city's urgency and confidentiality to a ticket. Raises: Forbidden, NotFound."""
    ticket = load_ticket(command.ticket, uow)
    if command.confidential:
        mark_for_caller(ticket.case_id, uow)
    if urgency := clean_text(command.urgency, "urgency"):
        uow.store(Tickets).put(ticket.key, msgspec.structs.replace(ticket, urgency=urgency))
    return TicketReceipt(case_id=ticket.case_id, new=False)


def load_ticket(number: str, uow: UnitOfWork) -> Ticket:
    """Lock a ticket for the hotline. Raises: Forbidden, NotFound."""
    if not uow.principal.has(Role.HOTLINE):
        raise Forbidden
    ticket = uow.store(Tickets).get(normalise_ticket_number(number))
    if ticket is None:
        raise NotFound
    return ticket


def find_tickets(database: Database, principal: Principal, query: FindTickets) -> TicketCases:
    """Return the tickets with these numbers. Raises: Forbidden."""
    check_reader(principal)
    keys = [normalise_ticket_number(each) for each in query.tickets if "\0" not in each]
    with database.reading() as connection:
        return build_views(connection, Tickets.read(connection, _NUMBERED, {"keys": keys}), principal)


def get_ticket_caller(database: Database, principal: Principal, query: GetTicketCaller) -> ReporterToCall:
    """Return a ticket's caller. Raises: Forbidden, NotFound, PhoneWithheld, ReporterUnknown."""
    if not principal.has(Role.HOTLINE):
        raise Forbidden
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        if case is None or not Tickets.read(connection, _OF_CASE, {"case_id": query.case_id}):
            raise NotFound
    if case.confidential or not case.unsigned:
        raise PhoneWithheld
    return ReporterToCall(account_id=get_reporter_to_contact(case), number=case.number)


def check_reader(principal: Principal) -> None:
    """Check that the caller may read tickets. Raises: Forbidden."""
    if not principal.has(Role.HOTLINE, Role.DISPATCHER):
        raise Forbidden


def build_views(connection: Connection, found: Sequence[Ticket], principal: Principal) -> TicketCases:
    """Return the tickets that the caller may see, each with the state of its case."""
    cases = reads.find_cases(connection, [each.case_id for each in found])
    main_ids = {case_id: reads.find_main_id(connection, case) or case_id for case_id, case in cases.items()}
    cases |= reads.find_cases(connection, set(main_ids.values()) - cases.keys())
    corrections = defaultdict[UUID, list[str]](list)
    for entry in reads.list_result_corrections(connection, main_ids.values()):
        main = cases[entry.case_id]
        if entry.cycle == main.work.cycle and find_disclosure(principal, main) is not None:
            corrections[main.case_id].append(entry.detail["text"])
    views = []
    for each in found:
        if not get_visibility(principal).sees(cases[each.case_id].access_scope):
            continue
        main = cases[main_ids[each.case_id]]
        views.append(_build_view(each, cases[each.case_id], main, principal, corrections[main.case_id]))
    return TicketCases(items=tuple(views))


def _build_view(
    ticket: Ticket, case: Case, main: Case, principal: Principal, corrections: list[str]
) -> TicketCase:
    disclosure = find_disclosure(principal, case) or OF_OTHER_RESIDENTS
    seen = hide_unreadable(case, disclosure)
    withheld = disclosure.access is not Access.ORIGINAL
    is_open = not (withheld or case.confidential or main.confidential)
    body = split_title(seen.report.text)[1]
    return TicketCase(
        ticket=ticket.number,
        due_at=ticket.due_at,
        case_id=case.case_id,
        number=case.number,
        excerpt=body[:EXCERPT_CHARACTERS],
        headline=build_headline(seen.report.text),
        handled_as=main.case_id,
        state=main.state,
        lead=main.work.lead,
        refusal=main.ending.refusal,
        closed_at=main.ending.closed_at,
        # The score of a main case is another reporter's.
        score=case.ending.score,
        corrections=tuple(corrections),
        danger=is_live(main),
        certain=main.certain if is_live(main) else msgspec.UNSET,
        withheld=withheld,
        # The city's file still has the erased words, which must not be offered as a new wording.
        text_digest=None if withheld or BLACK in seen.report.text else hash_ticket_text(body),
        confidential=case.confidential or msgspec.UNSET,
        urgency=ticket.urgency or msgspec.UNSET,
        category=(is_open and main.classification.category) or msgspec.UNSET,
        meaning=main.meaning if is_open and main.classification.category else msgspec.UNSET,
        grid=main.place.grid if is_open else msgspec.UNSET,
        returns=build_standing(ticket, case, main),
        is_rejected=any(each.rejected == (main.case_id, main.work.cycle) for each in ticket.returns),
    )


def build_standing(ticket: Ticket, case: Case, main: Case) -> ReturnStanding:
    """Return a ticket's history of returns, and what a further return would do to its case."""
    returned = [each.was_due_at for each in ticket.returns]
    changed = [each.was_due_at for each in ticket.changes]
    earlier = [
        each.was_due_at for each in ticket.changes if ticket.returns and each.at < ticket.returns[-1].at
    ]
    return ReturnStanding(
        outcome=_choose_outcome(case, main),
        has_ended=main.state in WITH_RESULT or main.ending.aside_at is not None,
        times=len(ticket.returns),
        marks=tuple(mark for each in ticket.returns for mark in each.marks),
        former_due_ats=tuple(filter(None, (*returned, *earlier))),
        latest_due_at=max(filter(None, (ticket.due_at, *returned, *changed)), default=None),
    )


def _choose_outcome(case: Case, main: Case) -> ReturnOutcome:
    # The hotline replies as soon as there is a result, so the city may reject it before the case closes.
    if main.state in STILL_OPEN and main.state not in WITH_RESULT:
        return ReturnOutcome.ADDED
    if case.state is State.MERGED:
        return ReturnOutcome.SEPARATED
    if case.ending.aside_at is not None:
        return ReturnOutcome.RESTORED
    can_reopen = case.state is not State.ARCHIVED and not result_stands(case)
    return ReturnOutcome.REOPENED if can_reopen else ReturnOutcome.NEW_CASE


COMMANDS = (
    command(
        ImportTicket,
        import_ticket,
        loads=(
            (Tickets, lambda command: normalise_ticket_number(command.ticket.replace("\0", ""))),
            OF_CASE,
            (PlaceStore, lambda command: filter_valid_codes(command.grid)),
        ),
    ),
    command(ChangeTicketDeadline, change_deadline),
    command(UpdateTicket, update_ticket),
)
QUERIES = (
    answer(FindTickets, find_tickets),
    answer(GetTicketCaller, get_ticket_caller),
)
