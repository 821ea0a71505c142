"""Reads an uploaded table of any format into lines with named columns."""

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from chassis.tables import heading as headings
from chassis.tables.cells import NO_MARKS, Cell, Marks, Row, compact
from chassis.tables.errors import InvalidFile
from chassis.tables.heading import Column, Heading, Layout
from chassis.tables.matching import Match, match_file
from chassis.tables.values import is_stand_in
from chassis.yielding import iter_yielding

_ROWS_NAMED, _MAX_UNNAMED = 10, 100
_MAX_RECORDS, _MAX_RECORDS_BYTES = 100_000, 16 * 1024 * 1024
_TOTAL_ALONE = re.compile(r"((总|合|小|共|累)计|(sub|grand)?total)[:：]?", re.IGNORECASE)
_TOTAL = re.compile(r"(总|合|小|共|累)计|本页|第\d+页|共\d+")
_NOTE = re.compile(r"(备?注|说明|填[表报写]|制表|审核|经办|负责人|联系人|单位|社区|日期|截[至止]|打印)")

# What people and databases write into a cell to say that it is empty, and how these words end.
_EMPTY = re.compile(r"[-/\\]+|[暂均]?无|没有|不详|未知|n/a|null", re.IGNORECASE)
_ENDS = frozenset("无有详知aAlL")


class Line(NamedTuple):
    """A row's non-empty cells by column name.

    `differing` lists the names whose duplicate columns disagree. `row` holds the original cells. `surplus`
    has the positions of filled cells beyond the last heading. The row is `shifted` if a stray delimiter may
    have pushed cells beyond the last heading; then no cell can be trusted to be in the right column.

    `struck` names the columns whose cell is struck through, wholly or in part.
    """

    number: int
    cells: Mapping[str, Cell]
    differing: frozenset[str] = frozenset()
    row: Sequence[Cell] = ()
    hidden: bool = False
    surplus: tuple[int, ...] = ()
    shifted: bool = False
    struck: frozenset[str] = frozenset()
    marks: Marks = NO_MARKS

    def text(self, column: str) -> str | None:
        """Return the content of a column."""
        cell = self.cells.get(column)
        return None if cell is None else cell.text


class Table(NamedTuple):
    """The rows of a file, how its columns were read, and the rows that hold no data."""

    lines: list[Line]
    columns: tuple[Column, ...]
    passed_over: tuple[int, ...]


def read(content: bytes, layout: Layout, *, max_rows: int, max_bytes: int) -> Table:
    """Read a table in whatever form it was saved. Raises: InvalidFile."""
    if len(content) > max_bytes:
        raise InvalidFile("too_large")
    return build_aligned_table(
        match_file(content, layout, remembered={}, max_rows=max_rows), max_rows=max_rows
    )


def build_aligned_table(match: Match, *, max_rows: int) -> Table:
    """Return the lines of a sheet, and refuse it if any of them is shifted. Raises: InvalidFile."""
    table = build_table(match, max_rows=max_rows)
    if shifted := [line for line in table.lines if line.shifted]:
        raise InvalidFile("surplus_cells", rows=_format_row_numbers(shifted))
    return table


def build_table(match: Match, *, max_rows: int) -> Table:
    """Return the lines below a heading. Raises: InvalidFile."""
    match.require_settled()
    rows, heading, layout = match.rows, match.heading, match.layout
    named_columns = [
        (column.position, column.name)
        for column in sorted(heading.columns, key=lambda column: layout.rank_heading(column.heading))
        if column.name is not None and column.name in layout.columns
    ]
    lines, passed_over = [], []
    end = max((column.position + 1 for column in heading.columns), default=0)
    width = len(rows[heading.below - 1].cells)
    for row in iter_yielding(rows[heading.below :]):
        line = _build_line(row, named_columns, layout)
        if surplus := [at for at in range(end, len(row.cells)) if not _is_empty(row.cells[at])]:
            line = line._replace(surplus=tuple(surplus), shifted=row.delimited and surplus[-1] >= width)
        if _should_skip(row, line, heading, layout):
            passed_over.append(row.number)
        elif not layout.extras.issuperset(line.cells):
            lines.append(line)
    if not lines:
        raise InvalidFile("no_rows")
    if len(lines) > max_rows:
        raise InvalidFile("too_many_rows", max_rows=max_rows)
    if not layout.reports_hidden and (hidden := [line for line in lines if line.hidden]):
        raise InvalidFile("hidden_rows", rows=_format_row_numbers(hidden))
    positions = sorted({at for line in lines for at in line.surplus})[:_MAX_UNNAMED]
    unnamed = (Column(at, f"({_to_column_letters(at)})", None) for at in positions)
    return Table(lines, (*heading.columns, *unnamed), tuple(passed_over))


def _format_row_numbers(lines: Sequence[Line]) -> str:
    more = "…" if len(lines) > _ROWS_NAMED else ""
    return "、".join(str(line.number) for line in lines[:_ROWS_NAMED]) + more


def _to_column_letters(position: int) -> str:
    """Return a column's letters as a spreadsheet shows them: `A` for position 0."""
    before, last = divmod(position, 26)
    return (_to_column_letters(before - 1) if before else "") + chr(ord("A") + last)


def _should_skip(row: Row, line: Line, heading: Heading, layout: Layout) -> bool:
    """Return whether a row holds a total or a note, or is the heading again."""
    if headings.is_repeated(row, heading, layout):
        return True
    filled = (cell.text for cell in row.cells if not _is_empty(cell))
    first = compact(next(filled, ""))
    if not first or _TOTAL_ALONE.fullmatch(first):
        return True
    is_remark = _TOTAL.match(first) is not None or (_NOTE.match(first) is not None and not any(filled))
    return is_remark and bool(layout.list_missing(line.cells))


def _is_empty(cell: Cell) -> bool:
    # Most cells are told apart by their last character, which is much quicker.
    end = cell.text[-1:]
    if end.isalnum() and end not in _ENDS:
        return False
    return not end or _EMPTY.fullmatch(compact(cell.text)) is not None


def _build_line(row: Row, named_columns: Sequence[tuple[int, str]], layout: Layout) -> Line:
    cells: dict[str, Cell] = {}
    differing: set[str] = set()
    for position, name in named_columns:
        if position >= len(row.cells) or _is_empty(cell := row.cells[position]):
            continue
        if name in layout.identifying and is_stand_in(cell.text):
            continue
        before = cells.setdefault(name, cell)
        if before is cell or name in layout.alternatives:
            continue
        if compact(before.text) != compact(cell.text):
            differing.add(name)
    line = Line(row.number, cells, frozenset(differing), row.cells, row.hidden, marks=row.marks)
    if not row.marks.struck:
        return line
    struck = [cell for at, cell in enumerate(row.cells) if at in row.marks.struck]
    return line._replace(
        struck=frozenset(name for name, cell in cells.items() if any(cell is each for each in struck))
    )


def read_records(content: bytes, columns: Sequence[str]) -> list[dict[str, str]]:
    """Return the rows of a file of reference data, with a text for each column. Raises: InvalidFile."""
    layout = Layout(dict.fromkeys(columns, ()), needed=columns)
    found = read(content, layout, max_rows=_MAX_RECORDS, max_bytes=_MAX_RECORDS_BYTES)
    return [{column: line.text(column) or "" for column in columns} for line in found.lines]
