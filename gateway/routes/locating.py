"""Determines the grid of a report that does not name one."""

from collections.abc import Iterable, Mapping
from typing import Any

from contracts.registry.queries.reference import FindGrid
from contracts.vocabulary import Evidence, Point, Role
from gateway.app_services import app_services, principal, send_query


def grid_of_report(report: Mapping[str, Any]) -> dict[str, Any]:
    """Return a report's grid as a field for its command, or no field if it cannot be determined.

    A grid worker reports in their own grid. Registry finds the grid for workers with several, and for other
    callers.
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
    grid = send_query(query).grid
    if own and grid not in own:
        grid = own[0]
    return {} if grid is None else {"found_grid": grid}


def _positions(evidence: Iterable[Evidence]) -> Iterable[Point]:
    """Yield the positions in the metadata of photos and videos."""
    uploads = app_services().uploads
    found = uploads.find([each.media_id for each in evidence])
    for upload in found.values():
        capture = uploads.capture(upload)
        if capture.longitude_deg is not None and capture.latitude_deg is not None:
            yield Point(longitude_deg=capture.longitude_deg, latitude_deg=capture.latitude_deg)
