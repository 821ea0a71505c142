"""SQL expressions that registry's queries share."""

from datetime import date

import sqlalchemy as sa

from chassis.data.sql import (
    Condition,
    Expression,
    inline,
)


def place_above(place: Expression, tier: str) -> sa.ColumnElement[str]:
    """Build the expression for the code of the place of this tier that contains `place`."""
    return sa.func.place_above(place, inline(tier), type_=sa.Text)


def to_local_date(moment: Expression) -> sa.ColumnElement[date]:
    """Build the expression for the date of a moment in China."""
    return sa.cast(sa.func.timezone(inline("Asia/Shanghai"), moment), sa.Date)


def is_valid_on(table: sa.FromClause, day: date | sa.ColumnElement[date]) -> Condition:
    """Build the condition that a day is on or after a row's `valid_from`, and before its `valid_to`."""
    return (table.c.valid_from <= day) & (table.c.valid_to.is_(None) | (table.c.valid_to > day))


# Today on the cell clock. As a subquery, it is computed once and not for each row.
TODAY = sa.select(to_local_date(sa.func.cell_now())).scalar_subquery()
