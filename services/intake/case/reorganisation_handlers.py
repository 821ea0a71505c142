"""Moves open cases to their new community and grid after a reorganisation; closed cases stay.

The timer moves any open case that it finds at a changed place. This also covers a report that raced with the
reorganisation, and a case that is reopened later.
"""

from datetime import datetime

from chassis.context import Context
from chassis.data.engine import Database
from chassis.local_time import to_local_day
from contracts.intake.events import MovedWith
from services.intake.case.advancing import Actor, Outcome, advance
from services.intake.case.case import Case
from services.intake.case.permissions import check_timer_step
from services.intake.case.persistence import save
from services.intake.case.repository import CaseStore
from services.intake.case.states import By, Step
from services.intake.reference.changes import map_destinations
from services.intake.reference.repository import PlaceStore, load_grid_changes
from services.intake.reference.values import Grid

_BATCH_SIZE = 100


def move(case: Case, to: Grid, *, moved_with: MovedWith | None = None, now: datetime) -> Outcome:
    """划转: move a case to another grid, and remember its former place. Pure."""
    left = (code for code in (case.community, case.grid) if code not in (to.community, to.code))
    former = tuple(dict.fromkeys((*case.former_places, *left)))
    came_from = {"from_community": case.community, "from_grid": case.grid}
    cause = {"moved_with": moved_with} if moved_with else {}
    return advance(
        case,
        check_timer_step(case, Step.MOVE, now),
        Actor(By.SYSTEM, now),
        changes={"community": to.community, "grid": to.code, "former_places": former},
        detail={**came_from, **cause, "community": to.community, "grid": to.code},
        event_fields={**came_from, **cause},
    )


def move_all(database: Database) -> None:
    """Move the open cases of all changed places, in batches."""
    with database.reading() as connection:
        changes = load_grid_changes(connection)
    moved = _BATCH_SIZE if changes else 0
    while moved == _BATCH_SIZE:
        with database.writing(Context.for_system()) as uow:
            places = uow.store(PlaceStore)
            places.prefetch(code for each in changes for code in (each.grid, each.successor))
            goes_to = map_destinations(changes, places.get, to_local_day(uow.now))
            found = uow.store(CaseStore).lock_open_at(list(goes_to), limit=_BATCH_SIZE)
            for case in found:
                save(move(case, goes_to[case.community, case.grid], now=uow.now), uow)
        moved = len(found)
