"""The small hearings that the committee has to hold or to record, as to-dos."""

from collections.abc import Iterator
from datetime import timedelta

from chassis.data.sql import (
    Query,
    inline,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.governance.views.courtyard import SmallHearingState as State
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.governance.small_hearing.repository import small_hearing
from services.governance.todos import select_decisions
from services.todos import NOW

_hearing = small_hearing.c


def _select(principal: Principal) -> Iterator[Query]:
    query = select_decisions(
        TodoKind.SMALL_HEARING, small_hearing, principal, since=_hearing.announced_at, due_at=_hearing.held_at
    )
    yield query.where(_hearing.state == inline(State.ANNOUNCED), _hearing.held_at < NOW + timedelta(days=1))


TODOS = (SelectedTodos((TodoKind.SMALL_HEARING,), (Role.COMMITTEE,), _select),)
