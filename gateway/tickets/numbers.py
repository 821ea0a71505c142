"""Finds the tickets that were imported under a wrong number. Pure."""

from collections.abc import Mapping, Sequence

from chassis.masking import MASK
from chassis.tables.cells import compact, to_half_width
from contracts.intake.commands.hotline import Renumbering
from contracts.intake.views.hotline import REMARKS, TicketCase, normalise_ticket_number
from contracts.limits import EXCERPT_CHARACTERS
from gateway.tickets.rows import SheetCause, SheetFault, TicketRow


def find_clashes(tickets: Sequence[TicketRow], known: Mapping[str, TicketCase]) -> dict[int, SheetFault]:
    """Return a fault, by row, for each ticket whose number was imported with another text."""
    return {
        each.row: SheetFault(row=each.row, cause=SheetCause.OTHER_TEXT, value=case.excerpt)
        for each in tickets
        if (case := known.get(normalise_ticket_number(each.number)))
        and not (case.withheld or _contains(each.text, _without_remarks(case.excerpt)))
    }


def find_renumberings(
    tickets: Sequence[TicketRow], known: Mapping[str, TicketCase]
) -> dict[str, Renumbering]:
    """Find the cases that were imported under a wrong ticket number, and return them by that number.

    A case qualifies if the file now has another text under its number, and has the case's own text under
    exactly one new number.
    """
    new: dict[str, list[str]] = {}
    for each in tickets:
        if normalise_ticket_number(each.number) not in known:
            new.setdefault(_without_remarks(each.text[:EXCERPT_CHARACTERS]), []).append(each.number)
    clashing, found = find_clashes(tickets, known), {}
    for number in (each.number for each in tickets if each.row in clashing):
        case = known[normalise_ticket_number(number)]
        if len(right := new.pop(_without_remarks(case.excerpt), [])) == 1:
            found[number] = Renumbering(case_id=case.case_id, ticket=right[0])
    return found


def _without_remarks(excerpt: str) -> str:
    """Return an excerpt without its remarks, because the remarks change from file to file.

    The excerpt may be cut off in the middle of the remarks' label; that part is removed too.
    """
    for length in range(1, len(REMARKS)):
        excerpt = excerpt.removesuffix(REMARKS[:length])
    return f"\n{excerpt}".partition(REMARKS)[0][1:]


def _contains(text: str, excerpt: str) -> bool:
    """Return whether a text contains an excerpt, ignoring differences in spacing and masking."""
    plain = to_half_width(compact(text))
    return all(piece in plain for piece in to_half_width(compact(excerpt)).split(MASK[0]))
