"""The grid of a report that does not name one."""

from collections.abc import Iterable, Mapping
from typing import Any

from contracts.registry.queries.reference import FindGrid
from contracts.vocabulary import Evidence, Point, Role
from gateway.app_services import app_services, ask, principal


def grid_of_report(report: Mapping[str, Any]) -> dict[str, Any]:
    """Return the grid that a report leads to as a field of its command, no field without one.

    Grid workers report in their own grid; registry finds which of several it is, and that of others.
    """
    if report.get("grid"):
        return {}
    own = principal().grids if principal().has(Role.GRID_WORKER) else ()
    if len(own) == 1:
        return {"found_grid": own[0]}
    points = [report["point"]] if report.get("point") else []
    query = FindGrid(
        points=(*points, *_positions(report["evidence"])), building=report.get("building") or None
    )
    grid = ask(query).grid
    if own and grid not in own:
        grid = own[0]
    return {} if grid is None else {"found_grid": grid}


def _positions(evidence: Iterable[Evidence]) -> Iterable[Point]:
    """Yield where photos and videos were taken, as far as their metadata tells."""
    uploads = app_services().uploads
    found = uploads.find([each.media_id for each in evidence])
    for upload in found.values():
        capture = uploads.capture(upload)
        if capture.longitude_deg is not None and capture.latitude_deg is not None:
            yield Point(longitude_deg=capture.longitude_deg, latitude_deg=capture.latitude_deg)
