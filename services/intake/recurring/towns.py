"""Tells namesakes apart by the towns of their reports. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

# A few reports are always filed under the wrong place.
_CLEAR_SHARE = 0.8


def split_by_town(rows: Iterable[int], towns: Sequence[str | None]) -> dict[str | None, list[int]]:
    """Split the reports that name the same place by their town.

    `towns` has the town of every report, and `rows` are the indexes of the reports to split. Those without
    a town join the town that has nearly all the others, or else stay under None.
    """
    found = defaultdict(list)
    for row in rows:
        found[towns[row]].append(row)
    counts = Counter({town: len(each) for town, each in found.items() if town})
    if counts:
        [(largest, count)] = counts.most_common(1)
        if count >= _CLEAR_SHARE * counts.total():
            found[largest] += found.pop(None, [])
    return found
