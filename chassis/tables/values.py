"""Parses cell values in the formats that people commonly type. Pure.

Ambiguous values are never guessed: `Unreadable` gives the reason.
"""

import re
from datetime import date, timedelta

from chassis.tables.cells import compact, to_half_width
from chassis.tables.errors import Unreadable

_DAY = re.compile(r"(\d{4})[-/.年](\d{1,2})[-/.月](\d{1,2})[日号]?|(\d{4})(\d{2})(\d{2})", re.ASCII)
_TIME = re.compile(r"[T ]\d{1,2}:\d{2}(:\d{2}(\.\d+)?)?$", re.ASCII)
_DAY_AND_MONTH = re.compile(r"(\d{1,2})[-/.](\d{1,2})[-/.](\d{4})", re.ASCII)
_SHORT_YEAR = re.compile(r"'?\d{2}[-/.年]\d{1,2}[-/.月]\d{1,2}日?|\d{1,2}[-/.]\d{1,2}[-/.]\d{2}", re.ASCII)
_MONTH = re.compile(r"\d{4}[-/.年]\d{1,2}月?|\d{4}年?", re.ASCII)
# The days that spreadsheets count from the end of 1899, here those from 1927 to 2173.
_SERIAL = re.compile(r"([1-9]\d{4})(\.\d+)?", re.ASCII)
_FIRST_SERIAL = date(1899, 12, 30)
_MONTHS = 12
_THOUSANDS = re.compile(r"\d{1,3}(,\d{3})+(\.\d+)?", re.ASCII)
_AREA_UNIT = re.compile(r"(平方米|平米|平方|㎡|m2|m²|平)$", re.IGNORECASE)
# A mobile number, or a landline number with its area code; digits only.
_PHONE = re.compile(r"1[3-9][0-9]{9}|0[0-9]{9,11}")
# An unassigned prefix for demo cells.
_DEMO_PHONE = re.compile(r"120[0-9]{8}")
_MOBILES = re.compile(r"1\d{10}", re.ASCII)
# A number with a fraction, as programs write columns that also have empty cells: 13800000001.0
_PHONE_SIGNS = re.compile(r"(?<=^\d{11})\.0$|[-()·.]", re.ASCII)
_CHINA = re.compile(r"(?:(?:\+|00)86|86(?=1\d{10}$))(?=(\d?))", re.ASCII)
_IDEOGRAPHS = "\u3400-\u9fff\uf900-\ufaff\U00020000-\U000323af"
_GAP = re.compile(rf"(?<=[{_IDEOGRAPHS}]) +(?=[{_IDEOGRAPHS}])")
# Names of some peoples have a dot between their parts; keyboards offer many.
_DOT = re.compile(rf"(?<=[{_IDEOGRAPHS}]) *[·•・‧∙⋅.] *(?=[{_IDEOGRAPHS}])")
_STAND_IN = re.compile(
    r"[-0/\\.:*?x×_]+|(\d)\1{6,}|1900-0?1-0?0|[暂均]?[无没]有?(电话|手机|号码?|身份证|证件?|户口)?|"
    r"[暂尚]?[未待](办理?|办证|补办?|补充|提供|登记|填写?|采集|上户口?|落户|查|定|核实?|知)|"
    r"补?办理?中|不详|不清楚?|不知道?|空缺?|缺失?|n/a|null|none|nan",
    re.IGNORECASE,
)


def is_stand_in(text: str) -> bool:
    """Return whether a text only fills the place of a missing number or date: `0`, `无`, `未办理`."""
    return _STAND_IN.fullmatch(compact(text)) is not None


def parse_day(text: str) -> date | None:
    """Read a date: `2012-06-01`, `2012.6.1`, `2012年6月1日`, `20120601`, or the number behind a date cell.

    Raises: Unreadable for `01/02/2012`, `12-6-1` and `2012年6月`.
    """
    plain = compact(_TIME.sub("", to_half_width(text).strip())).replace("。", ".").lstrip("'")
    if found := _DAY.fullmatch(plain):
        return _try_date(*(int(part) for part in found.groups() if part is not None))
    if found := _SERIAL.fullmatch(plain):
        return _FIRST_SERIAL + timedelta(days=int(found[1]))
    if found := _DAY_AND_MONTH.fullmatch(plain):
        first, second, year = map(int, found.groups())
        if first != second and first <= _MONTHS and second <= _MONTHS:
            raise Unreadable("day_or_month")
        return _try_date(year, *((second, first) if first > _MONTHS else (first, second)))
    if _SHORT_YEAR.fullmatch(plain):
        raise Unreadable("short_year")
    if _MONTH.fullmatch(plain):
        raise Unreadable("day_missing")
    return None


def _try_date(year: int, month: int, day: int) -> date | None:
    try:
        return date(year, month, day)
    except ValueError:
        return None


def normalise_phone(text: str) -> str:
    """Return a phone number as digits: `138 0000 0001`, `+86-13800000001`, `(0353)2021234`.

    Raises: Unreadable for several numbers.
    """
    digits = _PHONE_SIGNS.sub("", compact(text).lstrip("'"))
    if abroad := _CHINA.match(digits):
        # From abroad, area codes are dialled without their zero.
        digits = ("" if abroad[1] in "01" else "0") + digits[abroad.end() :]
    if len(_MOBILES.findall(digits)) > 1:
        raise Unreadable("several_phones")
    return digits


def is_phone(text: str, *, demo: bool) -> bool:
    """Return whether `text` is a valid phone number, or an invented one if `demo`."""
    return _PHONE.fullmatch(text) is not None or (demo and _DEMO_PHONE.fullmatch(text) is not None)


def normalise_id_number(text: str) -> str:
    """Return an identity number without blanks, as ordinary digits and with a capital X."""
    return compact(text).lstrip("'‘’`").upper()


def normalise_code(text: str) -> str:
    """Normalise the code of a place."""
    return compact(text).lstrip("'").lower()


def normalise_name(text: str) -> str:
    """Return a name without the spaces used to align short names: `李 明` becomes `李明`."""
    plain = to_half_width(text)
    return plain if plain.isalpha() else _DOT.sub("·", _GAP.sub("", " ".join(plain.split())))


def normalise_number(text: str) -> str:
    """Return a number without its unit and thousands separators: `1,068.50 ㎡` is `1068.50`."""
    plain = _AREA_UNIT.sub("", compact(text))
    return plain.replace(",", "") if _THOUSANDS.fullmatch(plain) else plain
