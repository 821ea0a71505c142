"""Groups reports by place, and those of one place by matter. Pure; no service's process imports it."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple
from uuid import UUID, uuid5

import numpy as np
from msgspec.structs import replace
from sklearn.cluster import AgglomerativeClustering
from sklearn.feature_extraction.text import TfidfVectorizer

from services.intake.recurring.place_names import extend_to_full_name, find_name_endings
from services.intake.recurring.problem import MIN_CASES, Problem
from services.intake.recurring.stock_phrases import remove_stock_phrases
from services.intake.recurring.towns import split_by_town

# The mean similarity within a group. A grid is large, so its reports must say nearly the same.
_AT_ONE_PLACE, _IN_ONE_GRID = 0.065, 0.45
# Added for the same category, and subtracted for different ones.
_CATEGORY_WEIGHT = 0.08
# A name in more reports than both of these is the town's, or a common noun.
_RARE_COUNT, _RARE_SHARE = 200, 0.05
# Time and memory grow with the square of this.
_COMPARISON_BATCH_SIZE = 2_000
_PAIRS = re.compile(r"(?=([^\W\d_]{2}))")
_OF_ANY_ADDRESS = ("小区", "号楼", "单元")


class Report(NamedTuple):
    """A case to group; `grid` and `building` are None if they must not be used as its place.

    `town` is its street or town, or the district for a directly governed community. `estate` is the one that
    its text names.
    """

    case_id: UUID
    text: str
    category: str | None = None
    grid: str | None = None
    building: str | None = None
    town: str | None = None
    estate: str | None = None


class _Group(NamedTuple):
    """The reports that concern one matter at one place."""

    place: str
    rows: list[int]


class _Matters:
    """Compares reports by category, and by pairs of characters weighted by rarity."""

    def __init__(self, reports: Sequence[Report]) -> None:
        words = TfidfVectorizer(
            analyzer=lambda text: _PAIRS.findall(text) or [text], sublinear_tf=True, dtype=np.float32
        )
        self._vectors = words.fit_transform(each.text for each in reports)
        self._columns = words.vocabulary_
        codes = ["", *(each.category or "" for each in reports)]
        self._categories = np.unique(codes, return_inverse=True)[1][1:]

    def group(self, rows: list[int], threshold: float, *, place: str = "") -> Iterator[_Group]:
        """Yield the groups among the reports of one place. The place's name is ignored in the comparison."""
        rows = sorted(rows, key=lambda row: int(self._categories[row]))
        for start in range(0, len(rows) - MIN_CASES + 1, _COMPARISON_BATCH_SIZE):
            some = rows[start : start + _COMPARISON_BATCH_SIZE]
            found = defaultdict(list)
            for row, label in zip(some, self._cluster(some, threshold, place), strict=True):
                found[label].append(row)
            yield from (_Group(place, each) for each in found.values() if len(each) >= MIN_CASES)

    def find_nearest(self, row: int, among: list[int]) -> int:
        """Return the report that is most similar to a given one."""
        return among[int((self._vectors[among] @ self._vectors[row].T).toarray().argmax())]

    def _cluster(self, rows: list[int], threshold: float, place: str) -> list[int]:
        """Return a cluster number for each of the reports."""
        vectors, codes = self._vectors[rows], self._categories[rows]
        ignored = [self._columns.get(each, -1) for each in (*_PAIRS.findall(place), *_OF_ANY_ADDRESS)]
        vectors.data[np.isin(vectors.indices, ignored)] = 0
        agreement = np.where(codes[:, None] == codes, 1, -1) * np.outer(codes > 0, codes > 0)
        distances = (1 - (vectors @ vectors.T).toarray() - _CATEGORY_WEIGHT * agreement).clip(min=0)
        clustering = AgglomerativeClustering(
            None, metric="precomputed", linkage="average", distance_threshold=1 - threshold
        )
        return list(clustering.fit_predict(distances))


