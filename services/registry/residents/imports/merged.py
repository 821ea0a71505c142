"""Restores household codes that were lost when a workbook with merged cells was saved as text. Pure."""

from collections.abc import Sequence

from chassis.tables.cells import Cell
from chassis.tables.errors import Unreadable
from chassis.tables.reader import Line
from contracts.registry.views.people import Relation
from services.registry.residents.imports.relations import parse_relation

_HOUSEHOLD = "household"


def fill_households(lines: Sequence[Line]) -> list[Line]:
    """Copy each head's household code to the rows below, if the whole file gives codes only for heads.

    In any other file an empty cell may be a mistake, and stays empty.
    """
    if not _is_merged(lines):
        return list(lines)
    code = Cell("")
    filled = []
    for line in lines:
        code = line.cells.get(_HOUSEHOLD, code)
        filled.append(line._replace(cells={**line.cells, _HOUSEHOLD: code}))
    return filled


def _is_merged(lines: Sequence[Line]) -> bool:
    """Return whether every code appears once, in a head's row, and every head has a code."""
    codes = [line.text(_HOUSEHOLD) for line in lines]
    filled = [code for code in codes if code is not None]
    return (
        len(filled) < len(codes)
        and len(set(filled)) == len(filled)
        and all(is_head(line) == (_HOUSEHOLD in line.cells) for line in lines)
    )


def is_head(line: Line) -> bool:
    """Return whether a row is that of a household's head."""
    try:
        return parse_relation(line.text("relation") or "") is Relation.HEAD
    except Unreadable:
        return False
