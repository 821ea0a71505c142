"""Finds the columns of a file that hold something else than their heading says, or that it lacks. Pure."""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence

from chassis.tables.cells import compact
from chassis.tables.errors import Unreadable
from chassis.tables.reader import Line, Table
from chassis.tables.values import is_phone, normalise_phone, parse_day
from contracts.registry.views.import_previews import ImportAnswer, MisplacedColumn
from contracts.registry.views.people import RowFault
from services.registry.residents.imports.columns import Faults
from services.registry.residents.imports.presence import get_column_role
from services.registry.residents.imports.relations import parse_relation

MISPLACED = "misplaced_column"
_SAMPLE, _FEW, _MOST, _SOME = 200, 3, 0.6, 0.3
_SHAPES: dict[str, Callable[[str], object]] = {
    "phone": lambda text: is_phone(normalise_phone(text), demo=True),
    "id_number": re.compile(r"\d{17}[\dXx]").fullmatch,
    "birthday": parse_day,
    "sex": re.compile("[男女]").fullmatch,
    "relation": lambda text: not text.isdigit() and parse_relation(text),
    "home": re.compile(r"(号楼|[栋幢排]|单元)\d").search,
}
_NAME = re.compile("[\u4e00-\u9fff]{2,4}")
# The field to ask for if most rows have one of these faults, and the fields that would do instead.
_NEEDED = {
    ("birthday", "required"): ("birthday", "id_number"),
    ("id_number", "number_or_phone"): ("birthday", "id_number"),
    ("household", "unknown_household"): ("home", "flat"),
    ("place", "unknown_place"): ("home", "flat", "place"),
    ("owner_name", "required"): ("owner_name", "owner_organisation"),
    ("owner_id_number", "required"): ("owner_id_number",),
}
_NEEDED_FOR_ADDRESS = {"building_missing": "building", "flat_missing": "flat", "doorway_missing": "doorway"}


def find_misplaced_columns(table: Table) -> tuple[MisplacedColumn, ...]:
    """Return the columns of a roster whose cells mostly look like those of another field."""
    sample = table.lines[:: len(table.lines) // _SAMPLE + 1]
    headings = {each.name: each.heading for each in reversed(table.columns)}
    misplaced = []
    for field in ("name", *_SHAPES):
        texts = [compact(text) for line in sample if (text := line.text(field))]
        if other := _find_other_shape(field, texts):
            misplaced.append(MisplacedColumn(heading=headings[field], field=field, looks_like=other))
    return tuple(misplaced)


def _find_other_shape(field: str, texts: Sequence[str]) -> str | None:
    shapes = [_list_shapes(text) for text in texts]
    misfits = [each for each in shapes if each and field not in each]
    if len(misfits) < max(_FEW, _SOME * len(texts)):
        return None
    other, count = Counter(name for each in shapes for name in each if name != field).most_common(1)[0]
    # Names differ from row to row, and notes such as 停机 do not.
    is_varied = other != "name" or len(set(texts)) >= _MOST * len(texts)
    return other if is_varied and count >= _MOST * len(texts) else None


def _list_shapes(text: str) -> list[str]:
    """Return the fields that a text could be a value of."""
    found = []
    for field, fits in _SHAPES.items():
        try:
            if fits(text):
                found.append(field)
        except Unreadable:
            # It is such a value, although an ambiguous one.
            found.append(field)
    return found or (["name"] if _NAME.fullmatch(text) else [])


def question_columns(lines: Iterable[Line], table: Table, faults: Faults) -> Iterator[Line]:
    """Yield the rows, and record a fault for each cell of a misplaced column that is not confirmed."""
    is_confirmed = faults.answers.get(MISPLACED) is ImportAnswer.YES
    fields = [] if is_confirmed else [each.field for each in find_misplaced_columns(table)]
    for line in lines:
        for field in fields:
            if field in line.cells:
                faults.add(line.number, field, MISPLACED)
        yield line


def find_needed_field(table: Table, faults: Sequence[RowFault]) -> str | None:
    """Return the missing field that makes every row fail, if an unrecognised column may hold it."""
    roles = {get_column_role(each) for each in table.columns}
    if None not in roles or len({each.row for each in faults}) < len(table.lines):
        return None
    for (column, code), count in Counter((each.column, each.code) for each in faults).most_common():
        fields = (_NEEDED_FOR_ADDRESS[code],) if code in _NEEDED_FOR_ADDRESS else _NEEDED.get((column, code))
        if fields and roles.isdisjoint(fields) and count >= _MOST * len(table.lines):
            return fields[0]
    return None
