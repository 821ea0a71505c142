"""Reads and writes the list of communities and grids by name, as districts keep it."""

import csv
import io
import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from msgspec.structs import replace

from chassis.tables.cells import compact
from chassis.tables.heading import Column, Layout
from chassis.tables.reader import Line, Table
from chassis.tables.values import normalise_name
from contracts.registry.events import Tier
from services.registry.places.organisation.errors import ReferenceDataError
from services.registry.places.organisation.names import normalise_street_name
from services.registry.places.organisation.place import Place
from services.registry.places.reference.adding import Tree

LAYOUT = Layout(
    {
        "street": (
            *("街道", "街道名称", "所属街道", "街道办事处", "街道办", "办事处"),
            *("镇街", "街镇", "乡镇", "乡镇街道", "街道/乡镇", "乡镇/街道"),
        ),
        "community": (
            *("社区", "社区名称", "所属社区", "所在社区", "居委会", "社区居委会"),
            *("村居", "村社区", "社区/村", "村/社区"),
        ),
        "grid": ("网格", "网格名称", "所属网格", "网格名", "网格号", "网格编号", "网格序号"),
    },
    needed=("community", "grid"),
    alternatives=("grid",),
)
_MAX_NAME_LENGTH = 50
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


def build_places(entries: Iterable[Entry], tree: Tree) -> dict[Place, int]:
    """Return the places that a list adds or moves to another street office, each with its row.

    Raises: ReferenceDataError.
    """
    district = tree.require_district("the file")
    found: dict[str, tuple[Place, int]] = {}
    streets: dict[str, tuple[str, int]] = {}

    def place(parent: Place, typed: str, row: int) -> Place:
        known = tree.find_by_name(parent, typed)
        if len(known) > 1:
            raise ReferenceDataError(f"row {row}", "several_named", name=typed)
        if known:
            return known[0]
        new = tree.add(parent, typed)
        found[new.code] = new, row
        return new

    for row, street, name, grids in entries:
        community = place(district, name, row)
        if street is not None:
            other, first = streets.setdefault(community.code, (street, row))
            if street != other:
                raise ReferenceDataError(
                    f"row {row}", "two_streets", first=first, name=name, street=street, other=other
                )
            found[community.code] = replace(community, street=street), first
        for each in grids:
            place(community, each, row)
    return dict(found.values())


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
        yield Entry(line.number, street, community, grids)


def list_unused_columns(table: Table) -> tuple[str, ...]:
    """Return the headings of the columns that the import ignores, such as a district's own codes."""

    def is_unused(column: Column) -> bool:
        at = column.position
        filled = [each for each in table.lines if at < len(each.row) and each.row[at].text]
        if column.name not in (None, *LAYOUT.alternatives):
            return False
        return bool(filled) and not any(each.cells.get(column.name or "") is each.row[at] for each in filled)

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
    grids: dict[str | None, list[str]] = {}
    for each in places:
        if each.tier is Tier.GRID:
            grids.setdefault(each.parent, []).append(each.name_zh)
    communities = [each for each in places if each.tier is Tier.COMMUNITY and not each.street_office]
    none = "无" if any(each.street for each in communities) else ""
    file = io.StringIO()
    writer = csv.writer(file, lineterminator="\r\n")
    writer.writerow(LAYOUT.get_heading(name) for name in LAYOUT.columns)
    for each in communities:
        writer.writerows((each.street or none, each.name_zh, grid) for grid in grids.get(each.code, [""]))
    return file.getvalue()
