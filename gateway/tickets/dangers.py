"""Finds the rows of the city's file in which a life may be in danger, whatever else is wrong with them."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from chassis.tables.reader import Line
from contracts.intake.ticket_imports import RowMatch, SheetCause, SheetFault
from contracts.intake.views.hotline import REMARKS, hash_ticket_text, normalise_ticket_number
from contracts.limits import MAX_TEXT_LENGTH
from gateway.emergencies import find_dangers, split_into_passages
from gateway.tickets import parsing, workbook
from gateway.tickets.parsing import TicketRow
from gateway.tickets.secrecy import mark_secrecy
from gateway.tickets.sheet import Sheet

_MAX_NAME_LENGTH = 4


class DangerRow(NamedTuple):
    """A row that describes a danger: its readable cells, the `passages` about it, and its faulty cells."""

    line: Line
    ticket: TicketRow
    passages: tuple[str, ...]
    faults: list[SheetFault]

    @property
    def fingerprint(self) -> str:
        """A hash of the row's text, address and time, which identifies it without its number."""
        return hash_ticket_text(f"{self.ticket.text}|{self.ticket.address}|{self.line.text('reported')}")

    def index_passages(self, *, owns_number: bool) -> dict[str, str]:
        """Return the passages by a hash that is the same when a later file repeats them."""
        row = normalise_ticket_number(self.ticket.number) + ("" if owns_number else self.fingerprint)
        return {hash_ticket_text(f"{row}|{each}"): each for each in self.passages}


def find(sheet: Sheet, matches: Mapping[int, RowMatch]) -> dict[int, DangerRow]:
    """Return the rows with a danger in any cell, also in columns and rows that are otherwise not read."""
    if not sheet.match.is_settled:
        return {}
    read = {each.number: each for each in sheet.lines}
    lines = [
        read.get(each.number) or mark_secrecy(Line(each.number, {}, row=each.cells), sheet.heading)
        for each in sheet.rows[sheet.heading.below :]
    ]
    passages = {
        line.number: dict(_list_passages_to_check(line, sheet, matches.get(line.number))) for line in lines
    }
    found = find_dangers(text for each in passages.values() for text in each)
    return {
        line.number: _build_danger_row(line, passages[line.number], found)
        for line in lines
        if not found.isdisjoint(passages[line.number])
    }


def _list_passages_to_check(line: Line, sheet: Sheet, match: RowMatch | None) -> Iterator[tuple[str, str]]:
    """Yield the passages of a row that must be checked for a danger, each with its column's heading."""
    headings = {each.position: each.heading for each in sheet.heading.columns}
    checked = set[str]()
    if match and match.is_unchanged and not (line.differing or parsing.read_ticket(line)[1]):
        checked |= {sheet.columns["text"], sheet.columns["remarks"]}
    if match and match.has_ended:
        # The district's own result names the danger that it has dealt with.
        checked |= {sheet.columns["result"], *workbook.HEADINGS}
    for position, cell in enumerate(line.row):
        heading = headings.get(position, "")
        if cell.text != heading and not (heading and heading in checked):
            # In a row whose cells have slipped, the report may stand where the name should.
            has_slipped = cell is line.cells.get("name") and len(cell.text) > _MAX_NAME_LENGTH
            text = parsing.remove_caller(cell.text, line._replace(cells={}) if has_slipped else line)
            yield from ((each, heading) for each in split_into_passages(text))


def _build_danger_row(line: Line, headings: Mapping[str, str], found: set[str]) -> DangerRow:
    """Build a `DangerRow`, appending the dangers in other cells to its text."""
    ticket, faults = parsing.read_ticket(line)
    if line.differing:
        faults.append(SheetFault(row=line.number, cause=SheetCause.COLUMNS_DIFFER))
    further = (
        f"{heading or '其他'}：{text}"
        for text, heading in headings.items()
        if text in found and text not in (ticket.title, *ticket.text.split(REMARKS))
    )
    ticket = ticket._replace(text=REMARKS.join((ticket.text, *further)).strip()[:MAX_TEXT_LENGTH])
    passages = tuple(each for each in headings if each in found)
    return DangerRow(line._replace(differing=frozenset()), ticket, passages, faults)
