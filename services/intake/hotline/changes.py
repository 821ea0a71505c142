"""Adds the sentences and the address that the city has changed in a known ticket to its case.

Intake compares them, because the hotline may not read a confidential case.
"""

import re
from collections.abc import Collection

from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.data.sql import equals_any
from chassis.data.unit_of_work import UnitOfWork
from chassis.folding import fold_text
from chassis.masking import MASK
from chassis.principal import Principal
from chassis.processing.commands import command
from chassis.refusal import Forbidden
from contracts.intake.commands.hotline import AddTicketChanges
from contracts.intake.titles import split_title
from contracts.intake.views.erasure import BLACK
from contracts.intake.views.hotline import REMARKS, TicketReceipt, normalise_ticket_number
from contracts.limits import MAX_TEXT_LENGTH
from contracts.vocabulary import Role
from services.intake.case.lifecycle.guards import MAX_ADDITIONS
from services.intake.case.model.case import Case
from services.intake.case.model.states import STILL_OPEN, State
from services.intake.case.store import reads
from services.intake.case.store.saving import load_for_command
from services.intake.hotline.returns import BEFORE_REASON, add_city_words
from services.intake.hotline.tickets import Ticket, Tickets, load_ticket, mark_address, tickets

_BEFORE_WORDS, _BEFORE_ADDRESS = "市12345更新内容：", "市12345更新地址："
_ENDS = "。；！？;!?"
_SENTENCE = re.compile(f"[^{_ENDS}]+[{_ENDS}]?")
_LONGEST_SENTENCE = MAX_TEXT_LENGTH - len(_BEFORE_WORDS) - 1


def add_changes(command: AddTicketChanges, uow: UnitOfWork) -> TicketReceipt:
    """Add what is new in a ticket's row to its case. Raises: Forbidden, NotFound."""
    ticket = load_ticket(command.ticket, uow)
    case = load_for_command(uow, ticket.case_id)
    if case.state in STILL_OPEN or case.state is State.MERGED:
        additions = _list_additions(ticket, case, command)
        for text in additions:
            add_city_words(case.case_id, text, command.command_id, uow)
        if _BEFORE_ADDRESS + command.address in additions:
            marks = (*ticket.address_marks, mark_address(command.address))
            uow.store(Tickets).put(ticket.key, replace(ticket, address_marks=marks))
    return TicketReceipt(case_id=case.case_id, new=False)


def find_changed(database: Database, principal: Principal, wordings: list[AddTicketChanges]) -> set[str]:
    """Return the keys of the tickets whose new wording adds something to their case. Raises: Forbidden."""
    if not principal.has(Role.HOTLINE):
        raise Forbidden
    by_key = {normalise_ticket_number(each.ticket): each for each in wordings}
    with database.reading() as connection:
        found = Tickets.fetch(connection, Tickets.select().where(equals_any(tickets.c.key, by_key)))
        cases = reads.find_cases(connection, [each.case_id for each in found])
    return {each.key for each in found if _list_additions(each, cases[each.case_id], by_key[each.key])}


def _list_additions(ticket: Ticket, case: Case, wording: AddTicketChanges) -> list[str]:
    """Return the additions to a case for the new sentences and the new address in a ticket's wording."""
    title, body = split_title(case.report.text)
    case_texts = [title, body, *(each.text for each in case.report.additions)]
    # If the case has no title, its file was imported without titles, so the title is not compared.
    new_title, new_body = split_title(wording.text)
    sentences = _split_sentences(new_title if title else "") | _split_sentences(new_body)
    # The city's file still has the erased words, which must not come back.
    if not (case.report.text and sentences) or any(
        BLACK in each for each in (*case_texts, case.place.address)
    ):
        return []
    without_labels = (each.removeprefix(_BEFORE_WORDS).removeprefix(BEFORE_REASON) for each in case_texts)
    known = {key for each in without_labels for key in _split_sentences(each)}
    words = "".join(sentence for key, sentence in sentences.items() if not _is_known(key, known))
    additions = [_BEFORE_WORDS + words] if words else []
    is_marked = mark_address(wording.address) in ticket.address_marks
    if not is_marked and _normalise(wording.address) not in _normalise(case.place.address):
        additions.append(_BEFORE_ADDRESS + wording.address)
    return additions[: max(0, MAX_ADDITIONS - len(case.report.additions))]


def _split_sentences(text: str) -> dict[str, str]:
    """Return the sentences of a text, each ending in a punctuation mark, keyed by their normalised form."""
    found = (each.strip() for part in text.split(REMARKS) for each in _SENTENCE.findall(part))
    sentences = {}
    for each in found:
        sentence = each[:_LONGEST_SENTENCE]
        if key := _normalise(sentence):
            sentences[key] = sentence if sentence[-1] in _ENDS else f"{sentence}。"
    return sentences


def _normalise(text: str) -> str:
    return "".join(fold_text(text).split()).rstrip(_ENDS)


def _is_known(sentence: str, known: Collection[str]) -> bool:
    return sentence in known or any(
        _is_masked_form(each, sentence) or _is_masked_form(sentence, each) for each in known
    )


def _is_masked_form(masked: str, plain: str) -> bool:
    """Return whether `masked` is the sentence `plain` with one name masked."""
    parts = masked.split(MASK)
    # Try each mask in turn as the one that stands for a name of two to four characters.
    for at in range(1, len(parts)):
        before, after = MASK.join(parts[:at]), MASK.join(parts[at:])
        with_any_name = f"{re.escape(before)}.{{2,4}}{re.escape(after)}"
        if (before or after) and re.fullmatch(with_any_name, plain):
            return True
    return False


COMMANDS = (command(AddTicketChanges, add_changes),)
