"""The problems reported in the half-year, with their frequencies, seasons, texts and pictures."""

import csv
from collections.abc import Iterable, Sequence
from datetime import date
from pathlib import Path
from random import Random

import msgspec

from chassis.working_time import Limit
from contracts.categories import Traits
from contracts.procedures import PROCEDURES, Rules
from contracts.vocabulary import Kind, Urgency
from services.registry.places.organisation.category import Category

_FILE = Path(__file__).with_name("matters.csv")
_ALL_YEAR = range(1, 13)
DISPUTES, PETITIONS = "06", "07"
BACKLOG, WRONGDOING = "0704", "0702"


class Matter(msgspec.Struct, frozen=True, kw_only=True):
    """A kind of problem that can be reported: a category with sample texts and pictures.

    `weight` is its relative frequency; a matter with weight 0 is never drawn at random. Where some of
    its `reports` tell of a danger to life, `calm` is one that does not.
    """

    code: str
    name: str
    kind: Kind
    urgency: Urgency
    limit: Limit
    department: str
    small: bool
    traits: Traits
    weight: int
    months: range
    picture: str
    reports: tuple[str, ...]
    result: str
    calm: str = ""

    @property
    def group(self) -> str:
        """The code of the first-level category."""
        return self.code[:2]

    @property
    def rules(self) -> Rules:
        """The rules of the matter's procedure."""
        return PROCEDURES[self.traits.procedure]

    @property
    def urgent(self) -> bool:
        """Whether the matter is urgent: departments sign its orders at once and work on holidays."""
        return self.urgency is Urgency.URGENT

    @property
    def visible(self) -> bool:
        """Whether the problem can be shown in a photo."""
        return self.kind in {Kind.EVENT, Kind.COMPONENT}

    def happens_on(self, day: date) -> bool:
        """Return whether the matter is in season on this day."""
        return day.month in self.months


class Matters:
    """The catalogue of all matters that can be reported."""

    def __init__(self, categories: Iterable[Category]) -> None:
        known = {each.code: each for each in categories}
        with _FILE.open(encoding="utf-8", newline="") as file:
            self.all = tuple(_parse_matter(row, known[row["code"]]) for row in csv.DictReader(file))
        self._by_code = {each.code: each for each in self.all}

    def __getitem__(self, code: str) -> Matter:
        return self._by_code[code]

    def of(self, group: str) -> tuple[Matter, ...]:
        """Return the matters of a first-level category."""
        return tuple(each for each in self.all if each.group == group)

    def usual(self) -> tuple[Matter, ...]:
        """Return the matters that are drawn at random."""
        return tuple(each for each in self.all if each.weight)


def draw(matters: Sequence[Matter], day: date, rng: Random) -> Matter | None:
    """Return a random matter that occurs on this day, by weight; None where there is none."""
    fitting = [each for each in matters if each.happens_on(day)]
    return rng.choices(fitting, [each.weight or 1 for each in fitting])[0] if fitting else None


def _parse_matter(row: dict[str, str], category: Category) -> Matter:
    kind, urgency, limit, department = category.kind, category.urgency, category.limit, category.department
    if kind is None or urgency is None or limit is None or department is None:
        raise ValueError(f"{category.code} is no category of the second level")
    return Matter(
        code=category.code,
        name=category.name_zh,
        kind=kind,
        urgency=urgency,
        limit=Limit.parse(limit),
        department=department,
        small=category.small,
        traits=category.traits,
        weight=int(row["weight"]),
        months=_parse_month_range(row["months"]),
        picture=row["picture"],
        reports=tuple(row["reports"].split("|")),
        result=row["result"],
        calm=row["calm"],
    )


def _parse_month_range(text: str) -> range:
    first, _, last = text.partition("-")
    return range(int(first), int(last) + 1) if text else _ALL_YEAR
