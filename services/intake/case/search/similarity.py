"""Finds open cases that may duplicate a new report. Pure."""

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


class Comparable(Protocol):
    """The fields of a case that are compared with a new report."""

    @property
    def category(self) -> str | None:
        """The category code of the case."""

    @property
    def grid(self) -> str:
        """The grid code of the case."""

    @property
    def point(self) -> Point | None:
        """The coordinates of the case."""

    @property
    def text(self) -> str:
        """The text of the report."""

    @property
    def reported_at(self) -> datetime:
        """The time of the report."""


C = TypeVar("C", bound=Comparable)


class DraftReport(NamedTuple):
    """The fields of a report that is still being written.

    `suggested` holds the codes of the categories that the report is likely to belong to.
    """

    category: str | None = None
    point: Point | None = None
    grid: str | None = None
    pairs: frozenset[str] = frozenset()
    suggested: frozenset[str] = frozenset()


class Match(NamedTuple, Generic[C]):
    """A possible duplicate with its score; `distance_m` is None if either position is unknown."""

    case: C
    likeness: float
    distance_m: float | None


def best_matches(cases: Iterable[C], draft: DraftReport, *, now: datetime, most: int) -> list[Match[C]]:
    """Return the possible duplicates of a draft report, best match first."""
    found = [each for case in cases if (each := _score_match(case, draft, now)) is not None]
    return sorted(found, key=lambda each: each.likeness, reverse=True)[:most]


def _score_match(case: C, draft: DraftReport, now: datetime) -> Match[C] | None:
    """Score a case by place, category, text and age; None if it is too far away or unrelated."""
    away = None if case.point is None or draft.point is None else distance_m(case.point, draft.point)
    is_near = case.grid == draft.grid if away is None else away <= NEAR_M
    if not is_near:
        return None
    words, same_category = _overlap_ratio(draft.pairs, pairs_of(case.text)), _same_category(case, draft)
    if case.category in draft.suggested:
        words = max(words, _ALIKE)
    if (draft.category is not None or draft.pairs) and not same_category and words < _ALIKE:
        return None
    closeness = 0.5 if away is None else 1 - away / NEAR_M
    # Of two that are much alike, the newer one.
    age = (now - case.reported_at) / LATELY / 4
    return Match(case, same_category + words + closeness - age, away)


def _same_category(case: Comparable, draft: DraftReport) -> bool:
    return draft.category is not None and case.category == draft.category


def _overlap_ratio(one: frozenset[str], other: frozenset[str]) -> float:
    """Return the share of the smaller set that is also in the larger set."""
    return len(one & other) / min(len(one), len(other)) if one and other else 0.0
