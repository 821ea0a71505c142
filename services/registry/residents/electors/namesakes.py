"""The names under which electors are published, so that namesakes can be told apart. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import date
from typing import NamedTuple
from uuid import UUID

from chassis.tables.values import normalise_name
from contracts.vocabulary import Name

# Shown instead of the address of somebody whom a ruling has added.
LIVES_ELSEWHERE = Name(zh="不在本社区居住", en="Lives elsewhere")


class NamedAdult(NamedTuple):
    """An adult with their full name; building and home are empty for somebody who lives elsewhere."""

    person_id: UUID
    name: str
    birthday: date
    building: str
    home_zh: str
    home_en: str


def make_unique_names(adults: Iterable[NamedAdult]) -> dict[UUID, str]:
    """Return a unique name for each adult, adding as little personal detail as possible.

    The result does not depend on the order of the adults.
    """
    by_name: dict[str, list[NamedAdult]] = defaultdict(list)
    for each in adults:
        by_name[normalise_name(each.name)].append(each)
    names: dict[UUID, str] = {}
    for group in by_name.values():
        names |= {group[0].person_id: group[0].name} if len(group) == 1 else _distinguish(group)
    return names


def _distinguish(namesakes: list[NamedAdult]) -> dict[UUID, str]:
    """Make duplicate names unique by adding the first detail that differs, or else a number by age."""
    holders = Counter(mark for each in namesakes for mark in set(_list_distinguishing_details(each)))
    numbers = Counter[str]()
    names = {}
    for each in sorted(namesakes, key=lambda adult: (adult.birthday, adult.person_id)):
        marks = _list_distinguishing_details(each)
        numbers[marks[-1]] += 1
        own = next((mark for mark in marks if holders[mark] == 1), f"{marks[-1]}，{numbers[marks[-1]]}")
        names[each.person_id] = f"{each.name}（{own}）"
    return names


def _list_distinguishing_details(adult: NamedAdult) -> tuple[str, ...]:
    building = adult.building or LIVES_ELSEWHERE.zh
    born = f"{adult.birthday.year}年生"
    return building, f"{building}，{born}", f"{adult.home_zh or building}，{born}"
