"""Finds the case of a row of the city's file, and whether the row is the same matter. Pure."""

from collections.abc import Mapping

from chassis.masking import MASK
from chassis.tables.cells import compact, to_half_width
from contracts.intake.ticket_imports import RowMatch, RowWords
from contracts.intake.views.hotline import (
    REMARKS,
    WITH_OUTCOME,
    TicketCase,
    hash_ticket_text,
    normalise_ticket_number,
)


def match_row(row: RowWords, known: Mapping[str, TicketCase]) -> RowMatch:
    """Match a row with a known ticket: by its number, or without the suffix if it is a returned ticket."""
    own = known.get(normalise_ticket_number(row.number))
    case = own or known.get(normalise_ticket_number(row.base or ""))
    if case is None:
        return RowMatch()
    is_same = case.withheld or _contains(row.text, remove_remarks(case.excerpt))
    # A suffix such as -1 may also number the parts of a ticket. It means a return only if the row says so,
    # or if the same text comes again after a result.
    had_result = not case.withheld and case.returns and (case.returns.has_ended or case.returns.times)
    is_return = is_same and (row.names_return or row.is_marked or had_result)
    if not (own or is_return):
        return RowMatch()
    return RowMatch(
        case_id=case.case_id,
        has_suffix=own is None,
        other_text=None if is_same else case.excerpt,
        is_unchanged=case.text_digest == hash_ticket_text(row.text),
        has_ended=case.state in WITH_OUTCOME,
    )


def remove_remarks(excerpt: str) -> str:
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
