"""Reads and writes the list of streets, communities and grids by name, as districts keep it."""

import csv
import io
import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from chassis.spreadsheet import format_cell
from chassis.tables.cells import compact
from chassis.tables.heading import Column, Layout
from chassis.tables.own_numbers import is_own_number, normalise_own_number
from chassis.tables.reader import Line, Table
from chassis.tables.values import normalise_name
from contracts.registry.events import Tier
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.names import STREET_HEADINGS
from services.registry.places.organisation.place import Place

_CODE_WORDS = ("编码", "代码", "ID")
LAYOUT = Layout(
    {
        "street": STREET_HEADINGS,
        "community": (
            *("社区", "社区名称", "所属社区", "所在社区", "居委会", "社区居委会"),
            *("村居", "村社区", "社区/村", "村/社区", "COMMUNITY_NAME"),
            *("村", "村名", "村名称", "村居名称", "行政村", "行政村名称", "村委会", "所属村"),
        ),
        "grid": ("网格", "网格名称", "所属网格", "网格名", "网格号", "网格编号", "网格序号", "GRID_NAME"),
        "community_number": (
            *(f"{unit}{each}" for unit in ("社区", "村") for each in _CODE_WORDS),
            "社区编号",
            "COMMUNITY_ID",
            "COMMUNITY_CODE",
        ),
        "grid_number": (*(f"网格{each}" for each in _CODE_WORDS), "GRID_ID", "GRID_CODE"),
        "street_number": (
            *(f"{unit}{each}" for unit in ("街道", "镇", "乡镇") for each in _CODE_WORDS),
            *("街道编号", "STREET_ID", "STREET_CODE"),
        ),
        "district": ("县", "区", "县区", "区县", "县名称", "区名称", "区县名称"),
    },
    needed=("community", "grid"),
    alternatives=("grid",),
)
WITHOUT_GRIDS = Layout(LAYOUT.columns, needed=("community",))
_MAX_NAME_LENGTH = 50
# A column of people, or of grids under a heading that is not known.
_NOT_OF_COMMUNITIES = re.compile("姓名|网格(?![数员长])")
# 统计用区划代码: a village's twelve digits begin with the nine of its town, whose own row ends in 000.
_DIVISION_HEADING = re.compile("区划(代码|编码|码)")
_DIVISION_CODE = re.compile(r"(\d{9})\d{3}")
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
    """A row of the list, with its merged cells filled in.

    `street` is empty for a directly governed community, and None in a list without streets. A row without a
    `community` only names its street. `implied_street_number` is read from the community's official code.
    """

    row: int
    street: str | None
    community: str | None
    grids: Sequence[str]
    community_number: str | None = None
    grid_number: str | None = None
    needs_grid: bool = False
    street_number: str | None = None
    implied_street_number: str | None = None
    district: str | None = None


def is_list_of_communities(columns: Sequence[Column]) -> bool:
    """Return whether a table without grids is a list of communities, rather than of things in them."""
    headings = [each for each in columns if compact(each.heading) != "序号"]
    if any(_NOT_OF_COMMUNITIES.search(each.heading) for each in headings):
        return False
    return len(headings) == 1 or any(
        each.name in ("street", "community_number") or _DIVISION_HEADING.search(each.heading)
        for each in headings
    )


