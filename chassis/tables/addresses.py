"""Reads addresses as people write them: `幸福小区三栋2单元101室`, `3#2-101`, `河边平房3排5号`. Pure."""

import re
from functools import lru_cache
from typing import NamedTuple

from chassis.folding import fold_text
from chassis.numerals import NUMERAL, convert_to_digits
from chassis.tables.cells import to_half_width
from chassis.tables.errors import Unreadable

MAX_ADDRESS_CHARS = 80
_NUMERAL = f"{NUMERAL}+"
_LABEL = f"(?:(?<![A-Z])[A-Z][0-9]*|[0-9]+[A-Z]?|{_NUMERAL})"
_SIDE = "[东西南北中左右前后甲乙丙丁]{1,2}"
_WAY = f"(?P<way>{_LABEL}|{_SIDE})号?(?P<kind>单元|门洞|门|梯|排)"
_IS_LABEL = re.compile(f"{_SIDE}|(?:{_SIDE})?{_LABEL}")
_GAPS = re.compile(r"[\s,、/_~‐-―−-]+")
# `3号楼附1号` is a building if a doorway or a flat follows, and else a flat.
_ANNEX = f"附{_LABEL}号(?:楼|-?(?:[0-9]|{_NUMERAL}))"
_NUMBERED = re.compile(
    f"(?P<estate>(?:(?!单元).)*?)第?(?P<number>[0-9]+-[0-9]+(?!楼)|{_LABEL})-?"
    f"(?P<kind>号楼|号?[栋幢座]楼?|#楼|#(?=.)|楼)(?!楼?{_ANNEX})(?P<rest>.*)"
)
_IN_A_STREET = re.compile(
    f"(?P<estate>(?:(?!单元).)*?)(?P<number>{_LABEL})(?P<kind>号)院?-?(?P<rest>{_LABEL}.*)"
)
_BUNGALOWS = re.compile("(?P<estate>.*?平房)区?(?P<rest>.*)")
_DASHED = re.compile(f"(?P<estate>.*?)(?P<number>{_LABEL})-(?P<rest>(?:{_LABEL}|{_SIDE}).*)")
_NAMED = re.compile(f"(?P<estate>.+?)-?(?P<rest>(?:{_WAY}|[0-9]|{_NUMERAL}[号室]$).*)")
_DOORWAY = re.compile(f"第?{_WAY}-?(?P<flat>.*)")
_SHORT_DOORWAY = re.compile(f"(?P<way>{_LABEL})-(?P<flat>.+)")
_LAST_DOORWAY = re.compile(f"{_WAY}$")
_FLOOR = re.compile(f"(?P<below>负|地下|B)?(?P<floor>[0-9]+|{_NUMERAL})[层楼]-?(?P<flat>.+)")
_FLAT = re.compile(
    f"((?:负|半?地下室?|附|{_SIDE})?{_LABEL}(?:(?:[-附之]|号附){_LABEL})?(?:{_SIDE})?|{_SIDE}|半?地下室|阁楼)"
    "(?:号?[室户房院]|[号门#])?"
)
_LOST = re.compile("[?？\ufffd]")
_REMARK = re.compile(r"\([^()]*\)$")
# What a spreadsheet makes of 3-2-1 and of 2-1.
_DATE = re.compile(r"(19|20)\d\d[-/]\d\d?[-/]\d\d?( 0?0:00(:00)?)?|\d\d?月\d\d?日")
_MIN_DIGITS_WITH_FLOOR = 3
# The rows of a roster repeat the same few estates, doorways and flats.
_per_part = lru_cache(maxsize=4096)

BUILDING = "号楼"
_PUNCTUATION = re.compile(r"[^\w#]+")
_IDLE_GAP = re.compile(r"(?<!\d) | (?!\d)")
# 三栋楼 are three buildings, but 三栋楼下 is below building 3.
_NUMBER = re.compile(
    f"的?第?({NUMERAL}{{1,6}}(?![栋幢](?:居民)?楼(?![上下前后内外道顶梯门]))|(?<![0-9])[0-9]{{1,6}})"
    "(?=[号栋幢#区期]|网格)"
)
_BUILDING = re.compile("(?<=[0-9a-z])(?:号楼|号?[栋幢座]|#楼?)")
# 3-2-501 within a sentence, but neither a date nor a part of a longer number or address.
_DASHED_IN_TEXT = re.compile(
    r"(?<![-0-9A-Za-z楼栋幢座#])[0-9]{1,3}-[0-9]-(?!20[1-9][0-9])[0-9]{3,4}(?![-0-9])"
)


class Address(NamedTuple):
    """The parts of an address, with numbers in digits.

    A building without a `number` is known by the name in `estate`. `kind` is the word after its number.
    `doorway` is empty where a building has none.
    """

    estate: str
    number: str
    doorway: str
    flat: str
    kind: str = "号楼"

    @property
    def is_bungalow(self) -> bool:
        """Whether the home is one of a group of bungalows 平房, which stand in rows."""
        return not self.number and self.estate.endswith("平房")


def normalise_address(text: str) -> str:
    """Convert a text to half width and capitals, and replace each separator by one hyphen."""
    return _GAPS.sub("-", to_half_width(text).upper().removesuffix(".0")).strip("-'。")


