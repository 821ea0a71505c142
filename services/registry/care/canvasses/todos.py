"""Roll calls with people who are not reached, and overdue canvasses, as to-dos."""

from collections.abc import Iterator
from datetime import datetime

import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.sql import (
    equals_any,
)
from chassis.features import ListedTodos
from chassis.local_time import to_local_day
from chassis.principal import Principal
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.registry.care.canvasses import repository, roll_call
from services.registry.care.canvasses.repository import Canvasses, canvasses, parts
from services.registry.care.rounds.queries import list_own_grids
from services.registry.places.organisation.models import places
from services.todos import build_todo, get_day_end

_PAST_DUE = (
    sa.select(canvasses.c.canvass_id)
    .distinct()
    .join(parts, parts.c.canvass_id == canvasses.c.canvass_id)
    .join(places, places.c.code == parts.c.building)
    .where(canvasses.c.incident_id.is_(None), canvasses.c.due_on < sa.bindparam("today"))
    .where(parts.c.ended_at.is_(None), equals_any(places.c.parent, "grids"))
)


def _find_roll_calls(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    """Yield a row for each roll call. The district head and the committee get it once it is overdue."""
    found = roll_call.find_unreached(connection, principal)
    if not found:
        return
    acts = principal.has(Role.GRID_WORKER, Role.CLERK, Role.DISPATCHER)
    for canvass in Canvasses.find(connection, list({each.canvass_id for each in found})).values():
        grids = [each for each in found if each.canvass_id == canvass.canvass_id]
        first = min(grids, key=lambda each: each.since)
        if acts or first.due_at <= now:
            yield build_todo(
                TodoKind.ROLL_CALL,
                canvass.canvass_id,
                first.since,
                # A roll call has the id of its incident's main case, which may be a to-do of its own.
                key=f"{TodoKind.ROLL_CALL}:{canvass.canvass_id}",
                title=canvass.title,
                due_at=first.due_at,
                count=sum(each.people for each in grids),
                not_home=sum(each.not_home for each in grids),
            )


def _find_overdue(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    grids = list(list_own_grids(connection, principal))
    ids = connection.scalars(_PAST_DUE, {"today": to_local_day(now), "grids": grids}).all()
    found = [each for only in ids for each in repository.list_progress(connection, grids, only=only)]
    left = {each.canvass_id: each.remaining for each in found if each.remaining and not each.is_ended}
    if not left:
        return
    for each in Canvasses.find(connection, list(left)).values():
        yield build_todo(
            TodoKind.CANVASS,
            each.canvass_id,
            each.started_at,
            title=each.title,
            due_at=get_day_end(each.due_on),
            count=left[each.canvass_id],
        )


TODOS = (
    ListedTodos(
        (TodoKind.ROLL_CALL,),
        (Role.GRID_WORKER, Role.CLERK, Role.COMMITTEE, Role.DISPATCHER, Role.INSPECTOR),
        _find_roll_calls,
    ),
    ListedTodos((TodoKind.CANVASS,), (Role.CLERK,), _find_overdue),
)
