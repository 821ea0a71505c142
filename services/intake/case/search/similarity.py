"""Which open cases may be the same as what somebody is about to report. Pure."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Generic, NamedTuple, Protocol, TypeVar

from contracts.vocabulary import Point
from services.distance import distance_m
from services.intake.case.search.terms import pairs_of

NEAR_M = 300.0
LATELY = timedelta(days=30)
# Two texts about the same matter share so many of the pairs of characters of the shorter one.
_ALIKE = 0.25


class Reported(Protocol):
    """What is compared of a case."""

    @property
    def category(self) -> str | None:
        """Its category."""

    @property
    def grid(self) -> str:
        """Its grid."""

    @property
    def point(self) -> Point | None:
        """Where it is."""

    @property
    def text(self) -> str:
        """What its reporter says."""

    @property
    def reported_at(self) -> datetime:
        """When it was reported."""


C = TypeVar("C", bound=Reported)


class Sketch(NamedTuple):
    """What is known of a report that is still being written; `suggested` are categories by its words."""

    category: str | None = None
    point: Point | None = None
    grid: str | None = None
    pairs: frozenset[str] = frozenset()
    suggested: frozenset[str] = frozenset()


class Likely(NamedTuple, Generic[C]):
    """A case that may be the same; `distance_m` is None if either place is not known."""

    case: C
    likeness: float
    distance_m: float | None


def likely(cases: Iterable[C], sketch: Sketch, *, now: datetime, most: int) -> list[Likely[C]]:
    """Return the cases that may be the same, the likeliest first."""
    found = [each for case in cases if (each := _compared(case, sketch, now)) is not None]
    return sorted(found, key=lambda each: each.likeness, reverse=True)[:most]


def _compared(case: C, sketch: Sketch, now: datetime) -> Likely[C] | None:
    """Compare place, category, words and time; None where place or matter is another."""
    away = None if case.point is None or sketch.point is None else distance_m(case.point, sketch.point)
    is_near = case.grid == sketch.grid if away is None else away <= NEAR_M
    if not is_near:
        return None
    words, same_category = _shared(sketch.pairs, pairs_of(case.text)), _same_category(case, sketch)
    if case.category in sketch.suggested:
        words = max(words, _ALIKE)
    if (sketch.category is not None or sketch.pairs) and not same_category and words < _ALIKE:
        return None
    closeness = 0.5 if away is None else 1 - away / NEAR_M
    # Of two that are much alike, the newer one.
    age = (now - case.reported_at) / LATELY / 4
    return Likely(case, same_category + words + closeness - age, away)


def _same_category(case: Reported, sketch: Sketch) -> bool:
    return sketch.category is not None and case.category == sketch.category


def _shared(one: frozenset[str], other: frozenset[str]) -> float:
    return len(one & other) / min(len(one), len(other)) if one and other else 0.0
