"""Dangers to life in the city's tickets. Each reaches the dispatchers once, as a report or an addition."""

import re
from collections.abc import Sequence
from datetime import timedelta
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.envelope import uuid7
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.hotline import ImportTicket, RaiseTicketDanger
from contracts.intake.guessed_place import GUESSED
from contracts.intake.hotline_queries import FindRaisedDangers, RecogniseDangers
from contracts.intake.views.erasure import BLACK
from contracts.intake.views.hotline import REMARKS, TicketReceipt, normalise_ticket_number
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Role
from services.intake.case import handlers, later_word_handlers, reads
from services.intake.case.case import Case
from services.intake.case.confidentiality_handlers import mark_for_caller
from services.intake.case.guards import MAX_ADDITIONS
from services.intake.case.permissions import list_roles
from services.intake.case.persistence import load_for_command
from services.intake.case.states import By, State, Step
from services.intake.case.steps.later_danger import is_live
from services.intake.danger.repository import current_recogniser, recogniser_of
from services.intake.hotline import tickets
from services.intake.reference.repository import grid_of

# Later than this, the same words under a new number are another emergency.
_CORRECTED_WITHIN = timedelta(days=1)

raised_dangers = sa.Table(
    "ticket_danger",
    tickets.metadata,
    sa.Column("digest", sa.Text, primary_key=True),
    sa.Column("case_id", sa.UUID, nullable=False),
)


class RaisedDanger(msgspec.Struct, frozen=True, kw_only=True):
    """The digest of a passage, or the fingerprint of a row without a number, and the case that has it."""

    digest: str
    case_id: UUID


class RaisedDangers(TableStore[str, RaisedDanger], table=raised_dangers, lock="UPDATE"):
    """Raised dangers by digest. Of two imports at once, one fails on the key and is run again."""


def raise_danger(command: RaiseTicketDanger, uow: UnitOfWork) -> TicketReceipt:
    """Raise the passages of a row that are new. Raises: Forbidden, and what a report raises."""
    _check_hotline(uow.principal)
    store = uow.store(RaisedDangers)
    raised = {digest: found for digest in command.passages if (found := store.get(digest))}
    fresh = {digest: text for digest, text in command.passages.items() if digest not in raised}
    if raised and not command.owns_number:
        receipt = TicketReceipt(case_id=next(iter(raised.values())).case_id, new=False)
    else:
        receipt = _numbered_case(command, uow) if command.owns_number else _unnumbered_case(command, uow)
    case = load_for_command(uow, receipt.case_id)
    fresh = {digest: text for digest, text in fresh.items() if not _was_blacked_out(text, case)}
    if not receipt.danger:
        for text in _joined([each for each in fresh.values() if not _was_raised(each, case)], uow):
            receipt = replace(receipt, case_id=_pass_on(text, case.case_id, command.row, uow), danger=True)
    if command.row.confidential and not case.confidential:
        mark_for_caller(case.case_id, uow)
    for digest in fresh:
        store.put(digest, RaisedDanger(digest=digest, case_id=receipt.case_id))
    return receipt


def _numbered_case(command: RaiseTicketDanger, uow: UnitOfWork) -> TicketReceipt:
    """Return the case of a ticket, which may be the one that its row got while it had no number."""
    row, earlier = command.row, uow.store(RaisedDangers).get(command.fingerprint)
    if earlier is not None and uow.store(tickets.Tickets).get(normalise_ticket_number(row.ticket)) is None:
        case = load_for_command(uow, earlier.case_id)
        is_recent = is_live(case) or uow.now - case.reported_at < _CORRECTED_WITHIN
        if is_recent and reads.city_ticket_of(uow.connection, case) is None:
            tickets.attach(row, case.case_id, uow)
            return TicketReceipt(case_id=case.case_id, new=True)
    return tickets.import_ticket(row, uow)


