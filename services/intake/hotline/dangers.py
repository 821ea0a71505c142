"""Reports the dangers to life in the city's tickets to the dispatchers, each only once."""

import re
from collections.abc import Sequence
from datetime import timedelta
from uuid import UUID

import msgspec
import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.envelope import uuid7
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.hotline import ImportTicket, RaiseTicketDanger
from contracts.intake.hotline_queries import RecogniseDangers
from contracts.intake.titles import split_title
from contracts.intake.views.erasure import BLACK
from contracts.intake.views.hotline import REMARKS, TicketReceipt, normalise_ticket_number
from contracts.limits import MAX_TEXT_LENGTH
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import Role
from services.intake.case.handlers import later_words
from services.intake.case.handlers.confidentiality import mark_for_caller
from services.intake.case.handlers.loop import report
from services.intake.case.lifecycle.guards import MAX_ADDITIONS
from services.intake.case.lifecycle.permissions import list_roles
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, State, Step
from services.intake.case.steps.later_danger import is_live
from services.intake.case.store.saving import load_for_command
from services.intake.hotline import case_view, tickets
from services.intake.recognition.repository import get_recogniser, load_recogniser
from services.intake.reference.repository import find_area

# Later than this, the same words under a new number are another emergency.
_CORRECTED_WITHIN = timedelta(days=1)

raised_dangers = sa.Table(
    "ticket_danger",
    tickets.metadata,
    sa.Column("digest", sa.Text, primary_key=True),
    sa.Column("case_id", sa.UUID, nullable=False),
)


class RaisedDanger(msgspec.Struct, frozen=True, kw_only=True):
    """A danger that was already reported from a ticket, and its case.

    Its key is the digest of a passage, or the fingerprint of a row without a number.
    """

    digest: str
    case_id: UUID


class RaisedDangers(TableStore[str, RaisedDanger], table=raised_dangers, lock="UPDATE"):
    """Raised dangers by digest. If two imports run at once, one fails on the key and is retried."""


def raise_danger(command: RaiseTicketDanger, uow: UnitOfWork) -> TicketReceipt:
    """Report those dangerous passages of a ticket's row that were not reported before.

    Raises: Forbidden, and whatever a report raises.
    """
    _check_hotline(uow.principal)
    store = uow.store(RaisedDangers)
    raised = {digest: found for digest in command.passages if (found := store.get(digest))}
    fresh = {digest: text for digest, text in command.passages.items() if digest not in raised}
    if raised and not command.owns_number:
        receipt = TicketReceipt(case_id=next(iter(raised.values())).case_id, new=False)
    else:
        receipt = (
            _get_or_report_numbered(command, uow)
            if command.owns_number
            else _get_or_report_unnumbered(command, uow)
        )
    case = load_for_command(uow, receipt.case_id)
    fresh = {digest: text for digest, text in fresh.items() if not _was_blacked_out(text, case)}
    if not receipt.danger:
        for text in _join_passages([each for each in fresh.values() if not _was_raised(each, case)], uow):
            receipt = replace(
                receipt, case_id=_add_or_report(text, case.case_id, command.row, uow), danger=True
            )
    if command.row.confidential and not case.confidential:
        mark_for_caller(case.case_id, uow)
    for digest in fresh:
        store.put(digest, RaisedDanger(digest=digest, case_id=receipt.case_id))
    return receipt


def _get_or_report_numbered(command: RaiseTicketDanger, uow: UnitOfWork) -> TicketReceipt:
    """Return the case of a numbered ticket, creating the case if there is none.

    If the ticket's row was reported as a danger before it had a number, the ticket is attached to that case.
    """
    row = command.row
    earlier = uow.store(RaisedDangers).get(command.fingerprint)
    if earlier is not None and uow.store(tickets.Tickets).get(normalise_ticket_number(row.ticket)) is None:
        case = load_for_command(uow, earlier.case_id)
        is_recent = is_live(case) or uow.now - case.report.reported_at < _CORRECTED_WITHIN
        if is_recent and case_view.find_city_ticket(uow.connection, case) is None:
            tickets.attach(row, case.case_id, uow)
            return TicketReceipt(case_id=case.case_id, new=True)
    return tickets.import_ticket(row, uow)


