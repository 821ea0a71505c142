"""The first steps of every import: finds the sheet, and matches its columns with the fields of a layout.

A field is read from the chosen heading, else from the remembered one, else from its usual ones.
"""

from collections.abc import Callable, Mapping, Sequence
from functools import reduce
from hashlib import sha256
from itertools import islice
from typing import NamedTuple

from chassis.tables import heading as headings
from chassis.tables import text_file, workbook
from chassis.tables.cells import Row, Worksheet
from chassis.tables.errors import InvalidFile
from chassis.tables.heading import Column, Heading, Layout
from chassis.yielding import iter_yielding
from contracts.tables import NO_CHOICE, MatchedColumn, TableChoice, TableMatch

# Rows of titles, notes, totals and repeated headings that a file may have besides.
_FURTHER_ROWS = 500
# An unknown heading is recognised by being short.
_SHORT = 12
# The headings by field that were chosen for each form, under its `compute_form_key`.
Forms = Mapping[str, Mapping[str, str]]


class Match(NamedTuple):
    """A sheet with named columns; `overrides` are the chosen and remembered headings that apply to it.

    `sheet` is its index in `sheets`, or None if another sheet fits too and none was chosen.
    """

    layout: Layout
    rows: Sequence[Row]
    heading: Heading
    overrides: dict[str, str]
    sheets: tuple[str, ...] = ()
    sheet: int | None = None

    @property
    def names(self) -> set[str]:
        """The fields that have a column."""
        return {each.name for each in self.heading.columns if each.name}

    @property
    def missing(self) -> tuple[str, ...]:
        """The needed fields without a column."""
        names, one_of = self.names, self.layout.one_of
        needed = (*self.layout.needed, *(one_of[:1] if names.isdisjoint(one_of) else ()))
        return tuple(each for each in needed if each not in names)

    @property
    def is_settled(self) -> bool:
        """Whether the rows can be read without a further choice."""
        return self.sheet is not None and not self.missing

    def require_settled(self) -> None:
        """Refuse a file that needs a further choice. Raises: InvalidFile."""
        if self.sheet is None:
            raise InvalidFile("several_sheets")
        headings.check(self.heading, self.layout, self.rows)

    def view(self, field_of: Callable[[Column], str | None] = lambda column: column.name) -> TableMatch:
        """Return the match as the API shows it."""
        columns = () if self.sheet is None else self.heading.columns
        return TableMatch(
            sheets=self.sheets,
            sheet=self.sheet,
            columns=tuple(MatchedColumn(heading=each.heading, field=field_of(each)) for each in columns),
            fields=self.layout.fields,
            missing=self.missing,
        )


def match_file(
    content: bytes, layout: Layout, choice: TableChoice = NO_CHOICE, *, remembered: Forms, max_rows: int
) -> Match:
    """Return the match of the chosen sheet, or else of the one that fits best. Raises: InvalidFile."""
    known = reduce(Layout.with_headings, (*remembered.values(), choice.columns), layout)
    sheets = _read_sheets(content, known, max_rows=max_rows + _FURTHER_ROWS + 1)
    matches = []
    for _, rows in sheets:
        heading = _find_known_heading(rows, known) or headings.guess(rows)
        recalled = remembered.get(compute_form_key(heading)) or max(
            (_select_applicable(each, heading) for each in remembered.values()), key=len, default={}
        )
        overrides = _merge_overrides(heading, layout, chosen=choice.columns, recalled=recalled)
        matches.append(Match(layout, rows, _name_columns(heading, layout, overrides), overrides))
    at = (
        max(range(len(matches)), key=lambda at: _score_match(matches[at]))
        if choice.sheet is None
        else choice.sheet
    )
    if at not in range(len(matches)):
        raise InvalidFile("no_rows")
    is_ambiguous = choice.sheet is None and sum(map(_is_importable, matches)) > 1
    return matches[at]._replace(sheets=tuple(name for name, _ in sheets), sheet=None if is_ambiguous else at)


