"""Reads a sheet with a row for each category and a column for each level into a tree. Pure."""

import html
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import NamedTuple

from chassis.tables.cells import compact
from chassis.tables.errors import InvalidFile
from chassis.tables.own_numbers import unwrap_number
from chassis.tables.reader import Line, Table
from chassis.tables.values import normalise_name
from contracts.vocabulary import Kind, Urgency
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.reference.category_sheets.columns import LAYOUT, LEVELS
from services.registry.places.reference.tables import normalise_limit

MAX_NAME_LENGTH = 120
_MAX_LEVELS = 3
_AS_ABOVE = ("同上", "〃", '"', "”")
_NOTHING = ("-", "--", "—", "——", "/", "无")
_REMARK = re.compile(r"(填[表报]|制表|审核|联系|负责|单位|日期|电话|备?注|说明).{0,6}:|[总合小共]计|共\d+")
_NUMBER = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]{0,31}")
_LIMIT = re.compile(r"[1-9]\d{0,2}(h|wh|wd|d)")
_UNIT_IN_HEADING = re.compile(r"工作日|工作小?时|小时|自然日|天|日")
_KINDS = {"事件": Kind.EVENT, "部件": Kind.COMPONENT, "服务": Kind.SERVICE, "纠纷": Kind.DISPUTE}
_URGENCIES = {
    "紧急": Urgency.URGENT,
    "特急": Urgency.URGENT,
    "一般": Urgency.NORMAL,
    "普通": Urgency.NORMAL,
    "复杂": Urgency.COMPLEX,
    "调解": Urgency.MEDIATION,
    "信访": Urgency.PETITION,
}


class Stated(NamedTuple):
    """What the sheet says about a category's task. `lead` and `lead_number` are as they were typed."""

    kind: Kind | None = None
    urgency: Urgency | None = None
    limit: str | None = None
    lead: str | None = None
    lead_number: str | None = None
    handling: str | None = None

    def fill(self, other: Stated) -> Stated:
        """Return these values, with the gaps filled from others."""
        return Stated._make(own or its for own, its in zip(self, other, strict=True))


@dataclass(eq=False)
class Entry:
    """A group or category of the sheet. `row` is the first row that has it; `code` is given later."""

    parent: Entry | None
    number: str | None
    row: int
    names: Counter[str] = field(default_factory=Counter)
    children: list[Entry] = field(default_factory=list)
    stated: Stated = field(default_factory=Stated)
    code: str = ""

    @property
    def name(self) -> str:
        """The name that the sheet uses most often, and of such names the longest."""
        return max(self.names, key=lambda each: (self.names[each], len(each), each))

    @property
    def path(self) -> tuple[Entry, ...]:
        """Its groups from the top down, and itself."""
        return (*self.parent.path, self) if self.parent else (self,)

    @property
    def is_group(self) -> bool:
        """Whether cases cannot be filed under it."""
        return self.parent is None or bool(self.children)

    def walk(self) -> Iterator[Entry]:
        """Yield it and everything below it, each group before its members."""
        yield self
        for each in self.children:
            yield from each.walk()


class _Step(NamedTuple):
    """One level of a row."""

    number: str | None
    name: str


_Path = dict[str, _Step]


def read_entries(table: Table) -> tuple[list[Entry], list[ReferenceDataError]]:
    """Return all groups and categories, each group before its members, and the faulty rows.

    Raises: InvalidFile.
    """
    lines = [each for each in table.lines if not _is_remark(each)]
    levels = _list_levels(table, lines)
    repeating = {each for each in levels if _repeats([line.text(each) for line in lines])}
    heading = next((each.heading for each in table.columns if each.name == "limit"), "")
    unit = found[0] if (found := _UNIT_IN_HEADING.search(heading)) else ""
    entries: dict[tuple[Entry | None, str], Entry] = {}
    faults: list[ReferenceDataError] = []
    path: _Path = {}
    for line in lines:
        try:
            path = _read_path(line, levels, above=path, repeating=repeating)
            entry = _add_path(entries, list(path.values()), line.number)
            entry.stated = entry.stated.fill(_read_task(line, path, unit))
        except ReferenceDataError as fault:
            faults.append(fault)
    for top in [each for each in entries.values() if each.parent is None and not each.children]:
        # The tree has no category on its first level, so a group without members gets one of its own name.
        top.children.append(Entry(top, None, top.row, top.names))
    return [each for top in entries.values() if top.parent is None for each in top.walk()], faults


def parse_limit(text: str) -> str | None:
    """Return a time limit such as `3个工作日` as `3wd`, or None if it is none."""
    limit = normalise_limit(compact(text).lower())
    return limit if _LIMIT.fullmatch(limit) else None


def _is_remark(line: Line) -> bool:
    first = next(iter(line.cells.values()), None)
    return first is None or _REMARK.match(compact(first.text)) is not None


