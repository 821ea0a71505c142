"""Restores the parts of addresses that merged cells and ditto marks leave out. Pure."""

from collections.abc import Sequence
from itertools import pairwise

from chassis.tables.cells import Cell
from chassis.tables.reader import Line
from chassis.yielding import YieldingList, iter_yielding
from services.registry.residents.imports.layouts import ADDRESS
from services.registry.residents.imports.merged import is_head

_DITTO = frozenset({"同上", "〃", '"', "”", "″"})
_LOWEST = ("flat", "home")
# Without relations, a few empty cells are more likely forgotten than merged.
_ONE_IN = 5


def fill_addresses(lines: Sequence[Line], *, homes: bool) -> list[Line]:
    """Fill empty address cells from the row above, in the columns that look like merged cells.

    A column looks merged if it never repeats a value in the next row. In other columns an empty cell may be a
    mistake, and stays empty. With `homes`, a row that names no flat gets the home of the row above, unless
    the row is that of a head of household.
    """
    lines = YieldingList(lines)
    present = set[str]().union(*(line.cells for line in lines))
    used = [name for name in ADDRESS if name in present]
    if not used:
        return lines
    merged = _find_merged_columns(lines, used)
    shares_homes = homes and _shares_homes(lines, merged)
    merged -= set(_LOWEST)
    filled, above = YieldingList[Line](), dict[str, Cell]()
    for line in lines:
        is_of_another = line.cells.get("household") not in (None, above.get("household"))
        is_member = shares_homes and not (_names_home(line) or is_head(line) or is_of_another)
        cells = dict(line.cells)
        is_same = True
        for name in used:
            cell = cells.get(name)
            is_left_out = cell is None and is_same and (is_member or name in merged)
            if name in above and (is_left_out or (cell is not None and cell.text in _DITTO)):
                cells[name] = above[name]
            elif cell is not None and cell != above.get(name):
                is_same = False
        above = cells
        filled.append(line if cells == line.cells else line._replace(cells=cells))
    return filled


def _find_merged_columns(lines: Sequence[Line], used: Sequence[str]) -> set[str]:
    """Return the columns that look like merged cells.

    In such a column, two consecutive rows within the same larger place never repeat a value.
    """
    merged = set(used)
    for upper, lower in iter_yielding(pairwise(lines)):
        for name in used:
            cell = lower.cells.get(name)
            if cell is not None and cell != upper.cells.get(name):
                break
            if cell is not None:
                merged.discard(name)
    return merged


def _names_home(line: Line) -> bool:
    return any(name in line.cells for name in _LOWEST)


def _shares_homes(lines: Sequence[Line], merged: set[str]) -> bool:
    if merged.isdisjoint(_LOWEST):
        return False
    without = sum(not _names_home(line) for line in lines)
    return without * _ONE_IN >= len(lines) or any("relation" in line.cells for line in lines)
