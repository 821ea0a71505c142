"""What reorganisations have done to grids. Pure."""

from collections.abc import Callable, Sequence
from datetime import date

import msgspec

from services.intake.reference.values import Grid, Place


class GridChange(msgspec.Struct, frozen=True, kw_only=True):
    """A grid that began, ended or moved on a day; `successor` is itself unless it ended."""

    day: date
    grid: str
    successor: str
    community_before: str
    community_after: str


def destinations(
    changes: Sequence[GridChange], place_of: Callable[[str], Place | None], today: date
) -> dict[tuple[str, str], Grid]:
    """Return where the cases of a community and a grid belong that a reorganisation has changed.

    Places and reorganisations arrive in any order. A destination counts once the places agree with it.
    """
    found = {}
    for each in changes:
        code, community = community_on(each.grid, date.max, changes)
        place = place_of(code)
        grid = place and place.as_grid(today)
        if grid and community in (None, grid.community):
            found[each.community_before, each.grid] = grid
    return {at: grid for at, grid in found.items() if at != (grid.community, grid.code)}


def community_on(grid: str, day: date, changes: Sequence[GridChange]) -> tuple[str, str | None]:
    """Return the grid that stood for one on a day, and its community; None if that has never changed."""
    code = _standing_for(grid, changes, day)
    own = sorted((each for each in changes if each.grid == code), key=lambda each: each.day)
    later = next((each.community_before for each in own if each.day > day), None)
    return code, later or (own[-1].community_after if own else None)


def _standing_for(grid: str, changes: Sequence[GridChange], day: date) -> str:
    """Return a grid, or its heir if it had ended by a day."""
    heirs = {
        each.grid: each.successor for each in sorted(changes, key=lambda each: each.day) if each.day <= day
    }
    while heirs.get(grid, grid) != grid:
        grid = heirs[grid]
    return grid
