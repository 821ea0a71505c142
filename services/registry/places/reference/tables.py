"""Reads reference data from a table, and writes it in the same columns.

A row is a category if its code or its cells say so. Otherwise capitals are a department's code, and
anything else is a place's.
"""

import csv
import io
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date
from typing import Any

from msgspec.structs import replace

from chassis.spreadsheet import format_cell
from chassis.tables.cells import compact
from chassis.tables.errors import Unreadable
from chassis.tables.heading import Layout
from chassis.tables.own_numbers import normalise_own_number
from chassis.tables.reader import Line, Table
from chassis.tables.values import normalise_code, normalise_name, normalise_number, parse_day
from contracts.registry.events import Tier
from contracts.registry.views.imports import ImportState
from contracts.registry.views.reference import ReferenceKind
from contracts.vocabulary import Kind, Urgency
from services.registry.places import reference_data
from services.registry.places.organisation.category import Category
from services.registry.places.organisation.department import Department
from services.registry.places.organisation.errors import ReferenceDataError, UnreadableCellError
from services.registry.places.organisation.place import Place
from services.registry.places.organisation.version import Definition
from services.registry.places.reference.adding import Tree
from services.registry.places.reference.category_rows import (
    HEADINGS,
    SHORT_CODE,
    CodedRow,
    build_category,
    format_trait,
    read_trait,
    restore_codes,
)
from services.registry.places.reference.progress import Progress, iter_without_progress

_PLACE = ("tier", "parent", "zh", "en", "fictional", "valid_from", "valid_to", "successor")
_POSITION = ("longitude_deg", "latitude_deg")
# Projected metres have at most eight digits, with the number of their zone.
_MAX_COORDINATE = 100_000_000
_CATEGORY = ("parent", "zh", "en", "kind", "dept", "urgency", "limit", "small", "photos")
COLUMNS: dict[ReferenceKind, tuple[str, ...]] = {
    ReferenceKind.PLACE: ("code", *_PLACE, *_POSITION, "number"),
    ReferenceKind.DEPARTMENT: ("code", "zh", "en", "former", "number"),
    ReferenceKind.CATEGORY: ("code", *_CATEGORY, "valid_from", "valid_to", *HEADINGS),
}
LAYOUT = Layout(
    {
        "code": ("编码", "代码"),
        "parent": ("上级编码", "上级"),
        "zh": ("中文名称", "名称"),
        "en": ("英文名称",),
        "tier": ("层级",),
        "fictional": ("虚构",),
        "valid_from": ("开始日期", "启用日期"),
        "valid_to": ("结束日期", "停用日期"),
        "successor": ("接替编码",),
        "longitude_deg": ("经度", "横坐标", "Y坐标"),
        "latitude_deg": ("纬度", "纵坐标", "X坐标"),
        "street": ("街道", "所属街道"),
        "former": ("曾用名",),
        "number": ("本区编号",),
        "kind": ("类型",),
        "dept": ("责任部门",),
        "urgency": ("紧急程度",),
        "limit": ("时限",),
        "small": ("可当场办结",),
        "photos": ("需前后照片",),
        **{column: (heading,) for column, heading in HEADINGS.items()},
    },
    needed=("code",),
)
_NAMED_OTHERWISE = {"zh": "name_zh", "en": "name_en", "dept": "department"}
_DEPARTMENT_CODE = re.compile(r"[A-Z]+")
_TASK = ("kind", "dept", "urgency", "limit")
_READ: dict[ReferenceKind, Callable[[dict[str, str]], Definition]] = {
    ReferenceKind.PLACE: reference_data.parse_place,
    ReferenceKind.DEPARTMENT: reference_data.parse_department,
}
_DAYS, _FLAGS = ("valid_from", "valid_to"), ("fictional", "small", "photos")
# Letters and codes that are stored as capitals; people type them either way.
_CAPITALS = ("dept", "kind", "urgency")
_YES, _NO = ("yes", "true", "是", "1"), ("", "no", "false", "否", "0")
_WORDS: Mapping[str, Mapping[str, str]] = {
    "tier": {
        "区": Tier.DISTRICT,
        **dict.fromkeys(("街道", "镇", "乡"), Tier.STREET),
        **dict.fromkeys(("社区", "村"), Tier.COMMUNITY),
        "网格": Tier.GRID,
        "楼栋": Tier.BUILDING,
        "门院": Tier.DOORWAY,
        "单元": Tier.DOORWAY,
        "户": Tier.HOUSEHOLD,
    },
    "kind": {
        "事件": Kind.EVENT,
        "部件": Kind.COMPONENT,
        "服务": Kind.SERVICE,
        "纠纷": Kind.DISPUTE,
    },
    "urgency": {
        "紧急": Urgency.URGENT,
        "一般": Urgency.NORMAL,
        "复杂": Urgency.COMPLEX,
        "调解": Urgency.MEDIATION,
        "信访": Urgency.PETITION,
    },
}
_LIMIT_UNITS = {
    "工作日": "wd",
    "工作小时": "wh",
    "工作时": "wh",
    "小时": "h",
    "天": "d",
    "日": "d",
    "自然日": "d",
}
_AMOUNTS = {"两": 2, "十五": 15, "二十": 20, "三十": 30, "六十": 60} | {
    word: number for number, word in enumerate("一二三四五六七八九十", start=1)
}
_LIMIT = re.compile(rf"(?P<amount>[0-9]+|{'|'.join(_AMOUNTS)})个?(?P<unit>{'|'.join(_LIMIT_UNITS)})以?内?")


