"""How many cases of each kind a community has: exact totals, distributed at random. Pure."""

from collections.abc import Sequence
from random import Random
from typing import NamedTuple

REFORMED = ("c01", "c02", "c03", "c04", "c05")
# The article's figures: 1151 cases reported, 1116 of them closed; about 200 disputes; 9 old petitions, 8
# closed.
REPORTED, STILL_OPEN = 1151, 35
DISPUTES, DISPUTES_OPEN = 205, 2
BACKLOG, BACKLOG_OPEN = 9, 1
FOUND_BY_OTHERS = 62
SETTLED_ON_SPOT = 36
# The other 33 communities. The article says of them only that the five are among the first ten.
ELSEWHERE, ELSEWHERE_ON_SPOT, ELSEWHERE_DISPUTES = 1500, 24, 33
_MERGED, _WITHDRAWN, _GIVEN_UP = 20, 8, 5

_EVENLY = (0.93, 1.07)
_UNEVENLY = (0.78, 1.28)
_CLOSED_ELSEWHERE = (0.86, 0.945)
_FOUND_ELSEWHERE = (0.72, 0.92)
_BETTER_AT_CLOSING, _BETTER_AT_FINDING = 4, 3


class Volume(NamedTuple):
    """The number of cases of each kind in one community.

    `reported` counts the reports of grid workers, and `found` those of other reporters. `open`,
    `disputes_open` and `backlog_open` count the cases among `reported`, `disputes` and `backlog` that stay
    open.
    """

    reported: int
    open: int
    found: int
    disputes: int = 0
    disputes_open: int = 0
    backlog: int = 0
    backlog_open: int = 0
    spot: int = 0
    merged: int = 0
    withdrawn: int = 0
    given_up: int = 0


def draw_volumes(others: Sequence[str], scale: float, rng: Random) -> dict[str, Volume]:
    """Return the case counts by community: for the five reformed communities and for those in `others`."""
    return _draw_reformed_volumes(scale, rng) | _draw_other_volumes(list(others), scale, rng)


def apply_scale(number: int, scale: float) -> int:
    """Multiply a number by the scale, rounding half up."""
    return int(number * scale + 0.5)


def apportion(total: int, weights: Sequence[float]) -> list[int]:
    """Distribute a whole number by weight with the largest-remainder method."""
    exact = [total * weight / sum(weights) for weight in weights]
    given = [int(share) for share in exact]
    by_remainder = sorted(range(len(exact)), key=lambda each: given[each] - exact[each])
    for each in by_remainder[: total - sum(given)]:
        given[each] += 1
    return given


def _draw_reformed_volumes(scale: float, rng: Random) -> dict[str, Volume]:
    def spread(number: int) -> list[int]:
        return apportion(apply_scale(number, scale), [rng.uniform(*_EVENLY) for _ in REFORMED])

    rows = zip(
        spread(REPORTED),
        # Evenly, since one case changes a community's completion rate by half a per cent.
        apportion(apply_scale(STILL_OPEN, scale), [1.0] * len(REFORMED)),
        spread(FOUND_BY_OTHERS),
        spread(DISPUTES),
        spread(DISPUTES_OPEN),
        spread(BACKLOG),
        spread(BACKLOG_OPEN),
        spread(SETTLED_ON_SPOT),
        spread(_MERGED),
        spread(_WITHDRAWN),
        spread(_GIVEN_UP),
        strict=True,
    )
    return {community: Volume(*row) for community, row in zip(REFORMED, rows, strict=True)}


def _draw_other_volumes(others: list[str], scale: float, rng: Random) -> dict[str, Volume]:
    weights = [rng.uniform(*_UNEVENLY) for _ in others]
    reported = apportion(apply_scale(ELSEWHERE, scale), weights)
    closers = set(rng.sample(others, _BETTER_AT_CLOSING))
    finders = set(rng.sample(others, _BETTER_AT_FINDING))
    spot = apportion(apply_scale(ELSEWHERE_ON_SPOT, scale), weights)
    disputes = apportion(apply_scale(ELSEWHERE_DISPUTES, scale), weights)
    found = {}
    for place, community in enumerate(others):
        number = reported[place]
        found[community] = Volume(
            reported=number,
            open=rng.randint(0, 1) if community in closers else _draw_open_count(number, rng),
            found=rng.randint(1, 2) if community in finders else _draw_count_reported_by_others(number, rng),
            disputes=disputes[place],
            spot=spot[place],
        )
    return found


def _draw_open_count(number: int, rng: Random) -> int:
    return int(number * (1 - rng.uniform(*_CLOSED_ELSEWHERE)) + 0.5)


def _draw_count_reported_by_others(number: int, rng: Random) -> int:
    return int(number * (1 / rng.uniform(*_FOUND_ELSEWHERE) - 1) + 0.5)
