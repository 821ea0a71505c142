"""Finds the residential estates 小区 that texts name, without a register. Pure.

A name is learned where a text shows plainly where it begins and ends, and is then looked for in all texts.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from services.intake.recurring.place_names import PERSON

_ENDING = "[家花嘉佳雅豪]园|[花家嘉佳雅]?苑|新城|新村|公寓|公馆|大厦|山庄|庭院|[华豪]庭|[华学]府|[雅名]居"
_END = re.compile(
    rf"(?:(?P<ending>{_ENDING})(?![东西南北中]?(?:路(?!灯)|街|大道)|[镇区])(?:小区)?|小区"
    "|(?=[一二三四五]期)|(?<=[园城湾])(?=物业|业主))"
)
# An address ends here, or words lead up to one.
_ADDRESS = (
    "[大街国省]道|[县区市镇乡路街巷号]|[置品障]房|(?<=..)[村岛]|[东西南北][郊侧段]"
    "|位于|住在?|[在是]|购?买[了的]?|反映|投诉"
)
_GRAMMAR = (
    "[的了我们你您他她其这那该本此个每各些于至到从把被对与及或有没不无为向给让等因但就都去进出入请叫找年月日]"
    "|关于|业主|居民|市民|物业|开发商|旁边?|附近|对面|门口|[表显]示|咨询|建议|要求|[造形]成|导致|影响|解决"
)
_STEM = re.compile(rf"(?:.*(?:(?P<address>{_ADDRESS})|{_GRAMMAR}|[^一-鿿]))?(?P<stem>.*)", re.DOTALL)
# What is said of any estate.
_KIND = re.compile(
    "住宅|[居移]民|安置|搬迁|老旧|家属|生活|商[住品业]|高[档层端]|封闭|开放|[廉公]租|保障|[新在]建|周[边围]|隔壁|[所居]住"
    "|很多|多数|所有|部分|目前|现在|[中大]心|[屋楼]顶|入户|空中|后花|[小大]花|美[好丽]家|(?:学生|老[年人]|单身|式)公|.期|一[所间座套]"
)
_SHORTEST_STEM, _LONGEST_STEM = 2, 6
# From this length on, a name is known without the word 小区.
_TELLING_STEM = 4
_SHORTEST_NAME = 3
_ENDS_LIKE_A_NAME = re.compile("..[园城湾]$")
_ROAD = re.compile("[东西南北中]?(?:路(?!灯)|街|大道)")


def find_estates(texts: Sequence[str]) -> list[str | None]:
    """Return the first housing estate that each text names, or None.

    Names are collected from all the texts first, so a name that is clear in one is also found in the others.
    """
    names = {name for text in texts for name in _iter_names(text)}
    by_start = defaultdict(list)
    for name in sorted(names, key=len, reverse=True):
        # Of two names that end alike, the longer one has usually caught some words before it.
        tails = (name[start:] for start in range(1, len(name) - _SHORTEST_NAME + 1))
        if names.isdisjoint(tails):
            by_start[name[:_SHORTEST_NAME]].append(name)
    return [next(_iter_mentions(text, by_start), None) for text in texts]


def _iter_mentions(text: str, by_start: dict[str, list[str]]) -> Iterator[str]:
    """Yield the known names in a text from left to right, except where they are part of a road's name.

    `by_start` has the names by their first characters, the longest first.
    """
    for at in range(len(text)):
        for name in by_start.get(text[at : at + _SHORTEST_NAME], ()):
            if text.startswith(name, at) and not _ROAD.match(text, at + len(name)):
                yield name


def _iter_names(text: str) -> Iterator[str]:
    """Yield the names of the estates that a text seems to mention.

    A name is a stem and an ending, as in 翠柳 + 新城. The text is searched for the place where a name ends,
    and the stem reaches back from there to an address, a common word or a character that is not Chinese.
    """
    for end in _END.finditer(text):
        before = text[max(0, end.start() - 2 * _LONGEST_STEM) : end.start()]
        start = _STEM.fullmatch(before)
        assert start, "every text matches"
        stem = _remove_person(start["stem"])
        ending = end["ending"] or ""
        # Words such as 老旧小区 or 学生公寓 describe a kind of estate, and name none.
        if not _SHORTEST_STEM <= len(stem) <= _LONGEST_STEM or _KIND.search(stem + ending[:1]):
            continue
        if ending or _ENDS_LIKE_A_NAME.search(stem):
            yield stem + ending
        # Any verb can stand before 小区, so such a stem must follow an address or begin the text.
        elif start["address"] or start["stem"] == before:
            yield stem if len(stem) >= _TELLING_STEM else f"{stem}小区"


def _remove_person(stem: str) -> str:
    """Return the stem of an estate's name without any person's name in it.

    Only a surname can be recognised, and a given name follows it. So just the stem's last two characters
    are kept, or "" if no more than those follow the surname.
    """
    surname = PERSON.search(stem)
    if surname is None:
        return stem
    after_surname = stem[surname.end() :]
    return after_surname[-_SHORTEST_STEM:] if len(after_surname) > _SHORTEST_STEM else ""