def has_codes(table: Table) -> bool:
    """Return whether a table's rows are identified by codes, and not by names."""
    return any(column.name == "code" for column in table.columns)


def has_positions(table: Table) -> bool:
    """Return whether a table states positions, which `parse_definitions` leaves in the table's system."""
    return any(column.name in _POSITION for column in table.columns)


def parse_definitions(
    table: Table,
    *,
    on: date,
    known: Callable[[ReferenceKind, str], Definition | None],
    departments: Iterable[Department] = (),
    categories: Mapping[str, Category] | None = None,
    progress: Progress = iter_without_progress,
) -> dict[int, Definition]:
    """Parse a table with codes into definitions, by the numbers of their rows.

    Missing columns keep the values of the existing definition, which `known(kind, code)` returns. New items
    start on the day `on`, unless their row gives another day. A category may name one of `departments` by its
    Chinese name; `categories` are all that there are so far.

    Raises: ReferenceDataError, which names the row.
    """
    by_name = {compact(each.name_zh).upper().removeprefix("区"): each.code for each in departments}
    columns = [column.name for column in table.columns if column.name is not None]
    found: dict[int, Definition] = {}
    codes: set[str] = set()
    tree = categories or {}
    rows = _find_category_rows(table.lines, columns, known)
    restored = restore_codes(rows.values(), tree)
    for line in progress(ImportState.CHECKING, table.lines):
        definition: Definition
        if (row := rows.get(line.number)) is None:
            definition = _parse_definition(line, columns, on=on, known=known)
        else:
            code = restored[row.code]
            cells = {
                each: _read_cell(line, each) for each in columns if each in COLUMNS[ReferenceKind.CATEGORY]
            }
            if "parent" in cells:
                cells["parent"] = restored.get(row.parent, "")
            if typed := cells.get("dept"):
                cells["dept"] = by_name.get(typed.removeprefix("区"), typed)
            before = known(ReferenceKind.CATEGORY, code)
            definition = _parse_category(cells | {"code": code}, before, on=on, tree=tree)
        if definition.code in codes:
            raise ReferenceDataError(f"row {line.number}", "code_twice", code=definition.code)
        codes.add(definition.code)
        found[line.number] = definition
    return found


def iter_in_named_streets(
    table: Table, found: Mapping[int, Definition], tree: Tree
) -> Iterator[tuple[Definition, int]]:
    """Yield each row's definition with its row number, putting a community under the street in its row.

    `found` has the definitions by row number. A street that does not exist yet is created, and yielded before
    its community. Raises: ReferenceDataError.
    """
    for line in table.lines:
        row, each = line.number, found[line.number]
        if isinstance(each, Place) and each.tier is Tier.COMMUNITY and (name := line.text("street")):
            district = tree.require_district(each.name_zh)
            known = tree.find_by_name(Tier.STREET, district, name)
            if len(known) > 1:
                raise ReferenceDataError(f"row {row}", "several_named", name=name)
            if not known:
                known = [replace(tree.add(Tier.STREET, district, name), valid_from=district.valid_from)]
                yield known[0], row
            each = replace(each, parent=known[0].code)
        yield each, row


def format_csv(kind: ReferenceKind, definitions: Iterable[Definition]) -> str:
    """Return definitions as CSV, which can be changed in a spreadsheet and loaded again."""
    file = io.StringIO()
    writer = csv.writer(file, lineterminator="\r\n")
    writer.writerow(HEADINGS.get(column, column) for column in COLUMNS[kind])
    writer.writerows([_format_cell(each, column) for column in COLUMNS[kind]] for each in definitions)
    return file.getvalue()


def _parse_definition(
    line: Line, columns: Iterable[str], *, on: date, known: Callable[[ReferenceKind, str], Definition | None]
) -> Definition:
    """Parse a row into a definition. Missing columns keep the values of the existing definition."""
    if not (written := _read_cell(line, "code")):
        raise ReferenceDataError(f"row {line.number}", "code_missing")
    kind, code = _parse_code(written)
    before = known(kind, code)
    row = dict.fromkeys(COLUMNS[kind], "") | {"valid_from": on.isoformat()}
    if before is not None:
        row |= {column: _format_cell(before, column) for column in COLUMNS[kind]}
    cells = {column: _read_cell(line, column) for column in columns if column in row}
    if not cells.get("valid_from", "x"):
        del cells["valid_from"]
    if kind is ReferenceKind.PLACE and not (row | cells)["tier"]:
        raise ReferenceDataError(f"row {line.number}", "tier_missing", code=code)
    # Reading turns full-width brackets into plain ones, which does not rename anything.
    row |= {column: text for column, text in cells.items() if text != normalise_name(row[column])}
    # What has no English name goes by its Chinese one, also after it is renamed.
    is_untranslated = before is not None and "en" not in cells and row["en"] == _format_cell(before, "zh")
    if not row["en"] or is_untranslated:
        row["en"] = row["zh"]
    return _READ[kind](row | {"code": code})