def _get_or_report_unnumbered(command: RaiseTicketDanger, uow: UnitOfWork) -> TicketReceipt:
    """Return the case for a row without its own number.

    If the row repeats the number of a ticket at the same place, that ticket's case is returned. Otherwise a
    new case is reported.
    """
    row = command.row
    store = uow.store(RaisedDangers)
    if (known := uow.store(tickets.Tickets).get(normalise_ticket_number(row.ticket))) is not None:
        address = load_for_command(uow, known.case_id).place.address
        is_nowhere = not (row.address or row.mention) and row.grid == UNKNOWN_PLACE
        if is_nowhere or (address and address == row.address):
            return TicketReceipt(case_id=known.case_id, new=False)
    receipt = report(tickets.build_report(row, now=uow.now), uow)
    if store.get(command.fingerprint) is None:
        store.put(command.fingerprint, RaisedDanger(digest=command.fingerprint, case_id=row.case_id))
    return TicketReceipt(case_id=row.case_id, new=True, danger=receipt.danger is True)


def _was_raised(passage: str, case: Case) -> bool:
    """Return whether a passage was already reported as a danger in this case, under another digest."""
    return any(each == passage or each.endswith(f"：{passage}") for each in _list_raised_texts(case))


def _was_blacked_out(passage: str, case: Case) -> bool:
    """Return whether a passage was reported before, and an erasure has since changed its text and digest."""
    ends = (each[-len(passage) :] for each in _list_raised_texts(case))
    # A part that is wholly blacked out would match any new danger.
    partly_black = (each for each in ends if BLACK in each and each.strip(BLACK))
    return any(re.fullmatch(re.escape(each).replace(BLACK, "."), passage, re.DOTALL) for each in partly_black)


def _list_raised_texts(case: Case) -> list[str]:
    """Return the parts of a case's texts, if the case was ever reported as a danger."""
    said = (
        *split_title(case.report.text),
        case.place.address,
        *(each.text for each in case.report.additions),
    )
    return [] if case.danger.status is None else [part for each in said for part in each.split(REMARKS)]


def _join_passages(passages: Sequence[str], uow: UnitOfWork) -> Sequence[str]:
    """Join passages into one text, unless the result would be too long or not be recognised as a danger."""
    text = REMARKS.join(passages)
    return [text] if len(text) <= MAX_TEXT_LENGTH and get_recogniser(uow).recognise(text) else passages


def _add_or_report(text: str, case_id: UUID, row: ImportTicket, uow: UnitOfWork) -> UUID:
    """Add a text to a case, or report it as a new case at the same place; return the case with the text."""
    case = load_for_command(uow, case_id)
    if _takes_additions(case):
        later_words.add_text(AddText(command_id=row.command_id, case_id=case_id, text=text), uow)
        case = load_for_command(uow, case_id)
        linked = (case, *(load_for_command(uow, each) for each in case.split_with))
        return next(filter(is_live, linked), case).case_id
    second = replace(
        row,
        case_id=uuid7(),
        text=_join_passages([text, f"原案件 {case.number}"], uow)[0],
        title="",
        occurred_at=None,
        grid=case.place.grid if case.is_placed and find_area(uow, case.place.grid) else row.grid,
        mention=case.place.mention or (msgspec.UNSET if case.is_placed else row.mention),
        address=case.place.address or row.address,
        caller=row.caller or case.report.reporter_id,
        confidential=row.confidential or case.confidential,
    )
    return report(tickets.build_report(second, now=uow.now), uow).case_id


def _takes_additions(case: Case) -> bool:
    return (
        case.state not in {State.CANCELLED, State.ARCHIVED}
        and By.HOTLINE in list_roles(case, Step.ADD_TEXT)
        and len(case.report.additions) < MAX_ADDITIONS
    )


def recognise_dangers(database: Database, principal: Principal, query: RecogniseDangers) -> tuple[int, ...]:
    """Return the positions of the texts that describe a danger. Raises: Forbidden."""
    if not principal.has(Role.RESIDENT, Role.GRID_WORKER, Role.CLERK, Role.HOTLINE):
        raise Forbidden
    with database.reading() as connection:
        recogniser = load_recogniser(connection, to_local_day(cell_now(connection)))
    return tuple(at for at, text in enumerate(query.texts) if recogniser.recognise(text[:MAX_TEXT_LENGTH]))


def find_raised(database: Database, principal: Principal, digests: list[str]) -> set[str]:
    """Return the digests of the passages that were already reported as dangers. Raises: Forbidden."""
    _check_hotline(principal)
    with database.reading() as connection:
        return set(RaisedDangers.find(connection, digests))


def _check_hotline(principal: Principal) -> None:
    if not principal.has(Role.HOTLINE):
        raise Forbidden


COMMANDS = (command(RaiseTicketDanger, raise_danger),)
QUERIES = (answer(RecogniseDangers, recognise_dangers),)
