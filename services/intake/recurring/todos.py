"""The recurring problems that wait for the joint conference, as to-dos."""

from collections.abc import Iterator
from datetime import datetime

from sqlalchemy import Connection

from chassis.features import ListedTodos
from chassis.principal import Principal
from contracts.todos import Todo, TodoKind
from contracts.vocabulary import Role
from services.intake.recurring import reads
from services.todos import build_todo


def _find(connection: Connection, principal: Principal, now: datetime) -> Iterator[Todo]:
    for each in reads.list_referred(connection, principal):
        yield build_todo(
            TodoKind.PROBLEM,
            each.problem_id,
            each.referred_at or now,
            title=each.excerpt,
            address=each.place or None,
            grid=each.grid,
            category=each.category,
            due_at=each.due_at,
        )


TODOS = (ListedTodos((TodoKind.PROBLEM,), (Role.DISPATCHER,), _find),)