def _repeats(cells: Sequence[str | None]) -> bool:
    """Return whether a column repeats its values, so that an empty cell does not mean "as above"."""
    return any(one == other and one not in (None, *_AS_ABOVE) for one, other in pairwise(cells))


def _list_levels(table: Table, lines: Sequence[Line]) -> list[str]:
    """Return the columns that make the tree, from the top down. Raises: InvalidFile."""
    names = {each.name for each in table.columns}
    levels = [each for each in LEVELS if each in names]
    if "major" not in names or levels[-1] == "major":
        raise InvalidFile(
            "column_missing", columns=LAYOUT.get_heading("minor" if "major" in names else "major")
        )
    # Lists after GB/T 30428 number the groups of 部件 and those of 事件 from 01 each.
    kinds = defaultdict(set)
    for each in lines:
        if each.text("major_number") and each.text("major"):
            kinds[each.text("major_number")].add(each.text("major"))
    if (
        "area" not in names
        and "kind" in names
        and 2 * sum(len(each) > 1 for each in kinds.values()) > len(kinds)
    ):
        levels.insert(0, "kind")
    return levels[-_MAX_LEVELS:]


def _read_path(line: Line, levels: Sequence[str], *, above: _Path, repeating: set[str]) -> _Path:
    """Return a row's levels, with its empty cells filled from the row above. Raises: ReferenceDataError."""
    row = f"row {line.number}"
    filled = [each for each in levels if {line.text(each), line.text(f"{each}_number")} - {None, *_NOTHING}]
    if not filled:
        raise ReferenceDataError(row, "category_unnamed")
    path: _Path = {}
    is_as_above = True
    for level in levels[: levels.index(filled[-1]) + 1]:
        number = _read_number(line, f"{level}_number")
        if level == filled[-1]:
            number = number or _read_number(line, "number")
        name = _read_name(line, level)
        before = above.get(level) if is_as_above else None
        is_left_out = level not in filled and level in repeating and filled[0] in path
        if name and (number or before is None or before.name != name):
            path[level] = _Step(number, name)
        elif before is not None and number in (None, before.number) and not is_left_out:
            path[level] = before
        elif level in filled:
            raise ReferenceDataError(row, "category_unnamed")
        is_as_above = is_as_above and path.get(level) == above.get(level)
    if len(path) == 1 and filled[-1] in ("middle", "minor"):
        raise ReferenceDataError(row, "group_unnamed")
    return path


def _read_name(line: Line, column: str) -> str | None:
    text = line.text(column)
    if text is None or text in (*_AS_ABOVE, *_NOTHING):
        return None
    name = normalise_name(html.unescape(text))
    if not 0 < len(name) <= MAX_NAME_LENGTH or not name.isprintable():
        raise ReferenceDataError(f"row {line.number}", "unfit_name", longest=MAX_NAME_LENGTH)
    return name


def _read_number(line: Line, column: str) -> str | None:
    cell = line.cells.get(column)
    if cell is None or cell.text in (*_AS_ABOVE, *_NOTHING):
        return None
    text = unwrap_number(cell.text)
    number = re.sub(r"[._/]", "-", text).rstrip("-")
    if not _NUMBER.fullmatch(number):
        raise ReferenceDataError(f"row {line.number}", "unfit_category_number", number=text[:40])
    return number


def _add_path(entries: dict[tuple[Entry | None, str], Entry], steps: Sequence[_Step], row: int) -> Entry:
    """Add the levels of a row that are new, and return its last one."""
    entry = None
    for number, name in steps:
        key = (entry, f"#{number}" if number else name)
        if key not in entries:
            entries[key] = Entry(entry, number, row)
            if entry is not None:
                entry.children.append(entries[key])
        entry = entries[key]
        entry.names[name] += 1
    assert entry is not None, "a path has a level"
    return entry


def _read_task(line: Line, path: _Path, unit: str) -> Stated:
    """Return what a row says about the task; `unit` is that of a bare number. Raises: ReferenceDataError."""
    cells = {name: compact(cell.text) for name, cell in line.cells.items() if cell.text not in _AS_ABOVE}
    limit = None
    if typed := cells.get("limit", "").removesuffix(".0"):
        limit = parse_limit(typed + unit if typed.isdigit() else typed)
        if limit is None:
            raise ReferenceDataError(f"row {line.number}", "no_limit")
    kind = cells.get("kind") or next(iter(path.values())).name
    return Stated(
        kind=_KINDS.get(kind.removesuffix("类")),
        urgency=_URGENCIES.get(cells.get("urgency", "")),
        limit=limit,
        lead=cells.get("lead"),
        lead_number=cells.get("lead_number", "").removesuffix(".0") or None,
        handling=cells.get("handling"),
    )
