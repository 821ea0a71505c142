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
    """Find the case of a row by its ticket number, and say how the row differs from that case.

    A ticket that the city sends back may have a suffix on its number. Such a row is matched by `row.base`,
    the number without the suffix.
    """
    exact_match = known.get(normalise_ticket_number(row.number))
    case = exact_match or known.get(normalise_ticket_number(row.base or ""))
    if case is None:
        return RowMatch()
    # A withheld excerpt cannot be compared, so the row is taken to be the same matter.
    is_same_matter = case.withheld or _contains(row.text, remove_remarks(case.excerpt))
    # A suffix such as -1 may also number the parts of a ticket. It means a return only if the row says so,
    # or if the same text comes again after a result.
    had_result = not case.withheld and case.returns and (case.returns.has_ended or case.returns.times)
    is_return = is_same_matter and (row.names_return or row.is_marked or had_result)
    if not (exact_match or is_return):
        return RowMatch()
    return RowMatch(
        case_id=case.case_id,
        has_suffix=exact_match is None,
        other_text=None if is_same_matter else case.excerpt,
        is_unchanged=case.text_digest == hash_ticket_text(row.text),
        has_ended=case.state in WITH_OUTCOME,
    )


def remove_remarks(excerpt: str) -> str:
    """Return an excerpt without its remarks, because the remarks change from file to file.

    The excerpt may be cut off in the middle of the remarks' label; that part is removed too.
    """
    for length in range(1, len(REMARKS)):
        excerpt = excerpt.removesuffix(REMARKS[:length])
    # `REMARKS` begins with a line break, which an excerpt of nothing but remarks lacks. One is added for the
    # search, and `[1:]` takes it off again.
    return f"\n{excerpt}".partition(REMARKS)[0][1:]


def _contains(text: str, excerpt: str) -> bool:
    """Return whether a text contains an excerpt, ignoring differences in spacing and masking."""
    plain = to_half_width(compact(text))
    return all(piece in plain for piece in to_half_width(compact(excerpt)).split(MASK[0]))
