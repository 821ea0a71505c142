"""Tells namesakes apart by the towns of their reports. Pure."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

# A few reports are always filed under the wrong place.
_CLEAR_SHARE = 0.8


def split_by_town(rows: Iterable[int], towns: Sequence[str | None]) -> dict[str | None, list[int]]:
    """Group by town the reports that name the same place. `rows` are indexes into `towns`.

    Reports without a town join the town that has nearly all the others. If there is no such town, they stay
    under None.
    """
    found = defaultdict(list)
    for row in rows:
        found[towns[row]].append(row)
    known = Counter({town: len(each) for town, each in found.items() if town})
    for town, count in known.most_common(1):
        if count >= _CLEAR_SHARE * known.total():
            found[town] += found.pop(None, [])
    return found