def _unnumbered_case(command: RaiseTicketDanger, uow: UnitOfWork) -> TicketReceipt:
    """Return the case of the ticket whose number a row repeats at the same place, or else a new one."""
    row, store = command.row, uow.store(RaisedDangers)
    if (known := uow.store(tickets.Tickets).get(normalise_ticket_number(row.ticket))) is not None:
        address = load_for_command(uow, known.case_id).address
        if row.address == GUESSED or (
            address and address in {row.address, row.address.removesuffix(f" {GUESSED}")}
        ):
            return TicketReceipt(case_id=known.case_id, new=False)
    receipt = handlers.report(tickets.report_of(row, now=uow.now), uow)
    if store.get(command.fingerprint) is None:
        store.put(command.fingerprint, RaisedDanger(digest=command.fingerprint, case_id=row.case_id))
    return TicketReceipt(case_id=row.case_id, new=True, danger=receipt.danger is True)


def _was_raised(passage: str, case: Case) -> bool:
    """Return whether the dispatchers have had these words as a danger, though not under this digest."""
    return any(each == passage or each.endswith(f"：{passage}") for each in _raised_parts(case))


def _was_blacked_out(passage: str, case: Case) -> bool:
    """Return whether these words were raised, and have lost a part and their digest to an erasure since."""
    ends = (each[-len(passage) :] for each in _raised_parts(case))
    # What is all black would match any new danger.
    partly_black = (each for each in ends if BLACK in each and each.strip(BLACK))
    return any(re.fullmatch(re.escape(each).replace(BLACK, "."), passage, re.DOTALL) for each in partly_black)


def _raised_parts(case: Case) -> list[str]:
    said = (case.text, case.address, *(each.text for each in case.additions))
    return [] if case.danger.status is None else [part for each in said for part in each.split(REMARKS)]


def _joined(passages: Sequence[str], uow: UnitOfWork) -> Sequence[str]:
    """Return passages as one text, unless that is too long or hides the danger."""
    text = REMARKS.join(passages)
    return [text] if len(text) <= MAX_TEXT_LENGTH and recogniser_of(uow).recognise(text) else passages


def _pass_on(text: str, case_id: UUID, row: ImportTicket, uow: UnitOfWork) -> UUID:
    """Add words to a case, or report them at its place if it takes none; return the case of the danger."""
    case = load_for_command(uow, case_id)
    if _takes_additions(case):
        later_word_handlers.add_text(AddText(command_id=row.command_id, case_id=case_id, text=text), uow)
        case = load_for_command(uow, case_id)
        linked = (case, *(load_for_command(uow, each) for each in case.split_with))
        return next(filter(is_live, linked), case).case_id
    second = replace(
        row,
        case_id=uuid7(),
        text=_joined([text, f"原案件 {case.number}"], uow)[0],
        occurred_at=None,
        grid=case.grid if grid_of(uow, case.grid) else row.grid,
        address=case.address or row.address,
        caller=row.caller or case.reporter_id,
        confidential=row.confidential or case.confidential,
    )
    return handlers.report(tickets.report_of(second, now=uow.now), uow).case_id


def _takes_additions(case: Case) -> bool:
    return (
        case.state not in {State.CANCELLED, State.ARCHIVED}
        and By.HOTLINE in list_roles(case, Step.ADD_TEXT)
        and len(case.additions) < MAX_ADDITIONS
    )


def recognise_dangers(database: Database, principal: Principal, query: RecogniseDangers) -> tuple[int, ...]:
    """Return the positions of the texts that tell of a danger. Raises: Forbidden."""
    _check_hotline(principal)
    with database.reading() as connection:
        recogniser = current_recogniser(connection)
    return tuple(at for at, text in enumerate(query.texts) if recogniser.recognise(text[:MAX_TEXT_LENGTH]))


def find_raised(database: Database, principal: Principal, query: FindRaisedDangers) -> tuple[str, ...]:
    """Return the digests that were raised before. Raises: Forbidden."""
    _check_hotline(principal)
    with database.reading() as connection:
        return tuple(RaisedDangers.find(connection, list(query.digests)))


def _check_hotline(principal: Principal) -> None:
    if not principal.has(Role.HOTLINE):
        raise Forbidden


COMMANDS = (command(RaiseTicketDanger, raise_danger),)
QUERIES = (answer(RecogniseDangers, recognise_dangers), answer(FindRaisedDangers, find_raised))
