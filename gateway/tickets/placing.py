"""Finds the places of the rows that are to be imported. Pure."""

from collections.abc import Mapping
from typing import NamedTuple

from msgspec.structs import replace

from contracts.intake.ticket_imports import ImportPlan, PlannedRow
from contracts.intake.titles import add_title
from contracts.limits import MAX_PLACE_LENGTH
from contracts.registry.events import UNKNOWN_PLACE
from contracts.vocabulary import MentionSource, PlaceMention
from gateway.place_names import PlaceNames
from gateway.tickets import parsing
from gateway.tickets.dangers import DangerRow
from gateway.tickets.parsing import TicketRow


class Placement(NamedTuple):
    """Where a ticket belongs.

    `code` is the place that the ticket's own columns state. `mention` is a narrower place that its address,
    title or text names. `in_doubt` is true if those words contradict `code`.
    """

    code: str
    mention: PlaceMention | None
    in_doubt: bool


class Placing(NamedTuple):
    """Finds the places of tickets by the district's `names`.

    `chosen` maps a row number to the place that the importing program has chosen, which overrides the
    columns.
    """

    names: PlaceNames
    chosen: Mapping[str, str]

    def place(self, ticket: TicketRow) -> Placement:
        """Return the place of a ticket, which may be `UNKNOWN_PLACE`."""
        stated = self.names.read_cell(self.chosen.get(str(ticket.row), ""))
        if stated is None:
            stated = self.names.read_cell(ticket.place)
            by_address = self.names.read([ticket.address], within=stated)
            stated = by_address.code if by_address else stated or self.names.read_cell(ticket.address)
        parts = {
            MentionSource.ADDRESS: ticket.address,
            MentionSource.TITLE: ticket.title,
            MentionSource.TEXT: ticket.text,
        }
        mention = self.names.find_mention(parts, within=stated)
        if mention and mention.source is MentionSource.TEXT:
            # The case's text begins with the title.
            shift = len(add_title(ticket.title, ticket.text)) - len(ticket.text)
            mention = replace(mention, start=mention.start + shift, end=mention.end + shift)
        return Placement(
            stated or UNKNOWN_PLACE,
            mention,
            in_doubt=stated is not None and self.names.contradict(list(parts.values()), grid=stated),
        )


class Entry(NamedTuple):
    """A row to send to intake, with intake's plan for it. It is sent as a ticket unless it has a `danger`."""

    ticket: TicketRow
    planned: PlannedRow
    danger: DangerRow | None

    @property
    def is_independent(self) -> bool:
        """Whether the row is a new ticket that neither needs nor changes the case of another."""
        return not (self.danger or self.planned.displaces or self.planned.quotes)


def list_entries(
    plan: ImportPlan, tickets: Mapping[int, TicketRow], dangers: Mapping[int, DangerRow], placing: Placing
) -> list[Entry]:
    """Return the rows to send to intake, giving each danger whatever the file says of its place."""
    entries = []
    for each in plan.entries:
        ticket = tickets[each.row]._replace(number=each.number)
        danger = dangers.get(each.row)
        # Borrow the place from the row that was accepted for the same ticket number.
        if danger and each.owner is not None and not ticket.address and _is_unplaced(ticket, placing):
            ticket = ticket._replace(address=tickets[each.owner].address, place=tickets[each.owner].place)
        # Keep a place that cannot be resolved as a part of the address.
        if danger and ticket.place and placing.names.read_cell(ticket.place) is None:
            address = parsing.remove_caller(f"{ticket.place} {ticket.address}", danger.line)
            ticket = ticket._replace(address=address.strip()[:MAX_PLACE_LENGTH])
        entries.append(Entry(ticket, each, danger))
    return entries


def _is_unplaced(ticket: TicketRow, placing: Placing) -> bool:
    code, mention, _ = placing.place(ticket)
    return code == UNKNOWN_PLACE and mention is None
