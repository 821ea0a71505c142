"""The proposals to black something out that wait for a second person, as to-dos."""

from collections.abc import Iterator
from datetime import datetime

from sqlalchemy import Connection

from chassis.features import ListedTodos
from chassis.principal import Principal
from contracts.todos import Todo, TodoKind
from services.intake.erasure.proposals import CONFIRM, list_to_confirm
from services.todos import build_todo


def _find(connection: Connection, principal: Principal, _now: datetime) -> Iterator[Todo]:
    for erasure, case in list_to_confirm(connection, principal):
        yield build_todo(
            TodoKind.ERASURE,
            case.case_id,
            erasure.at,
            case_id=case.case_id,
            number=case.number,
            state=case.state,
            community=case.place.community,
            grid=case.place.grid,
            confidential=case.confidential,
        )


TODOS = (ListedTodos((TodoKind.ERASURE,), CONFIRM, _find),)
