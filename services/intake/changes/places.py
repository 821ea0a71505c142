"""Moves open cases with their building, their applicant or a reorganised place; closed cases stay."""

from collections.abc import Iterable
from datetime import date, datetime

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK
from contracts.intake.events import MovedWith
from services.intake.case.lifecycle.advancing import Actor, Outcome, advance, chain_step
from services.intake.case.lifecycle.permissions import check_timer_step
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, Step
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.changes.steps import release_mediator
from services.intake.reference.changes import GridChange, find_community_on, map_destinations
from services.intake.reference.repository import (
    PlaceStore,
    find_area,
    find_grid,
    list_codes_around,
    load_grid_changes,
)
from services.intake.reference.values import Area

_BATCH_SIZE = 100
_OPEN_AT = """
WHERE closed_at IS NULL AND aside_at IS NULL AND community = ANY(%(communities)s)
AND (community, grid) IN (SELECT * FROM unnest(%(communities)s::text[], %(grids)s::text[]))
LIMIT %(limit)s FOR UPDATE SKIP LOCKED
"""
_HEIRS_OF_STREETS = sa.text("""
SELECT street.code, CASE WHEN street.valid_to <= (cell_now() AT TIME ZONE 'Asia/Shanghai')::date
    THEN coalesce(heir.code, street.parent) END
FROM places AS street
LEFT JOIN places AS heir ON heir.code = street.successor AND heir.tier = 'street' AND heir.valid_to IS NULL
WHERE street.tier = 'street'
""")
_LEFT_BEHIND = """
WHERE closed_at IS NULL AND aside_at IS NULL AND EXISTS (
    SELECT FROM places AS house
    JOIN places AS home ON home.code = house.parent JOIN places AS above ON above.code = home.parent
    WHERE house.code = coalesce(cases.building ->> 'code', cases.watch_building)
    AND house.parent <> cases.grid AND home.tier = 'grid' AND above.parent IS NOT NULL
    AND home.valid_from <= %(today)s AND (home.valid_to IS NULL OR %(today)s < home.valid_to)
)
LIMIT %(limit)s FOR UPDATE SKIP LOCKED
"""
# Such a case has no grid to follow back, so its last change of place says where it came from.
_LEFT_RESTORED_COMMUNITY = """
WHERE closed_at IS NULL AND aside_at IS NULL AND grid = community AND former_places <> '[]' AND EXISTS (
    SELECT FROM places AS home, LATERAL (
        SELECT detail FROM case_timeline WHERE case_id = cases.case_id AND detail ? 'from_grid'
        ORDER BY position DESC LIMIT 1
    ) AS latest
    WHERE home.code = former_places ->> -1 AND home.valid_to IS NULL AND latest.detail @>
        jsonb_build_object('from_community', home.code, 'from_grid', home.code, 'grid', cases.grid)
)
FOR UPDATE SKIP LOCKED
"""


def transfer(case: Case, to: Area, moved_with: MovedWith, uow: UnitOfWork) -> None:
    """Save a locked case in its new grid. A community's mediator does not go with it to another community."""
    if (case.place.community, case.place.grid) == (to.community, to.code):
        save(Outcome(case, (), ()), uow)
        return
    outcome = move(case, to, moved_with=moved_with, now=uow.now)
    if case.work.lead == COMMUNITY_WORK and case.place.community != to.community:
        outcome = chain_step(outcome, lambda moved: release_mediator(moved, now=uow.now))
    save(outcome, uow)


def follow_buildings(database: Database) -> None:
    """Move every open case whose building belongs to another grid now, including one that was reopened."""
    moved = _BATCH_SIZE
    while moved == _BATCH_SIZE:
        with database.writing(Context.for_system()) as uow:
            params = {"today": to_local_day(uow.now), "limit": _BATCH_SIZE}
            found = uow.store(CaseStore).lock_where(_LEFT_BEHIND, params)
            moved = sum(_follow_building(case, uow) for case in found)


def _follow_building(case: Case, uow: UnitOfWork) -> bool:
    code = case.place.building.code if case.place.building else case.place.watch_building
    building = uow.store(PlaceStore).get(code or "")
    grid = find_grid(uow, building.parent) if building and building.parent else None
    if grid is not None:
        transfer(case, grid, MovedWith.BUILDING, uow)
    return grid is not None


