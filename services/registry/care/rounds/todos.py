"""Errands, and the grids that nobody looks after, as to-dos."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import (
    inline,
)
from chassis.features import ListedTodos
from chassis.local_time import get_day_start, to_local_day
from chassis.principal import Principal
from contracts.limits import EXCERPT_CHARACTERS
from contracts.registry.events import Tier
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.registry.accounts.staff import list_staffed_communities
from services.registry.accounts.staff_reads import list_accounts_of_grids, list_open_accounts
from services.registry.care.rounds import repository, residents
from services.registry.care.rounds.lookups import load_addresses
from services.registry.care.rounds.models import commitments
from services.registry.care.rounds.queries import load_reader
from services.registry.care.rounds.repository import Commitments
from services.registry.care.rounds.staffing import group_present_workers
from services.registry.places.organisation.repository import list_places_on
from services.todos import build_todo, get_day_end

# How long a grid worker has to catch up before the community is asked to step in.
_GRACE = timedelta(days=3)
_KEEPERS = (Role.CLERK, Role.COMMITTEE)
_UNUSED = sa.text("""
SELECT code FROM place AS grid WHERE code = ANY(:codes) AND NOT EXISTS (
    SELECT FROM place WHERE parent IN (grid.code, grid.parent) AND code <> grid.code AND valid_to IS NULL)
""")


def _find_errands(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    """Yield the caller's own errands and those of their grids.

    A clerk also gets all that are overdue, and all deliveries.
    """
    row = commitments.c
    reader = load_reader(connection, principal)
    query = Commitments.select().where(
        row.ended_at.is_(None),
        row.kind == inline("errand"),
        reader.can_read(commitments, author=row.made_by),
    )
    found = [
        each
        for each in Commitments.fetch(connection, query)
        if each.made_by == reader.account
        or each.grid in reader.worked
        or each.due_on < to_local_day(now)
        or (each.errand and each.errand.is_delivery)
    ]
    addresses = load_addresses(connection, {each.household for each in found}) if found else {}
    for each in found:
        address = addresses.get(each.household)
        yield build_todo(
            TodoKind.ERRAND,
            each.commitment_id,
            each.made_at,
            title=each.about[:EXCERPT_CHARACTERS],
            state=each.state,
            community=each.community,
            grid=each.grid,
            address=address and address.zh,
            due_at=get_day_end(each.due_on),
            confidential=each.confidential,
        )


def _log_access(database: Database, principal: Principal, ids: Sequence[str]) -> None:
    with database.reading() as connection:
        found = Commitments.find(connection, [UUID(each) for each in ids])
    residents.log_note_access(database, principal, found.values())


def _find_grids(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    """Yield the grids without a worker, and those whose visits are long overdue."""
    today = to_local_day(now)
    grids = _list_managed_grids(connection, principal, today)
    workers = group_present_workers(list_accounts_of_grids(connection, list(grids)), today)
    overdue = repository.count_overdue(connection, list(grids), before=today)
    unused = _list_unused_grids(connection, [each for each in grids if not workers.get(each)])
    for grid, community in grids.items():
        is_vacant = not workers.get(grid)
        place = {"community": community, "grid": grid}
        kind = TodoKind.VACANT_GRID if is_vacant else TodoKind.UNATTENDED_GRID
        count, due_on = overdue.get(grid, (0, today))
        if count and (is_vacant or due_on < today - _GRACE):
            yield build_todo(
                kind, grid, get_day_end(due_on), due_at=get_day_end(due_on), count=count, **place
            )
        elif is_vacant and grid not in unused:
            yield build_todo(kind, grid, get_day_start(today), **place)


def _list_unused_grids(connection: Connection, codes: list[str]) -> set[str]:
    """Return those of the grids that are their village's only grid and have no buildings."""
    return set(connection.scalars(_UNUSED, {"codes": codes})) if codes else set()


def _list_managed_grids(connection: Connection, principal: Principal, today: date) -> dict[str, str | None]:
    """Return the grids for which the caller arranges cover, each with its community.

    The operator answers for communities without staff, once the district is past its setup.
    """
    own = principal.scope.get("community") if principal.has(*_KEEPERS) else None
    staff = list_open_accounts(connection) if principal.has(Role.OPERATOR) else ()
    stands_in = bool(list_staffed_communities(staff, today, Role.DISPATCHER))
    staffed = list_staffed_communities(staff, today, *_KEEPERS)
    found = list_places_on(connection, today, parent=None if stands_in else own, tier=Tier.GRID, ended=False)
    return {
        each.code: each.parent
        for each in found
        if each.parent == own or (stands_in and each.parent not in staffed)
    }


TODOS = (
    ListedTodos((TodoKind.ERRAND,), (Role.GRID_WORKER, Role.CLERK), _find_errands, _log_access),
    ListedTodos((TodoKind.VACANT_GRID, TodoKind.UNATTENDED_GRID), (*_KEEPERS, Role.OPERATOR), _find_grids),
)
