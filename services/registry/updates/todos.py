"""The updates to the register that wait for the service centre, as to-dos."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.engine import Database
from chassis.data.sql import equals
from chassis.features import ListedTodos
from chassis.principal import Principal
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.registry.care.rounds import residents
from services.registry.care.rounds.lookups import load_addresses
from services.registry.places.organisation.models import places
from services.registry.updates.repository import RegisterUpdates, updates
from services.todos import build_todo

_update = updates.c
_building = places.alias("building")
_grid = places.alias("grid")


def _find(connection: Connection, principal: Principal, _now: datetime) -> Iterator[Todo]:
    """Find the community's waiting updates. Their kind and their household are stored encrypted."""
    community = principal.scope.get("community")
    buildings = (
        sa.select(_building.c.code)
        .join_from(_building, _grid, _grid.c.code == _building.c.parent)
        .where(equals(_grid.c.parent, community))
    )
    waiting = RegisterUpdates.select().where(_update.settled_at.is_(None), _update.building.in_(buildings))
    found = RegisterUpdates.fetch(connection, waiting)
    addresses = (
        load_addresses(connection, {each.content.details.household for each in found}) if found else {}
    )
    for each in found:
        address = addresses.get(each.content.details.household)
        yield build_todo(
            TodoKind.REGISTER_UPDATE,
            each.update_id,
            each.submitted_at,
            state=each.state,
            change=each.content.details.kind,
            community=community,
            address=address and address.zh,
            due_at=each.due_at,
        )


def _log_access(database: Database, principal: Principal, ids: Sequence[str]) -> None:
    with database.reading() as connection:
        found = RegisterUpdates.find(connection, [UUID(each) for each in ids]).values()
    persons = {person for each in found for person in each.list_person_ids()}
    residents.log_access(database, principal, (), persons=persons)


TODOS = (ListedTodos((TodoKind.REGISTER_UPDATE,), (Role.CLERK,), _find, _log_access),)
