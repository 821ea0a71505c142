"""Divides the area of an incident into the buildings that are restored and those still affected."""

from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple

import sqlalchemy as sa
from msgspec.structs import replace

from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from contracts.intake.views.incidents import IncidentState
from services.intake.incident.incident import Incident, Progress, Restoration
from services.intake.reference.repository import list_grids

_BUILDINGS = sa.text("""
SELECT parent, array_agg(code ORDER BY code) AS codes FROM places
WHERE tier = 'building' AND parent = ANY(:grids) AND (valid_to IS NULL OR :day < valid_to) GROUP BY parent
""")


class Part(NamedTuple):
    """The smallest place that can be restored: a building, or a grid that has no buildings."""

    community: str
    grid: str
    code: str


Parts = frozenset[Part]


def load_parts(incident: Incident, uow: UnitOfWork) -> Parts:
    """Return the parts of an incident's area."""
    rows = uow.connection.execute(_BUILDINGS, {"grids": list(incident.grids), "day": to_local_day(uow.now)})
    buildings = {row.parent: row.codes for row in rows}
    found = (
        Part(grid.community, grid.code, code)
        for grid in list_grids(uow)
        if grid.code in incident.grids
        for code in buildings.get(grid.code, [grid.code])
    )
    return select_parts(found, incident.places)


def select_parts(parts: Iterable[Part], places: Iterable[str]) -> Parts:
    """Return the parts that lie in some communities, grids or buildings."""
    chosen = set(places)
    return frozenset(each for each in parts if not chosen.isdisjoint(each))


def select_affected(incident: Incident, area: Parts) -> Parts:
    """Return the parts of an incident's area that are still affected."""
    return (
        frozenset() if incident.state is IncidentState.ENDED else select_parts(area, incident.still_affected)
    )


def name_parts(parts: Parts, area: Parts, incident: Incident) -> tuple[str, ...]:
    """Return the largest places that consist of these parts, and lie wholly in the incident's area."""
    others = {code for each in area - parts for code in each}
    chosen = set(incident.places)
    names = set()
    for part in parts:
        first = next(index for index, code in enumerate(part) if code in chosen)
        names.add(next(code for code in part[first:] if code not in others))
    return tuple(sorted(names))


def list_report_places(parts: Parts, area: Parts) -> set[str]:
    """Return the codes of these parts, and of the grids that have no other part.

    A report belongs to the parts if it has one of these codes as its building or grid.
    """
    whole_grids = {each.grid for each in parts} - {each.grid for each in area - parts}
    return {each.code for each in parts} | whole_grids


def divide(incident: Incident, area: Parts, affected: Parts, *, now: datetime) -> Incident:
    """Return an incident that is open in the `affected` parts, and restored in the rest of its area.

    Parts that were restored before keep their time, so that their households are asked only once.
    """
    places = list_report_places(area - affected, area)
    restorations = list(incident.progress.restorations if incident.progress else ())
    at, position = (now, incident.version + 1)
    if incident.ended_at is not None:
        at, position = incident.ended_at, incident.version
    known = {code for each in restorations for code in each.places}
    restorations.append(Restoration(at=at, position=position, places=tuple(sorted(places - known))))
    kept = (replace(each, places=tuple(filter(places.__contains__, each.places))) for each in restorations)
    progress = Progress(
        at=now,
        affected=name_parts(affected, area, incident),
        affected_grids=tuple(sorted({each.grid for each in affected})),
        restored=name_parts(area - affected, area, incident),
        restorations=tuple(each for each in kept if each.places),
    )
    return replace(incident, state=IncidentState.OPEN, ended_at=None, progress=progress)


def follow_area(incident: Incident, uow: UnitOfWork) -> Incident:
    """Return an open incident divided again after its area has changed. New places are affected."""
    if (progress := incident.progress) is None:
        return incident
    area = load_parts(incident, uow)
    affected = frozenset(each for each in area if each.code not in progress.restored_codes)
    return divide(incident, area, affected, now=progress.at)
