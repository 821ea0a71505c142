"""Reads and writes the list of communities and grids by name, as districts keep it."""

import csv
import io
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from chassis.spreadsheet import format_cell
from chassis.tables.cells import compact
from chassis.tables.heading import Column, Layout
from chassis.tables.own_numbers import is_own_number, normalise_own_number
from chassis.tables.reader import Line, Table
from chassis.tables.values import normalise_name
from contracts.registry.events import Tier
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.names import normalise_street_name
from services.registry.places.organisation.place import Place
from services.registry.places.reference.adding import Tree

_CODE_WORDS = ("编码", "代码", "ID")
LAYOUT = Layout(
    {
        "street": (
            *("街道", "街道名称", "所属街道", "街道办事处", "街道办", "办事处"),
            *("镇街", "街镇", "乡镇", "乡镇街道", "街道/乡镇", "乡镇/街道", "STREET_NAME"),
        ),
        "community": (
            *("社区", "社区名称", "所属社区", "所在社区", "居委会", "社区居委会"),
            *("村居", "村社区", "社区/村", "村/社区", "COMMUNITY_NAME"),
        ),
        "grid": ("网格", "网格名称", "所属网格", "网格名", "网格号", "网格编号", "网格序号", "GRID_NAME"),
        "community_number": (
            *(f"社区{each}" for each in _CODE_WORDS),
            "社区编号",
            "COMMUNITY_ID",
            "COMMUNITY_CODE",
        ),
        "grid_number": (*(f"网格{each}" for each in _CODE_WORDS), "GRID_ID", "GRID_CODE"),
    },
    needed=("community", "grid"),
    alternatives=("grid",),
)
WITHOUT_GRIDS = Layout(LAYOUT.columns, needed=("community",))
_MAX_NAME_LENGTH = 50
# A column of people, or of grids under a heading that is not known.
_NOT_OF_COMMUNITIES = re.compile("姓名|网格(?![数员长])")
_FIRST_GRID = "第一网格"
# Grids are often counted from 1 in each community, which does not make a code.
_MAX_ORDINAL_LENGTH = 3
_AS_ABOVE = ("同上", "〃", '"', "”")
# Subtotals, and the lines below a list that say who has made it.
_NO_PLACE = re.compile(
    r"^[总合小共]计|[总合小]计:?$|^共?\d+个(社区|网格)?$|^(填[表报]|制表|审核|联系|负责|单位|日期|电话|备?注|说明).{0,6}:"
)
_SEVERAL = re.compile(r"[、,，;；\r\n]+")
_FAILED_FORMULA = re.compile(r"#[A-Z/0]{3,}[!?]?")
_ROUNDED_NUMBER = re.compile(r"\d(\.\d+)?e\+?0*([4-9]|[1-9]\d+)", re.IGNORECASE)


class Entry(NamedTuple):
    """A row of the list, with its merged cells filled in."""

    row: int
    street: str | None
    community: str
    grids: Sequence[str]
    community_number: str | None = None
    grid_number: str | None = None
    needs_grid: bool = False


def is_list_of_communities(table: Table) -> bool:
    """Return whether a table without grids lists communities, and not something that lies in them."""
    headings = [each for each in table.columns if compact(each.heading) != "序号"]
    if any(_NOT_OF_COMMUNITIES.search(each.heading) for each in headings):
        return False
    return len(headings) == 1 or any(each.name in ("street", "community_number") for each in headings)


def build_places(entries: Iterable[Entry], tree: Tree) -> dict[Place, int]:
    """Return the places that a list adds, numbers or moves to another street office, each with its row.

    Every case lies in a grid, so a list without grids gives one to each community that has none.

    Raises: ReferenceDataError.
    """
    district = tree.require_district("the file")
    found: dict[str, tuple[Place, int]] = {}
    streets: dict[str, tuple[str, int]] = {}
    numbers: dict[str, str] = {}

    def place(parent: Place, typed: str, row: int) -> Place:
        known = tree.find_by_name(parent, typed)
        if len(known) > 1:
            raise ReferenceDataError(f"row {row}", "several_named", name=typed)
        if known:
            return known[0]
        new = tree.add(parent, typed)
        found[new.code] = new, row
        return new

    for row, street, name, grids, community_number, grid_number, needs_grid in entries:
        community = place(district, name, row)
        if street is not None:
            other, first = streets.setdefault(community.code, (street, row))
            if street != other:
                raise ReferenceDataError(
                    f"row {row}", "two_streets", first=first, name=name, street=street, other=other
                )
            latest, _ = found.get(community.code, (community, row))
            found[community.code] = replace(latest, street=street), first
        _give_number(community, community_number, row, found=found, given=numbers)
        for each in grids:
            _give_number(place(community, each, row), grid_number, row, found=found, given=numbers)
        if needs_grid and not tree.has_grids(community):
            place(community, _FIRST_GRID, row)
    return dict(found.values())


def _give_number(
    place: Place, number: str | None, row: int, *, found: dict[str, tuple[Place, int]], given: dict[str, str]
) -> None:
    """Put a place with its new number into `found`. Raises: ReferenceDataError if it was `given` another."""
    if number is None:
        return
    if (other := given.setdefault(place.code, number)) != number:
        raise ReferenceDataError(f"row {row}", "two_numbers", name=place.name_zh, number=number, other=other)
    latest, first = found.get(place.code, (place, row))
    if latest.number != number:
        found[place.code] = replace(latest, number=number), first