def compute_form_key(heading: Heading) -> str:
    """Return a key that all files with these headings share."""
    return sha256(repr(sorted(each.heading for each in heading.columns)).encode()).hexdigest()


def _is_importable(match: Match) -> bool:
    """Return whether a sheet has all needed columns and at least one row below its heading."""
    return not match.missing and len(match.rows) > match.heading.below


def _score_match(match: Match) -> tuple[int, ...]:
    """Return a sort key that is greatest for the sheet that fits the layout best."""
    return _is_importable(match), not match.missing, len(match.names), len(match.rows)


def _read_sheets(content: bytes, layout: Layout, *, max_rows: int) -> list[Worksheet]:
    """Return the sheets that have rows. Raises: InvalidFile."""
    if workbook.is_workbook(content):
        sheets = workbook.read_sheets(content, max_rows=max_rows)
    else:
        sheets = _read_text_sheets(content, layout.knows, max_rows)
        if not any(_find_known_heading(rows, layout) for _, rows in sheets):
            sheets = _read_text_sheets(content, lambda text: 0 < len(text) <= _SHORT, max_rows)
    if filled := [each for each in sheets if each.rows]:
        return filled
    raise InvalidFile("no_rows")


def _read_text_sheets(content: bytes, knows: Callable[[str], bool], max_rows: int) -> list[Worksheet]:
    """Read the sheets of an HTML or XML file, or the single sheet of a CSV file."""
    if workbook.is_markup(content):
        return workbook.read_markup_sheets(content, knows, max_rows=max_rows)
    return [Worksheet("", list(islice(iter_yielding(text_file.iter_rows(content, knows)), max_rows)))]


def _find_known_heading(rows: Sequence[Row], layout: Layout) -> Heading | None:
    """Return the heading row, or None if so few of its columns are known that it may be a title or data."""
    heading = headings.find(rows, layout)
    names = {each.name for each in heading.columns if each.name} if heading else set()
    return heading if len(names - layout.extras) > 1 or not layout.list_missing(names) else None


def _select_applicable(remembered: Mapping[str, str], heading: Heading) -> dict[str, str]:
    """Return the saved column choices that apply to a file with this heading."""
    texts = [each.heading for each in heading.columns]
    found = {name: _find_spelling(text, texts) for name, text in remembered.items() if text}
    # A field that was left out last time stays so, unless this file has other columns.
    if found and all(found.values()):
        return {**remembered, **found}
    return {name: text for name, text in found.items() if text}


def _merge_overrides(
    heading: Heading, layout: Layout, *, chosen: Mapping[str, str], recalled: Mapping[str, str]
) -> dict[str, str]:
    """Combine the user's column choices with the saved ones, by field."""
    texts = [each.heading for each in heading.columns]
    overrides = {name: text for name, text in recalled.items() if not text or text not in chosen.values()}
    overrides |= {name: text if text in texts else "" for name, text in chosen.items()}
    return {name: text for name, text in overrides.items() if name in layout.fields}


def _find_spelling(wanted: str, texts: Sequence[str]) -> str:
    """Return a heading as this file spells it; empty if the file lacks it."""
    return wanted if wanted in texts else next(filter(Layout({"_": [wanted]}, needed=()).knows, texts), "")


def _name_columns(heading: Heading, layout: Layout, overrides: Mapping[str, str]) -> Heading:
    """Assign a field to each column: as `overrides` says, otherwise by its heading in the layout."""
    names = {text: name for name, text in overrides.items()}
    usual = headings.name_columns(heading.columns, layout)
    for _, text, name in sorted(usual, key=lambda each: layout.rank_heading(each.heading)):
        if name and name not in overrides and not (layout.exclusive and name in names.values()):
            names.setdefault(text, name)
    return heading._replace(columns=tuple(each._replace(name=names.get(each.heading)) for each in usual))
