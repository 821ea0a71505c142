"""Supervised cases, as to-dos."""

from collections.abc import Iterator

import sqlalchemy as sa

from chassis.data.sql import Query, equals_any, text_at
from chassis.features import SelectedTodos
from chassis.principal import Principal
from contracts.todos import TodoKind
from contracts.vocabulary import Role
from services.dispatch.steering.queries import IS_AT_CENTRE, NUMBER, RESTRICTION, WITH_ORDERS
from services.dispatch.work_order.models import supervision, work_order, work_order_part
from services.dispatch.work_order.todos import awaits_department, bind_urged_since, is_confidential
from services.todos import NOW, end_of_day, select_todos

_order, _part = work_order.c, work_order_part.c
_IS_DANGER = sa.and_(_order.danger, _order.ended_at.is_(None))
# A late order stays late, whatever day its supervision sets.
_MISSED_LIMIT = (
    sa.select(sa.func.min(_part.runs_to))
    .where(_part.order_id == _order.id, _part.runs_to < NOW)
    .scalar_subquery()
)


def _select(principal: Principal) -> Iterator[Query]:
    """Select the supervised cases that are with no department.

    An inspector also gets the other supervised cases, unless they were urged within a working day.
    """
    query = select_todos(
        TodoKind.SUPERVISION,
        subject_id=sa.func.coalesce(_order.id, supervision.c.case_id),
        case_id=supervision.c.case_id,
        order_id=_order.id,
        number=NUMBER,
        **{name: _order[name] for name in ("state", "category", "community", "grid")},
        department=_order.lead,
        since=supervision.c.at,
        due_at=sa.func.coalesce(_MISSED_LIMIT, end_of_day(supervision.c.due_on)),
        danger=_IS_DANGER,
        certain=sa.and_(_IS_DANGER, ~_order.possible),
        confidential=is_confidential(RESTRICTION),
    )
    is_accused = equals_any(text_at(RESTRICTION, "accused_role"), sorted(principal.roles))
    is_to_follow = sa.and_(supervision.c.ended_at.is_(None), ~awaits_department(work_order))
    waits = sa.or_(IS_AT_CENTRE, is_to_follow) if principal.has(Role.INSPECTOR) else IS_AT_CENTRE
    yield query.select_from(WITH_ORDERS).where(waits, is_accused.is_not(sa.true()))


TODOS = (
    SelectedTodos((TodoKind.SUPERVISION,), (Role.DISPATCHER, Role.INSPECTOR), _select, bind_urged_since),
)
