"""Finds the rows of the city's file in which a life may be in danger, whatever else is wrong with them."""

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from chassis.tables.reader import Line
from contracts.intake.views.hotline import REMARKS, TicketCase, hash_ticket_text, normalise_ticket_number
from contracts.limits import MAX_TEXT_LENGTH
from contracts.states import CaseState
from gateway.emergencies import dangers_among, passages_of
from gateway.tickets import results, rows
from gateway.tickets.rows import SheetCause, SheetFault, TicketRow
from gateway.tickets.secrecy import with_secrecy
from gateway.tickets.sheet import Sheet

_TITLE = re.compile("标题|主题|摘要|title|subject", re.IGNORECASE)
_LONGEST_NAME = 4
_ENDED = results.WITH_RESULT | {CaseState.CANCELLED, CaseState.REFUSED}


class DangerRow(NamedTuple):
    """What can be read of a row, the `passages` that tell of a danger, and its faulty cells."""

    line: Line
    ticket: TicketRow
    passages: tuple[str, ...]
    faults: list[SheetFault]

    @property
    def fingerprint(self) -> str:
        """What identifies the row without its number."""
        return hash_ticket_text(f"{self.ticket.text}|{self.ticket.address}|{self.line.text('reported')}")

    def by_digest(self, *, owns_number: bool) -> dict[str, str]:
        """Return the passages by what identifies them in this and every later file."""
        row = normalise_ticket_number(self.ticket.number) + ("" if owns_number else self.fingerprint)
        return {hash_ticket_text(f"{row}|{each}"): each for each in self.passages}


def find(sheet: Sheet, known: Mapping[str, TicketCase]) -> dict[int, DangerRow]:
    """Return the rows with a danger in any cell, also in columns and rows that are otherwise not read."""
    if not sheet.match.is_settled:
        return {}
    read = {each.number: each for each in sheet.lines}
    lines = [
        read.get(each.number) or with_secrecy(Line(each.number, {}, row=each.cells), sheet.heading)
        for each in sheet.rows[sheet.heading.below :]
    ]
    passages = {line.number: dict(_passages(line, sheet, known)) for line in lines}
    found = dangers_among(text for each in passages.values() for text in each)
    return {
        line.number: _danger_row(line, passages[line.number], found)
        for line in lines
        if not found.isdisjoint(passages[line.number])
    }


def _passages(line: Line, sheet: Sheet, known: Mapping[str, TicketCase]) -> Iterator[tuple[str, str]]:
    """Yield the words of each cell that needs a check, with its heading."""
    headings = {each.position: each.heading for each in sheet.heading.columns}
    ticket, faults = rows.readable_part_of(line)
    case, checked = known.get(normalise_ticket_number(ticket.number)), set[str]()
    if case and case.text_digest == hash_ticket_text(ticket.text) and not (faults or line.differing):
        checked |= {sheet.columns["text"], sheet.columns["remarks"]}
    if case and case.state in _ENDED:
        # The district's own result names the danger that it has dealt with.
        checked |= {sheet.columns["result"], *results.HEADINGS}
    for position, cell in enumerate(line.row):
        heading = headings.get(position, "")
        if cell.text != heading and not (heading and heading in checked):
            # In a row whose cells have slipped, the report may stand where the name should.
            has_slipped = cell is line.cells.get("name") and len(cell.text) > _LONGEST_NAME
            text = rows.without_caller(cell.text, line._replace(cells={}) if has_slipped else line)
            yield from ((each, heading) for each in passages_of(text))


def _danger_row(line: Line, headings: Mapping[str, str], found: set[str]) -> DangerRow:
    """Return a row whose text also has its title and the dangers of its other cells, as remarks."""
    ticket, faults = rows.readable_part_of(line)
    if line.differing:
        faults.append(SheetFault(row=line.number, cause=SheetCause.COLUMNS_DIFFER))
    further = (
        f"{heading or '其他'}：{text}"
        for text, heading in headings.items()
        if text and (text in found or _TITLE.search(heading)) and text not in ticket.text.split(REMARKS)
    )
    ticket = ticket._replace(text=REMARKS.join((ticket.text, *further)).strip()[:MAX_TEXT_LENGTH])
    passages = tuple(each for each in headings if each in found)
    return DangerRow(line._replace(differing=frozenset()), ticket, passages, faults)