def move(
    case: Case,
    to: Area,
    *,
    moved_with: MovedWith | None = None,
    former: tuple[str, ...] | None = None,
    now: datetime,
) -> Outcome:
    """划转: move a case, and add the place that it leaves to its former places. Pure.

    If `former` is given, it replaces the former places instead.
    """
    left = (code for code in (case.place.community, case.place.grid) if code not in (to.community, to.code))
    if former is None:
        former = tuple(dict.fromkeys((*case.place.former_places, *left)))
    came_from = {"from_community": case.place.community, "from_grid": case.place.grid}
    cause = {"moved_with": moved_with} if moved_with else {}
    return advance(
        case,
        check_timer_step(case, Step.MOVE, now),
        Actor(By.SYSTEM, now),
        changes={"community": to.community, "grid": to.code, "former_places": former},
        detail={**came_from, **cause, "community": to.community, "grid": to.code},
        event_fields={**came_from, **cause},
    )


def _map_dissolved_communities(changes: list[GridChange], uow: UnitOfWork) -> dict[tuple[str, str], Area]:
    """Return where the cases without a grid go when their community is dissolved.

    They go to the narrowest place that contains all of the community's former grids. The keys are (community,
    grid), and such a case has its community's code in both fields.
    """
    found = {}
    for code in {each.community_before for each in changes}:
        place = uow.store(PlaceStore).get(code)
        dissolved_on = place.valid_to if place else None
        if dissolved_on is None or to_local_day(uow.now) < dissolved_on:
            continue
        grids = (each.grid for each in changes if each.community_before == code and each.day == dissolved_on)
        # With `date.max`, each grid is followed through all later changes, to its last community.
        last_places = (find_community_on(each, date.max, changes) for each in grids)
        heirs = (community or code for _grid, community in last_places)
        if area := find_area(uow, _find_common_place(heirs, uow) or code):
            found[code, code] = area
    return found


def _find_common_place(codes: Iterable[str], uow: UnitOfWork) -> str | None:
    """Return the narrowest place that contains all of these, or None."""
    paths = [list_codes_around(uow, code) for code in codes]
    if not paths:
        return None
    # A path leads upwards from its place, so the first code that is on all paths is the narrowest.
    return next((code for code in paths[0] if all(code in path for path in paths)), None)


def _return_to_restored_communities(uow: UnitOfWork) -> None:
    """Move back the open cases without a grid that left a community whose dissolution was undone."""
    for case in uow.store(CaseStore).lock_where(_LEFT_RESTORED_COMMUNITY, {}):
        *earlier, home = case.place.former_places
        if area := find_area(uow, home):
            save(move(case, area, former=tuple(earlier), now=uow.now), uow)


def _map_dissolved_streets(heirs: dict[str, str | None], uow: UnitOfWork) -> dict[tuple[str, str], Area]:
    """Return where the cases that have only a street go when that street is dissolved.

    `heirs` has each dissolved street's successor, or else the district, and None for a street that still
    exists. The keys are (community, grid), and such a case has its street's code in both fields.
    """
    areas = {code: find_area(uow, heir) for code, heir in heirs.items() if heir}
    return {(code, code): area for code, area in areas.items() if area}


def move_all(database: Database) -> None:
    """Move the open cases of all places that have changed, including reopened cases."""
    with database.reading() as connection:
        changes = load_grid_changes(connection)
        streets = {row[0]: row[1] for row in connection.execute(_HEIRS_OF_STREETS)}
    if not (changes or streets):
        return
    with database.writing(Context.for_system()) as uow:
        _return_to_restored_communities(uow)
    moved = _BATCH_SIZE
    while moved == _BATCH_SIZE:
        with database.writing(Context.for_system()) as uow:
            places = uow.store(PlaceStore)
            places.prefetch(code for each in changes for code in (each.grid, each.successor))
            goes_to = map_destinations(changes, places.get, to_local_day(uow.now))
            goes_to |= _map_dissolved_communities(changes, uow) | _map_dissolved_streets(streets, uow)
            params = {"communities": [each for each, _ in goes_to], "grids": [each for _, each in goes_to]}
            found = uow.store(CaseStore).lock_where(_OPEN_AT, {**params, "limit": _BATCH_SIZE})
            for case in found:
                save(move(case, goes_to[case.place.community, case.place.grid], now=uow.now), uow)
        moved = len(found)
