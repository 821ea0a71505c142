"""Checks that staff report only within their own grid or community.

This is an early check, which intake repeats. The gateway skips it if registry is unavailable.
"""

from collections.abc import Mapping

from chassis.principal import Principal
from contracts.vocabulary import Role
from gateway.caches.cached import Cached
from gateway.http.refusals import ForeignGrid

# The community of each grid.
Places = Cached[Mapping[str, str]]


def check_report(principal: Principal, grid: str, places: Places) -> None:
    """Check that grid workers report in their grid, and clerks in their community. Raises: ForeignGrid."""
    if principal.has(Role.RESIDENT, Role.HOTLINE):
        return
    if principal.has(Role.GRID_WORKER) and grid in principal.grids:
        return
    if principal.has(Role.CLERK):
        community = (places.get() or {}).get(grid)
        if community is None or principal.scope.get("community") == community:
            return
    raise ForeignGrid(grid=grid)