def regroup(reports: Sequence[Report], earlier: Sequence[Problem] = ()) -> list[Problem]:
    """Return all problems after grouping the cases again.

    Existing problems keep their ids. A problem with a decision also keeps its pinned cases.
    """
    decided = {each.problem_id: list(each.pinned) for each in earlier if each.decisions}
    pinned = {case: each.problem_id for each in earlier for case in each.pinned}
    former = {case: each.problem_id for each in earlier if not each.decisions for case in each.case_ids}
    found: dict[UUID, Problem] = {}
    if not reports:
        return [each for each in earlier if each.decisions]
    reports = [each._replace(text=remove_stock_phrases(each.text)) for each in reports]
    matters = _Matters(reports)
    ids = [each.case_id for each in reports]
    for place, rows in _find_groups(reports, matters):
        if anchors := [row for row in rows if ids[row] in pinned]:
            for row in set(rows).difference(anchors):
                decided[pinned[ids[matters.find_nearest(row, anchors)]]].append(ids[row])
            continue
        cases = tuple(sorted(ids[row] for row in rows))
        votes = Counter(former[each] for each in cases if each in former)
        problem_id = votes.most_common(1)[0][0] if votes else uuid5(cases[0], "problem")
        while problem_id in found or problem_id in decided:
            problem_id = uuid5(problem_id, "problem")
        found[problem_id] = Problem(problem_id=problem_id, place=place, case_ids=cases)
    kept = (
        replace(each, case_ids=tuple(sorted(decided[each.problem_id]))) for each in earlier if each.decisions
    )
    return [*kept, *found.values()]


def _find_groups(reports: Sequence[Report], matters: _Matters) -> list[_Group]:
    """Group reports by named place or building first, and the remaining ones by grid and category."""
    groups = _remove_overlaps(list(_group_by_place(reports, matters)))
    taken = {row for group in groups for row in group.rows}
    grids = defaultdict(list)
    for row, report in enumerate(reports):
        if report.grid and row not in taken:
            grids[report.grid, report.category].append(row)
    return groups + [group for rows in grids.values() for group in matters.group(rows, _IN_ONE_GRID)]


def _group_by_place(reports: Sequence[Report], matters: _Matters) -> Iterator[_Group]:
    towns = [each.town for each in reports]
    buildings = defaultdict(list)
    for place, rows in _iter_named_places(reports):
        for in_one_town in split_by_town(rows, towns).values():
            yield from matters.group(in_one_town, _AT_ONE_PLACE, place=place)
    for row, report in enumerate(reports):
        if report.building:
            buildings[report.building].append(row)
    for rows in buildings.values():
        yield from matters.group(rows, _AT_ONE_PLACE)


def _iter_named_places(reports: Sequence[Report]) -> Iterator[_Group]:
    """Yield a group of reports for each estate that they name, and then for each other named place.

    Other places are matched by the ending of their names. An ending in very many reports is left out,
    because it is a town's name or a common noun.
    """
    estates, endings = defaultdict(list), defaultdict(list)
    for row, report in enumerate(reports):
        if report.estate:
            estates[report.estate].append(row)
        for key in find_name_endings(report.text):
            # Skip the ending of the report's own estate: it would join estates whose names end alike.
            if key.removesuffix("小区") not in (report.estate or ""):
                endings[key].append(row)
    for name, rows in sorted(estates.items()):
        yield _Group(name, rows)
    max_reports = max(_RARE_COUNT, _RARE_SHARE * len(reports))
    for key, rows in sorted(endings.items()):
        if MIN_CASES <= len(rows) <= max_reports:
            yield _Group(extend_to_full_name(key, [reports[row].text for row in rows]), rows)


def _remove_overlaps(candidates: list[_Group]) -> list[_Group]:
    """Give each report to its largest group; a group that lies mostly in a larger one joins it."""
    groups: list[_Group] = []
    owners: dict[int, int] = {}
    for place, rows in sorted(candidates, key=lambda each: (-len(each.rows), -len(each.place))):
        free = [row for row in rows if row not in owners]
        shared = Counter(owners[row] for row in rows if row in owners).most_common(1)
        if shared and 2 * shared[0][1] > len(rows):
            groups[shared[0][0]].rows.extend(free)
            owners.update(dict.fromkeys(free, shared[0][0]))
        elif len(free) >= MIN_CASES:
            owners.update(dict.fromkeys(free, len(groups)))
            groups.append(_Group(place, free))
    return groups
