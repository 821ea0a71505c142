"""Measures how the product handles long letters: their duplicates, and the problems that recur in them."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import count, islice
from random import Random

from services.intake.recurring.grouping_program import group_all
from tools.bench.texts.district import District, Row
from tools.bench.texts.shares import format_share

_PER_GRID, _PAGE = 31, 200


def measure(district: District, letters: Sequence[Row]) -> Iterator[str]:
    """Yield one line for each figure."""
    filed = district.file(_group_by_grid(letters))
    marked = [(item, row["cluster"]) for item, row in district.triage(filed) if row["cluster"]]
    places = [(item["grid"], cluster) for item, cluster in marked]
    found = [
        any(filed.get(each["case_id"], {}).get("cluster") == cluster for each in item["similar"])
        for item, cluster in marked
        if places.count((item["grid"], cluster)) > 1
    ]
    yield f"letters offered their twin among {_PER_GRID - 1}: {format_share(found)}"
    group_all(district.database)
    yield _score_recurring(list(_iter_problems(district)), filed)


def _group_by_grid(letters: Sequence[Row]) -> Iterator[list[Row]]:
    """Yield a shuffled list of letters for each grid, until all letters are used.

    Each list has the next two letters of every cluster, and is filled up with letters that have no cluster.
    """
    random, clusters = Random(0), defaultdict(list)
    for row in random.sample(letters, len(letters)):
        clusters[row["cluster"]].append(row)
    unmarked = iter(clusters.pop("", []))
    for start in count(0, 2):
        rows = [row for cluster in clusters.values() for row in cluster[start : start + 2]]
        rows += islice(unmarked, max(0, _PER_GRID - len(rows)))
        if not rows:
            return
        yield random.sample(rows, len(rows))


def _iter_problems(district: District) -> Iterator[set[str]]:
    """Yield the case ids of each recurring problem."""
    for offset in count(0, _PAGE):
        page = district.get("/recurring-problems", limit=_PAGE, offset=offset)
        yield from (set(each["case_ids"]) for each in page["items"])
        if not page["more"]:
            return


def _score_recurring(problems: Sequence[set[str]], filed: Mapping[str, Row]) -> str:
    """Score the recurring problems that were found, each a set of case ids, against the letters' clusters.

    Each cluster is compared with the one problem that has most of its letters.
    """
    recalled: list[bool] = []
    precise: list[bool] = []
    for cluster in {row["cluster"] for row in filed.values()} - {""}:
        own = {case_id for case_id, row in filed.items() if row["cluster"] == cluster}
        overlaps = [(len(problem & own), problem) for problem in problems if problem & own]
        _, best = max(overlaps, default=(0, set[str]()))
        recalled += (each in best for each in own)
        precise += (each in own for each in best)
    recall, precision = format_share(recalled), format_share(precise)
    return f"{len(problems)} problems; marked ones: recall {recall}, precision {precision}"
