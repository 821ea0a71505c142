"""The group for which a row of the figures counts."""

import sqlalchemy as sa

from chassis.data.sql import Expression, inline
from services.intake.figures.tally import WHOLE_DISTRICT, Scope
from services.intake.reference.regrouping import Regrouping


def build_group(rows: sa.FromClause, scope: Scope, places: Regrouping) -> Expression:
    """Return the SQL for a row's group; `rows` have a community, a grid, a department and a category."""
    match scope:
        case Scope.DISTRICT:
            return sa.cast(inline(WHOLE_DISTRICT), sa.Text)
        case Scope.STREET:
            return places.build_street(rows.c.grid, rows.c.community)
        case Scope.COMMUNITY:
            return places.build_community(rows.c.grid, rows.c.community)
        case Scope.GRID:
            return places.build_grid(rows.c.grid)
        case _:
            return rows.c[scope.value]
