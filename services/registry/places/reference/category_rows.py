"""The codes and the traits of categories in the table with codes."""

import re
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any, NamedTuple

from chassis.tables.cells import compact
from chassis.tables.errors import Unreadable
from contracts.category_words import FLAG_NAMES, PROCEDURE_NAMES, PURPOSE_NAMES
from services.registry.places.organisation.category import Category
from services.registry.places.reference.category_change import is_new_meaning, revise_category
from services.registry.places.standard_categories import load_standard_categories

HEADINGS = {
    "procedure": "办理程序",
    "purposes": "专门用途",
    "flags": "属性",
    "resembles": "参照的标准类别",
    "street_leads": "属地街道主办",
    "new_meaning": "改作他用",
}
_NAMES: Mapping[str, Mapping[Any, Any]] = {
    "procedure": PROCEDURE_NAMES,
    "purposes": PURPOSE_NAMES,
    "flags": FLAG_NAMES,
}
_SEPARATORS = re.compile(r"[、,，;；/\s]+")
_YES, _NO = ("是", "yes", "true", "1"), ("否", "no", "false", "0")
_NONE = "无"
# The standard codes have two or four digits, of which a spreadsheet drops a leading zero.
SHORT_CODE = re.compile(r"\d{1,4}")
# A downloaded row still has these from the code's earlier meaning.
_LEFT_OVER = ("name_en", "small", "photos", "street_leads", "purposes", "flags", "resembles")


class CodedRow(NamedTuple):
    """The code, the parent and the name that a row gives a category, as they are written."""

    code: str
    parent: str
    name: str


def restore_codes(rows: Iterable[CodedRow], known: Mapping[str, Category]) -> dict[str, str]:
    """Map each code in the rows to the code that it means, restoring a leading zero that was lost."""
    rows = list(rows)
    names = {each.code: each.name for each in rows}
    written = {*names, *(each.parent for each in rows if each.parent)}
    is_released_form = all(SHORT_CODE.fullmatch(each) for each in written) and all(
        _pad(each.code)[:-2] == _pad(each.parent) for each in rows if each.parent
    )

    def restore(code: str) -> str:
        padded = _pad(code)
        if code in known or not SHORT_CODE.fullmatch(code) or (padded in names and not is_released_form):
            return code
        is_known = padded in known and names.get(code, "") in {"", known[padded].name_zh}
        return padded if is_released_form or is_known else code

    return {each: restore(each) for each in written}


def _pad(code: str) -> str:
    return code.zfill(len(code) + len(code) % 2)


def read_trait(column: str, text: str) -> Any:
    """Return the value in a cell of one of the `HEADINGS`, or None if it is empty. Raises: Unreadable."""
    plain = compact(text).lower()
    if not plain:
        return None
    if column == "resembles":
        return "" if plain == _NONE else _find_standard_code(plain)
    if column not in _NAMES:
        if plain not in _YES + _NO:
            raise Unreadable("not_yes_or_no")
        return plain in _YES
    values = {word: value for value, name in _NAMES[column].items() for word in (value.value, name.zh)}
    words = [each for each in _SEPARATORS.split(text.lower()) if each not in {"", _NONE}]
    if not set(words) <= set(values) or (column == "procedure" and len(words) != 1):
        raise Unreadable("not_one_of_these")
    return values[words[0]] if column == "procedure" else tuple(values[each] for each in words)


def _find_standard_code(plain: str) -> str:
    for each in load_standard_categories().values():
        if not each.is_group and (plain == each.name_zh or _pad(plain) == each.code):
            return each.code
    raise Unreadable("not_one_of_these")


def format_trait(category: Category, column: str) -> str:
    """Return the cell of one of the `HEADINGS`."""
    if category.is_group or column == "new_meaning":
        return ""
    value = _get_field(category, column)
    if column == "resembles":
        return str(value or "")
    if column == "street_leads":
        return _YES[0] if value else ""
    return "、".join(_NAMES[column][each].zh for each in (value if isinstance(value, tuple) else (value,)))


def build_category(
    read: Category,
    fields: Iterable[str],
    traits: Mapping[str, Any],
    *,
    on: date,
    known: Mapping[str, Category],
) -> Category:
    """Return the category that a row defines.

    The row states those `fields` of the parsed category `read`, and the `traits` that are not None.

    Raises: UnclassifiableError.
    """
    before, said = known.get(read.code), traits.get("new_meaning")
    stated = {name: getattr(read, name) for name in fields}
    stated |= {name: value for name, value in traits.items() if value is not None and name != "new_meaning"}
    if before is not None:
        emptied = {"purposes": (), "flags": (), "resembles": "", "street_leads": False}
        stated = {name: value for name, value in emptied.items() if name in traits} | stated
        is_redefined = is_new_meaning(before, read, stated=said)
        unsaid = _LEFT_OVER if is_redefined else ("procedure", "flags")
        stated = {
            name: value
            for name, value in stated.items()
            if name not in unsaid or value != _get_field(before, name)
        }
    return revise_category(before, stated, code=read.code, on=on, known=known, new_meaning=said)


def _get_field(category: Category, name: str) -> Any:
    return getattr(category if hasattr(category, name) else category.traits, name)
