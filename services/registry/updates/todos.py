"""The updates to the register that wait for the service centre, as to-dos."""

from collections.abc import Iterator

from chassis.data.sql import (
    Query,
    equals,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.registry.places.organisation.models import places
from services.registry.updates.repository import updates
from services.todos import select_todos

_update, _building, _grid = updates.c, places.alias("building"), places.alias("grid")


def _select(principal: Principal) -> Iterator[Query]:
    query = select_todos(
        TodoKind.REGISTER_UPDATE,
        subject_id=_update.update_id,
        state=_update.state,
        community=_grid.c.parent,
        grid=_grid.c.code,
        address=_building.c.name_zh,
        since=_update.submitted_at,
        due_at=_update.due_at,
    )
    yield (
        query.join_from(updates, _building, _building.c.code == _update.building)
        .join(_grid, _grid.c.code == _building.c.parent)
        .where(_update.settled_at.is_(None), equals(_grid.c.parent, principal.scope.get("community")))
    )


TODOS = (SelectedTodos((TodoKind.REGISTER_UPDATE,), (Role.CLERK,), _select),)
