"""The hearings whose next step the committee can take, as to-dos."""

from collections.abc import Iterator
from datetime import timedelta

import sqlalchemy as sa

from chassis.data.sql import (
    Query,
    inline,
    is_one_of,
)
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.governance.views.hearings import HearingState as State
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.governance.hearing.models import hearing
from services.governance.todos import select_decisions
from services.todos import NOW

_hearing = hearing.c
_IS_TO_HOLD = is_one_of(_hearing.state, (State.SEATS_LOCKED, State.CHECK_IN))
_IS_REGISTERING = _hearing.state == inline(State.REGISTRATION)
_WAITS = sa.or_(
    is_one_of(
        _hearing.state,
        (
            State.DRAFT,
            State.ADJOURNED,
            State.OPEN,
            State.CLOSED,
            State.MINUTES_SIGNED,
            State.REPORT_PUBLISHED,
        ),
    ),
    sa.and_(_hearing.state == inline(State.NOTICED), ~_hearing.automatic),
    sa.and_(_IS_REGISTERING, _hearing.registration_until <= NOW),
    sa.and_(_IS_TO_HOLD, _hearing.held_at < NOW + timedelta(days=1)),
)


def _select(principal: Principal) -> Iterator[Query]:
    yield select_decisions(
        TodoKind.HEARING,
        hearing,
        principal,
        since=sa.func.coalesce(_hearing.closed_at, _hearing.noticed_at, _hearing.drafted_at),
        due_at=sa.case((sa.or_(_IS_TO_HOLD, _IS_REGISTERING), _hearing.held_at)),
    ).where(_WAITS)


TODOS = (SelectedTodos((TodoKind.HEARING,), (Role.COMMITTEE,), _select),)
