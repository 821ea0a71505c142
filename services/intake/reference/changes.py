"""Changes to grids caused by reorganisations. Pure."""

from collections.abc import Callable, Sequence
from datetime import date

import msgspec

from services.intake.reference.values import Area, Place


class GridChange(msgspec.Struct, frozen=True, kw_only=True):
    """The creation, dissolution or move of a grid on a given day.

    `successor` is the grid that takes over from a dissolved grid; otherwise it is the grid's own code.
    """

    day: date
    grid: str
    successor: str
    community_before: str
    community_after: str


def map_destinations(
    changes: Sequence[GridChange], place_of: Callable[[str], Place | None], today: date
) -> dict[tuple[str, str], Area]:
    """Map each (community, grid) changed by a reorganisation to the grid that takes its cases.

    Place and reorganisation events arrive in any order, so a destination is used only when both kinds of
    event agree on it.
    """
    found = {}
    for each in changes:
        code, community = find_community_on(each.grid, date.max, changes)
        place = place_of(code)
        grid = place and place.as_grid(today)
        if grid and community in (None, grid.community):
            found[each.community_before, each.grid] = grid
    return {at: grid for at, grid in found.items() if at != (grid.community, grid.code)}


def find_community_on(grid: str, day: date, changes: Sequence[GridChange]) -> tuple[str, str | None]:
    """Return the (grid, community) codes that applied to a grid on a day.

    A grid that had been dissolved by then is replaced by its successor. The community is None if no
    reorganisation has changed that grid.
    """
    code = _find_successor(grid, changes, day)
    own = sorted((each for each in changes if each.grid == code), key=lambda each: each.day)
    later = next((each.community_before for each in own if each.day > day), None)
    return code, later or (own[-1].community_after if own else None)


def _find_successor(grid: str, changes: Sequence[GridChange], day: date) -> str:
    """Return the grid itself, or its successor if it had been dissolved by that day."""
    heirs = {
        each.grid: each.successor for each in sorted(changes, key=lambda each: each.day) if each.day <= day
    }
    while heirs.get(grid, grid) != grid:
        grid = heirs[grid]
    return grid
