"""Moves open cases with their building or their applicant; closed cases stay."""

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.local_time import to_local_day
from chassis.principal import COMMUNITY_WORK
from contracts.intake.events import MovedWith
from services.intake.case.advancing import Outcome, chain_step
from services.intake.case.case import Case
from services.intake.case.persistence import save
from services.intake.case.reorganisation_handlers import move
from services.intake.case.repository import CaseStore
from services.intake.changes.steps import release_mediator
from services.intake.reference.repository import PlaceStore, find_grid
from services.intake.reference.values import Grid

_BATCH_SIZE = 100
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


def transfer(case: Case, to: Grid, moved_with: MovedWith, uow: UnitOfWork) -> None:
    """Save a locked case in its new grid. A community's mediator does not go with it to another community."""
    if (case.community, case.grid) == (to.community, to.code):
        save(Outcome(case, (), ()), uow)
        return
    outcome = move(case, to, moved_with=moved_with, now=uow.now)
    if case.lead == COMMUNITY_WORK and case.community != to.community:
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
    building = uow.store(PlaceStore).get(case.building.code if case.building else case.watch_building or "")
    grid = find_grid(uow, building.parent) if building and building.parent else None
    if grid is not None:
        transfer(case, grid, MovedWith.BUILDING, uow)
    return grid is not None
