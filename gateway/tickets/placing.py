"""Finds the grids of the rows that are to be imported. Pure."""

from collections.abc import Mapping
from typing import NamedTuple

from contracts.intake.guessed_place import mark_as_guessed
from contracts.intake.ticket_imports import ImportPlan, PlannedRow, SheetCause, SheetFault
from contracts.limits import EXCERPT_CHARACTERS
from gateway.place_names import PlaceNames
from gateway.tickets import parsing
from gateway.tickets.dangers import DangerRow
from gateway.tickets.parsing import TicketRow


class Placing(NamedTuple):
    """Finds the grid of a ticket, by the district's place `names` or as `chosen` by hand for its row."""

    names: PlaceNames
    chosen: Mapping[str, str]

    def find_grid(self, ticket: TicketRow) -> str | None:
        """Return the grid of a ticket, if it is known."""
        by_code = ticket.place if ticket.place in self.names.grids else None
        grid = (
            self.chosen.get(str(ticket.row))
            or by_code
            or self.names.find_stated_grid(ticket.place, (ticket.address, ticket.text))
        )
        return grid if grid in self.names.grids else None


class Entry(NamedTuple):
    """A row that goes to intake as `planned`, as a ticket or a `danger`."""

    ticket: TicketRow
    grid: str
    planned: PlannedRow
    danger: DangerRow | None


def place_entries(
    plan: ImportPlan, tickets: Mapping[int, TicketRow], dangers: Mapping[int, DangerRow], placing: Placing
) -> tuple[list[Entry], list[SheetFault]]:
    """Give the plan's entries their grids, guessing that of a danger; a new ticket without one is a fault."""
    entries, faults = [], []
    for each in plan.entries:
        ticket, danger = tickets[each.row]._replace(number=each.number), dangers.get(each.row)
        grid = placing.find_grid(ticket)
        if grid is None and each.is_new and each.owner == each.row:
            faults.append(_build_place_fault(ticket))
        if grid is None and danger and each.owner is not None and not ticket.address:
            ticket = ticket._replace(address=tickets[each.owner].address, place=tickets[each.owner].place)
            grid = placing.find_grid(ticket)
        if grid is None and danger:
            grid = placing.names.guess_grid(_get_place_texts(ticket))
            address = parsing.remove_caller(f"{ticket.place} {ticket.address}", danger.line)
            ticket = ticket._replace(address=mark_as_guessed(address))
        if grid is not None:
            entries.append(Entry(ticket, grid, each, danger))
    return entries, faults


def _get_place_texts(ticket: TicketRow) -> tuple[str, ...]:
    return ticket.place, ticket.address, ticket.text


def _build_place_fault(ticket: TicketRow) -> SheetFault:
    return SheetFault(
        row=ticket.row,
        cause=SheetCause.PLACE,
        value=" ".join(_get_place_texts(ticket)).strip()[: 2 * EXCERPT_CHARACTERS],
        address=ticket.address and f"{ticket.place} {ticket.address}".strip(),
    )