def join_address(start: str, building: str = "", doorway: str = "", flat: str = "") -> str:
    """Return the cells of an address as one plain text. Raises: Unreadable."""
    cells = (start, building, doorway, flat)
    if any(len(each) > MAX_ADDRESS_CHARS for each in cells):
        raise Unreadable("length")
    if _LOST.search("".join(cells)):
        raise Unreadable("character_lost")
    if any(_DATE.fullmatch(each) for each in cells):
        raise Unreadable("address_is_a_date")
    start, building, doorway, flat = map(normalise_address, cells)
    flat = _strip_repeated_parts(flat, building, doorway)
    if _IS_LABEL.fullmatch(building.removesuffix("号")):
        building = f"{building.removesuffix('号')}号楼"
    if _IS_LABEL.fullmatch(doorway):
        doorway += "单元"
    if building.startswith(start):
        start = ""
    return "-".join(filter(None, (start, building, doorway, flat)))


def _strip_repeated_parts(flat: str, building: str, doorway: str) -> str:
    """Return `101` for `3-2-101` and `2-101` where other cells name building 3 and doorway 2."""
    *before, last = flat.split("-")
    if not before:
        return flat
    number, way = (re.sub("[^0-9A-Z]", "", convert_to_digits(each)) for each in (building, doorway))
    if before == [number, way] or (before == [way] and len(last) >= _MIN_DIGITS_WITH_FLOOR):
        return last
    return flat.partition("-")[2] if not way and len(before) > 1 and before[0] == number else flat


def parse_address(text: str) -> Address:
    """Read a plain text as the address of a home. Raises: Unreadable."""
    text = _REMARK.sub("", text)
    found = (
        _NUMBERED.fullmatch(text)
        or _BUNGALOWS.fullmatch(text)
        or _IN_A_STREET.fullmatch(text)
        or _DASHED.fullmatch(text)
        or _NAMED.fullmatch(text)
    )
    if found is None:
        raise Unreadable("not_an_address")
    parts = found.groupdict()
    estate = _parse_estate(parts["estate"])
    number = convert_to_digits(parts.get("number", ""))
    if not number and (_IS_LABEL.fullmatch(estate) or _DOORWAY.match(estate)):
        raise Unreadable("building_missing")
    kind = "号" if number and parts.get("kind") == "号" else "号楼"
    if number and not number[-1].isdigit() and parts.get("kind") in {"座", "栋"}:
        kind = parts["kind"]
    return Address(estate, number, *_split_doorway_and_flat(parts["rest"].strip("-")), kind=kind)


@_per_part
def _parse_estate(text: str) -> str:
    text = re.sub("(?<![0-9A-Z])-|-(?![0-9A-Z])", "", text)
    return re.sub(f"({_LABEL})(?:号?[栋幢]楼?|#楼?)附$", r"\1号楼附", text)


@_per_part
def _split_doorway_and_flat(text: str) -> tuple[str, str]:
    """Return the doorway and the flat in the part of an address after its building."""
    found = _DOORWAY.fullmatch(text) or _SHORT_DOORWAY.fullmatch(text)
    doorway, written = ("", text) if found is None else (convert_to_digits(found["way"]), found["flat"])
    if not written:
        raise Unreadable("flat_missing")
    flat = parse_flat(written)
    if flat is None:
        raise Unreadable("not_an_address")
    return doorway, flat


def parse_flat(text: str) -> str | None:
    """Return the number of a flat: `101` for `1层101室`, and `5层东` for `五楼东户`.

    Returns None if the text is not the number of a flat.
    """
    floor = ""
    if found := _FLOOR.fullmatch(text):
        floor = ("负" if found["below"] else "") + convert_to_digits(found["floor"])
        text = found["flat"]
    found = _FLAT.fullmatch(text)
    if found is None:
        return None
    flat = convert_to_digits(found[1]).replace("号附", "附")
    names_its_floor = len(flat) >= _MIN_DIGITS_WITH_FLOOR and flat.startswith(floor)
    return flat if not floor or names_its_floor else f"{floor}层{flat}"


def parse_building(name: str) -> tuple[str, str]:
    """Return the estate and the number in the plain name of a building on record."""
    name = _REMARK.sub("", name)
    for text in (name, re.sub("(?<=[号#])院?$", "楼", name)):
        found = _NUMBERED.fullmatch(text)
        if found is not None and not found["rest"]:
            return _parse_estate(found["estate"]), convert_to_digits(found["number"])
    return _parse_estate(name.replace("平房区", "平房")), ""


def parse_doorway(name: str) -> str:
    """Return the number in the plain name of a doorway on record; empty if it has none."""
    found = _LAST_DOORWAY.search(name)
    if found:
        return convert_to_digits(found["way"])
    return convert_to_digits(name if _IS_LABEL.fullmatch(name) else "")


@_per_part
def make_estate_key(estate: str) -> str:
    """Return a key that all spellings of an estate's name share, such as `桥头一区` and `桥头1区小区`."""
    return convert_to_digits(fold_text(estate).replace("小区", ""))


def make_searchable(text: str) -> str:
    """Return a sentence with its addresses in one spelling: `桥头一区 二栋` is `桥头1区2号楼`."""
    text = _DASHED_IN_TEXT.sub(lambda found: _spell_out(parse_address(found[0])), fold_text(text))
    text = _IDLE_GAP.sub("", _PUNCTUATION.sub(" ", text.casefold()))
    text = _NUMBER.sub(lambda found: f" {convert_to_digits(found[1])}", text)
    return _BUILDING.sub(BUILDING, _IDLE_GAP.sub("", text.replace("  ", " ")))


def _spell_out(address: Address) -> str:
    return f"{address.number}{BUILDING}{address.doorway}单元{address.flat}"