def parse_entries(table: Table) -> Iterator[Entry]:
    """Yield the rows that name places.

    An empty cell takes the value of the cell above, because merged cells look like that in a text file. But
    if the list repeats its street offices in every row, an empty street office cell means that there is none.

    Raises: ReferenceDataError.
    """
    lines = [each for each in table.lines if not _is_remark(each)]
    written = [each.text("street") for each in lines]
    repeats = any(one == other and one not in (None, *_AS_ABOVE) for one, other in pairwise(written))
    at = [column.position for column in table.columns if column.name == "street"]
    of_community, of_grid = _find_number_columns(table)
    needs_grid = not any(each.name == "grid" for each in table.columns)
    street = community = None
    for line in lines:
        own_street, own = _read_name(line, "street"), _read_name(line, "community")
        # The reader takes 无 and a dash for empty cells.
        says_none = own_street is None and any(each < len(line.row) and line.row[each].text for each in at)
        if own_street not in _AS_ABOVE and (own_street or says_none or (repeats and own)):
            street = own_street and normalise_street_name(own_street)
        grids = _read_grids(line)
        if own is not None and own not in _AS_ABOVE:
            community = own
        elif not grids:
            continue
        if community is None:
            raise ReferenceDataError(f"row {line.number}", "community_missing")
        grid_number = _read_number(line, of_grid) if len(grids) == 1 else None
        yield Entry(
            line.number, street, community, grids, _read_number(line, of_community), grid_number, needs_grid
        )


def _find_number_columns(table: Table) -> tuple[Column | None, Column | None]:
    """Return the columns with the district's own codes of communities and of grids.

    A column is not used if a spreadsheet has rounded its codes, or if it only counts a community's grids.
    """
    lines = [each for each in table.lines if not _is_remark(each)]
    has_grids = any(each.name == "grid" for each in table.columns)

    def find(name: str, headings: Sequence[str]) -> Column | None:
        named = [each for each in table.columns if each.name == name]
        for column in named or [each for each in table.columns if compact(each.heading) in headings]:
            numbers = [number for line in lines if (number := _read_number(line, column))]
            is_short = all(len(each) <= _MAX_ORDINAL_LENGTH for each in numbers)
            counts = name == "grid_number" and is_short and len(set(numbers)) < len(numbers)
            is_name = is_short and _is_read(column, table) and column.name == "grid"
            if numbers and all(map(is_own_number, numbers)) and not (counts or is_name):
                return column
        return None

    plain = ("编码", "代码")
    return find("community_number", () if has_grids else plain), find(
        "grid_number", ("网格编号", *plain)
    ) if has_grids else None


def _read_number(line: Line, column: Column | None) -> str | None:
    if column is None or column.position >= len(line.row):
        return None
    number = normalise_own_number(line.row[column.position].text)
    return number if any(each.isascii() and each.isalnum() for each in number) else None


def _is_read(column: Column, table: Table) -> bool:
    """Return whether any line takes its value from this column, and not from an alternative."""
    at = column.position
    return any(
        at < len(each.row) and each.cells.get(column.name or "") is each.row[at] for each in table.lines
    )


def list_unused_columns(table: Table) -> tuple[str, ...]:
    """Return the headings of the columns that the import ignores."""
    numbered = _find_number_columns(table)

    def is_unused(column: Column) -> bool:
        at = column.position
        if column in numbered or not any(at < len(each.row) and each.row[at].text for each in table.lines):
            return False
        return column.name in ("community_number", "grid_number") or (
            not _is_read(column, table) and column.name in (None, *LAYOUT.alternatives)
        )

    return tuple(
        each.heading for each in table.columns if compact(each.heading) != "序号" and is_unused(each)
    )


def _is_remark(line: Line) -> bool:
    return any(_NO_PLACE.search(compact(cell.text)) for cell in line.cells.values())


def _read_grids(line: Line) -> list[str]:
    """Return the grids in a row, whose cell may list several."""
    text = line.text("grid") or ""
    parts = [each for each in _SEVERAL.split(text) if each.strip()]
    if not all(each.strip().endswith("网格") or each.strip().isdigit() for each in parts):
        parts = [text]
    return [_validate_name(each, line.number) for each in parts if each not in _AS_ABOVE]


def _read_name(line: Line, column: str) -> str | None:
    text = line.text(column)
    return None if text is None else _validate_name(text, line.number)


def _validate_name(text: str, row: int) -> str:
    name = normalise_name(text)
    if not name or len(name) > _MAX_NAME_LENGTH:
        raise ReferenceDataError(f"row {row}", "unfit_name", longest=_MAX_NAME_LENGTH)
    if _FAILED_FORMULA.fullmatch(name):
        raise ReferenceDataError(f"row {row}", "formula_failed", name=name)
    if _ROUNDED_NUMBER.fullmatch(name):
        raise ReferenceDataError(f"row {row}", "digits_lost", name=name)
    if "?" in name or "\ufffd" in name:
        raise ReferenceDataError(f"row {row}", "character_lost", name=name)
    return name


def format_csv(places: Sequence[Place]) -> str:
    """Return the list as CSV; without communities it is the empty template."""
    grids: dict[str | None, list[Place]] = {}
    for each in places:
        if each.tier is Tier.GRID:
            grids.setdefault(each.parent, []).append(each)
    communities = [each for each in places if each.tier is Tier.COMMUNITY and not each.street_office]
    none = "无" if any(each.street for each in communities) else ""
    file = io.StringIO()
    writer = csv.writer(file, lineterminator="\r\n")
    width = None if any(each.number for each in places) else len(("street", *LAYOUT.needed))
    writer.writerow([LAYOUT.get_heading(name) for name in LAYOUT.columns][:width])
    for each in communities:
        for name, number in [(grid.name_zh, grid.number) for grid in grids.get(each.code, ())] or [
            ("", None)
        ]:
            row = (each.street or none, each.name_zh, name, format_cell(each.number), format_cell(number))
            writer.writerow(row[:width])
    return file.getvalue()