def parse_entries(table: Table) -> Iterator[Entry]:
    """Yield the rows that name places.

    An empty cell takes the value of the cell above, because merged cells look like that in a text file. But
    if the list repeats its streets in every row, an empty street cell means that there is none.

    Raises: ReferenceDataError.
    """
    lines = [each for each in table.lines if not _is_remark(each)]
    written = [each.text("street") for each in lines]
    repeats_streets = any(one == other and one not in (None, *_AS_ABOVE) for one, other in pairwise(written))
    street_positions = [column.position for column in table.columns if column.name == "street"]
    street_codes, community_codes, grid_codes = _find_number_columns(table)
    is_official = community_codes is not None and bool(_DIVISION_HEADING.search(community_codes.heading))
    needs_grid = not any(each.name == "grid" for each in table.columns)
    street = "" if street_positions else None
    community = None
    district = None
    for line in lines:
        own_street, own_community = _read_name(line, "street"), _read_name(line, "community")
        if line.text("district") not in (None, *_AS_ABOVE):
            district = line.text("district")
        # The reader takes 无 and a dash for empty cells.
        says_none = own_street is None and any(
            each < len(line.row) and line.row[each].text for each in street_positions
        )
        if own_street not in (*_AS_ABOVE, street) and (
            own_street or says_none or (repeats_streets and own_community)
        ):
            street = own_street or ""
            community = None
        grids = _read_grids(line)
        if own_community is not None and own_community not in _AS_ABOVE:
            community = own_community
        elif not (grids or own_street):
            continue
        if grids and community is None:
            raise ReferenceDataError(f"row {line.number}", "community_missing")
        number = _read_number(line, community_codes)
        official = _DIVISION_CODE.fullmatch(number or "") if is_official else None
        yield Entry(
            row=line.number,
            street=street,
            community=community if own_community or grids else None,
            grids=grids,
            community_number=number,
            grid_number=_read_number(line, grid_codes) if len(grids) == 1 else None,
            needs_grid=needs_grid,
            street_number=_read_number(line, street_codes),
            implied_street_number=official[1] if official else None,
            district=district,
        )


def _find_number_columns(table: Table) -> tuple[Column | None, Column | None, Column | None]:
    """Return the columns with the district's own codes of streets, of communities and of grids.

    A column is not used if a spreadsheet has rounded its codes, or if it only counts a community's grids.
    """
    lines = [each for each in table.lines if not _is_remark(each)]
    has_grids = any(each.name == "grid" for each in table.columns)

    def find(name: str, headings: Sequence[str]) -> Column | None:
        named = [each for each in table.columns if each.name == name]
        for column in named or [each for each in table.columns if compact(each.heading) in headings]:
            numbers = [number for line in lines if (number := _read_number(line, column))]
            is_short = all(len(each) <= _MAX_ORDINAL_LENGTH for each in numbers)
            is_ordinal = name == "grid_number" and is_short and len(set(numbers)) < len(numbers)
            is_name = is_short and _is_read(column, table) and column.name == "grid"
            if numbers and all(map(is_own_number, numbers)) and not (is_ordinal or is_name):
                return column
        return None

    plain = ("编码", "代码")
    # A list may have the official codes of its county and its towns as well.
    official = max(
        (each for each in table.columns if _DIVISION_HEADING.search(each.heading)),
        key=lambda column: len({_read_number(line, column) for line in lines}),
        default=None,
    )
    if official is not None and not any(
        _DIVISION_CODE.match(_read_number(each, official) or "") for each in lines
    ):
        official = None
    of_villages = [compact(official.heading)] if official else []
    return (
        find("street_number", ()),
        find("community_number", of_villages if has_grids else (*of_villages, *plain)),
        find("grid_number", ("网格编号", *plain)) if has_grids else None,
    )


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
        return column.name in ("street_number", "community_number", "grid_number") or (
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
    grids: dict[str | None, list[Place | None]] = {}
    for each in places:
        if each.tier is Tier.GRID:
            grids.setdefault(each.parent, []).append(each)
    streets = {each.code: each for each in places if each.tier is Tier.STREET}
    communities = [each for each in places if each.tier is Tier.COMMUNITY]
    rows: list[tuple[Place | None, ...]] = [
        (streets.get(each.parent or ""), each, grid)
        for each in communities
        for grid in grids.get(each.code) or [None]
    ]
    parents = {each.parent for each in communities}
    rows += [(each, None, None) for code, each in streets.items() if code not in parents]
    file = io.StringIO()
    writer = csv.writer(file, lineterminator="\r\n")
    columns = ("street", "community", "grid", "community_number", "grid_number", "street_number")
    width = None if any(each.number for each in places) else len(("street", *LAYOUT.needed))
    writer.writerow([LAYOUT.get_heading(name) for name in columns][:width])
    for street, community, grid in rows:
        names = [each.name_zh if each else "" for each in (street, community, grid)]
        numbers = [format_cell(each.number if each else None) for each in (community, grid, street)]
        writer.writerow([names[0] or ("无" if streets else ""), *names[1:], *numbers][:width])
    return file.getvalue()
