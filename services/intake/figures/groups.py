"""The group for which a row of the figures counts."""

import sqlalchemy as sa

from chassis.data.sql import Expression, inline
from chassis.principal import COMMUNITY_WORK, Principal
from services.intake.figures.tally import NO_PLACE, WHOLE_DISTRICT, Scope
from services.intake.reference.regrouping import Regrouping


def build_group(rows: sa.FromClause, scope: Scope, places: Regrouping) -> Expression:
    """Return the SQL for the code of the group that a row counts for in a scope, such as its street.

    `rows` have a community, a grid, a department and a category. A row's unit is its department, or its
    community if that leads. If `rows` have a `lead_community` and a `lead_grid`, these give that community.
    """
    match scope:
        case Scope.DISTRICT:
            return sa.cast(inline(WHOLE_DISTRICT), sa.Text)
        case Scope.STREET:
            return places.build_street(rows.c.grid, rows.c.community)
        case Scope.COMMUNITY:
            return places.build_community(rows.c.grid, rows.c.community)
        case Scope.GRID:
            return places.build_grid(rows.c.grid)
        case Scope.UNIT:
            grid = rows.c.get("lead_grid", rows.c.grid)
            community = rows.c.get("lead_community", rows.c.community)
            is_local = rows.c.department == inline(COMMUNITY_WORK)
            lead = sa.func.coalesce(rows.c.department, inline(NO_PLACE))
            return sa.case((is_local, places.build_community(grid, community)), else_=lead)
        case _:
            return rows.c[scope.value]


def get_unit(department: str | None, community: str) -> str:
    """Return the unit that a case counts for. `build_group` has the same rule in SQL."""
    return community if department == COMMUNITY_WORK else department or NO_PLACE


def get_own_unit(principal: Principal) -> str | None:
    """Return the department, street office or community for which the caller handles orders."""
    return principal.working_community or principal.department
