"""Reads a file of reference data: a table with codes, or a sheet that a district keeps in its own form."""

from functools import partial
from typing import NamedTuple

from chassis.tables.errors import InvalidFile
from chassis.tables.matching import Match, match_file
from chassis.tables.reader import Table, build_aligned_table
from contracts.registry.views.reference import ReferenceSheet
from contracts.tables import NO_CHOICE, TableChoice
from services.registry.places.reference import communities, tables, units
from services.registry.places.reference.category_sheets import columns as categories

MAX_BYTES = 5 * 1024 * 1024
_MAX_ROWS, _MAX_CATEGORIES = 10_000, 2000


class Sheet(NamedTuple):
    """A file of reference data that has been read.

    `holds` says what the file lists; it is None for a table with codes. `match` pairs the file's columns with
    the expected ones. `table` has the rows, and is None while the user still has to settle that match.
    """

    holds: ReferenceSheet | None
    match: Match
    table: Table | None


def read_sheet(content: bytes, choice: TableChoice = NO_CHOICE, holds: ReferenceSheet | None = None) -> Sheet:
    """Read a file of reference data as the kind that `holds` states, or else as the first kind that fits.

    The rows stay unread if the user is to be asked about the columns first. Raises: InvalidFile.
    """
    if len(content) > MAX_BYTES:
        raise InvalidFile("too_large")
    holds, match = _recognise(content, choice, holds)
    if choice.ask and not match.is_settled:
        return Sheet(holds, match, None)
    max_rows = _MAX_CATEGORIES if holds is ReferenceSheet.CATEGORIES else _MAX_ROWS
    return Sheet(holds, match, build_aligned_table(match, max_rows=max_rows))


def _recognise(
    content: bytes, choice: TableChoice, holds: ReferenceSheet | None
) -> tuple[ReferenceSheet | None, Match]:
    """Return what a file lists, as in `Sheet.holds`, and the match of its columns. Raises: InvalidFile.

    The kinds are tried in this order: categories, units, a table with codes (for which None is returned),
    communities with their grids, and communities alone. If the caller states the kind in `holds`, the file is
    read as that kind even if it fits badly.
    """
    match_with = partial(match_file, content, choice=choice, remembered={}, max_rows=_MAX_ROWS)
    for kind, layout, fits in (
        (ReferenceSheet.CATEGORIES, categories.LAYOUT, categories.is_category_sheet),
        (ReferenceSheet.UNITS, units.LAYOUT, units.fits),
    ):
        if holds in (None, kind):
            match = match_with(layout)
            if fits(match) or holds:
                return kind, match
    coded = match_with(tables.LAYOUT)
    has_codes = holds is None and not coded.missing
    # These three columns do not prove a table with codes, since a list of communities may have them too.
    if has_codes and coded.names - {"code", "street", "number"}:
        return None, coded
    named = match_with(communities.LAYOUT)
    if not named.missing:
        return ReferenceSheet.COMMUNITIES, named
    gridless = match_with(communities.WITHOUT_GRIDS)
    if holds or (not gridless.missing and communities.is_list_of_communities(gridless.heading.columns)):
        return ReferenceSheet.COMMUNITIES, gridless
    if not has_codes:
        _refuse(named)
    return None, coded


def _refuse(named: Match) -> None:
    """Refuse a list of places that lacks columns, and name those columns. Raises: InvalidFile."""
    try:
        named.require_settled()
    except InvalidFile as error:
        if named.missing == named.layout.needed:
            error.fields["columns"] = f"{error.fields['columns']}，或{tables.LAYOUT.get_heading('code')}"
        raise