def _find_category_rows(
    lines: Iterable[Line], columns: list[str], known: Callable[[ReferenceKind, str], Definition | None]
) -> dict[int, CodedRow]:
    """Return the rows that define categories, by their numbers."""
    has_tasks = any(each in columns for each in _TASK)
    named = [
        (line, CodedRow(_read_code(line, "code"), _read_code(line, "parent"), _read_cell(line, "zh")))
        for line in lines
    ]
    rows = [(line, row) for line, row in named if row.code and not _read_cell(line, "tier")]
    parents = {row.parent for _, row in rows}

    def is_category(line: Line, code: str) -> bool:
        is_known = known(ReferenceKind.CATEGORY, code) is not None
        if has_tasks and (is_known or code in parents or any(_read_cell(line, each) for each in _TASK)):
            return True
        return known(*_parse_code(code)) is None and (
            has_tasks or is_known or bool(SHORT_CODE.fullmatch(code))
        )

    return {line.number: row for line, row in rows if is_category(line, row.code)}


def _read_code(line: Line, column: str) -> str:
    return compact(line.text(column) or "").lstrip("'")


def _parse_category(
    cells: dict[str, Any], before: Any, *, on: date, tree: Mapping[str, Category]
) -> Category:
    """Parse the cells of a category's row. Raises: ReferenceDataError."""
    traits = {each: cells.pop(each) for each in HEADINGS if each in cells}
    if not cells.get("valid_from", "x"):
        del cells["valid_from"]
    columns = [each for each in COLUMNS[ReferenceKind.CATEGORY] if each not in HEADINGS]
    row = {each: "" if before is None else _format_cell(before, each) for each in columns}
    read = reference_data.parse_category(row | {"valid_from": row["valid_from"] or on.isoformat()} | cells)
    fields = [_NAMED_OTHERWISE.get(each, each) for each in cells if each != "code"]
    return build_category(read, fields, traits, on=on, known=tree)


def _parse_code(text: str) -> tuple[ReferenceKind, str]:
    """Return the kind and the code of a department or a place."""
    plain = compact(text).lstrip("'")
    if _DEPARTMENT_CODE.fullmatch(plain):
        return ReferenceKind.DEPARTMENT, plain
    return ReferenceKind.PLACE, normalise_code(plain)


def _read_cell(line: Line, column: str) -> Any:
    try:
        if column in HEADINGS:
            return read_trait(column, line.text(column) or "")
        return _normalise_cell(column, line.text(column) or "")
    except Unreadable as error:
        raise UnreadableCellError(line.number, column, error.code) from error


def _normalise_cell(column: str, text: str) -> str:
    """Normalise a cell to the format of the bundled data files. Raises: Unreadable."""
    if column in _DAYS:
        return _normalise_date(text) if text else ""
    if column in _FLAGS:
        return _normalise_yes_no(text)
    if column in _WORDS:
        text = _WORDS[column].get(text, text)
    if column in ("code", "parent", "successor"):
        return _parse_code(text)[1] if text else ""
    if column in ("zh", "en", "former"):
        return normalise_name(text)
    if column in _POSITION:
        return _normalise_coordinate(text) if text else ""
    plain = compact(text)
    plain = plain.upper() if column in _CAPITALS else plain.lower()
    if plain and column in _WORDS and plain not in _WORDS[column].values():
        raise Unreadable("not_one_of_these")
    return {"limit": normalise_limit, "number": normalise_own_number}.get(column, str)(plain)


def normalise_limit(text: str) -> str:
    """Return `3个工作日` and `三个工作日` as `3wd`, and anything else as it is."""
    found = _LIMIT.fullmatch(text)
    if found is None:
        return text
    return f"{_AMOUNTS.get(found['amount'], found['amount'])}{_LIMIT_UNITS[found['unit']]}"


def _normalise_coordinate(text: str) -> str:
    plain = normalise_number(text)
    try:
        is_right = abs(float(plain)) < _MAX_COORDINATE
    except ValueError:
        is_right = False
    if not is_right:
        raise Unreadable("not_degrees")
    return plain


def _normalise_date(text: str) -> str:
    found = parse_day(text)
    if found is None:
        raise Unreadable("not_a_date")
    return found.isoformat()


def _normalise_yes_no(text: str) -> str:
    if text.lower() not in _YES + _NO:
        raise Unreadable("not_yes_or_no")
    return "yes" if text.lower() in _YES else ""


def _format_cell(definition: Any, column: str) -> str:
    if column in HEADINGS:
        return format_trait(definition, column)
    value = getattr(definition, _NAMED_OTHERWISE.get(column, column))
    if value is None or isinstance(value, bool):
        return "yes" if value else ""
    if column == "number":
        return format_cell(value)
    return str(value)
