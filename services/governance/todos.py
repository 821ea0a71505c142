"""What the to-dos of all kinds of decision have in common."""

import sqlalchemy as sa

from chassis.data.sql import Expression, Query, equals_any
from chassis.principal import Principal
from contracts.todos import TodoKind
from services.todos import select_todos


def select_decisions(kind: TodoKind, table: sa.Table, principal: Principal, **columns: Expression) -> Query:
    """Select the decisions of one kind in the caller's community, and in those that it has taken over."""
    usual = {"subject_id": table.c.id, **{name: table.c[name] for name in ("title", "state", "community")}}
    return select_todos(kind, **usual | columns).where(equals_any(table.c.community, principal.communities))


def days_after(start: Expression, days: Expression) -> Expression:
    """Return the time a number of days after `start`."""
    return start + sa.cast(days, sa.Integer) * sa.literal_column("interval '1 day'", sa.Interval)
