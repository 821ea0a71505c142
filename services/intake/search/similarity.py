"""Finds open cases that may duplicate a new report. Pure."""

from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import NamedTuple
from uuid import UUID

from contracts.vocabulary import Point
from services.distance import measure_distance_m
from services.intake.reference.meanings import FIRST_MEANING
from services.intake.search.terms import list_pairs
from services.intake.search.wording import TextComparer

NEAR_M = 300.0
LATELY = timedelta(days=30)
# The likeness of a case that has only a suggested category in common with a report.
_SUGGESTED = 0.25


class OpenCase(NamedTuple):
    """The fields of an open case that are compared with a new report, and displayed."""

    case_id: UUID
    number: str
    category: str | None
    grid: str
    point: Point | None
    text: str
    reported_at: datetime
    is_classified: bool = False
    confidential: bool = False
    meaning: int = FIRST_MEANING


class DraftReport(NamedTuple):
    """The fields of a report for which duplicates are sought; `unfinished` while it is being written.

    `suggested` holds the codes of the categories that the report is likely to belong to. `meanings` says
    what codes mean today; a case from another meaning has nothing in common with the report by its code.
    """

    category: str | None = None
    point: Point | None = None
    grid: str | None = None
    text: str = ""
    suggested: frozenset[str] = frozenset()
    unfinished: bool = False
    meanings: Mapping[str, int] = MappingProxyType({})


class Match(NamedTuple):
    """A possible duplicate with its score; `distance_m` is None if either position is unknown."""

    case: OpenCase
    likeness: float
    distance_m: float | None


def find_best_matches(
    cases: Iterable[OpenCase], draft: DraftReport, *, comparer: TextComparer, now: datetime, limit: int
) -> list[Match]:
    """Return the possible duplicates of a draft report, best match first."""
    if not list_pairs(draft.text):
        draft = draft._replace(text="")
    found = [each for case in cases if (each := _score_match(case, draft, comparer, now)) is not None]
    return sorted(found, key=lambda each: each.likeness, reverse=True)[:limit]


def _score_match(case: OpenCase, draft: DraftReport, comparer: TextComparer, now: datetime) -> Match | None:
    """Score a case by place, category, text and age; None if it is too far away or unrelated."""
    away = None if case.point is None or draft.point is None else measure_distance_m(case.point, draft.point)
    is_near = case.grid == draft.grid if away is None else away <= NEAR_M
    if not is_near:
        return None
    words = (
        comparer.measure_likeness(draft.text, case.text, same_place=away is not None) if draft.text else 0.0
    )
    if draft.unfinished and draft.text:
        words = max(words, comparer.measure_containment(draft.text, case.text))
    category = _get_present_category(case, draft)
    same_category = category is not None and category == draft.category
    if category in draft.suggested:
        words = max(words, _SUGGESTED)
    if (draft.category is not None or draft.text) and not same_category and not words:
        return None
    closeness = 0.5 if away is None else 1 - away / NEAR_M
    # Of two that are much alike, the newer one.
    age = (now - case.reported_at) / LATELY / 4
    return Match(case, same_category + words + closeness - age, away)


def _get_present_category(case: OpenCase, draft: DraftReport) -> str | None:
    """Return a case's category, unless its code means something else today."""
    present = draft.meanings.get(case.category or "")
    return case.category if present is None or present == case.meaning else None
