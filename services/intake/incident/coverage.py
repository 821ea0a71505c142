"""The SQL for the cases that lie in an incident's area."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import array

from chassis.data.sql import Condition, equals_any, text_at
from services.intake.case.model.tables import cases
from services.intake.incident.incident import Incident

c = cases.c


def is_in_area(incident: Incident) -> Condition:
    """Return the condition that a case lies in an incident's area, as `JoinTarget.covers` does.

    A case without a building does if any part of its grid is affected. Any other does if the incident names
    its building, its grid or its community.
    """
    building = text_at(c.building, "code")
    is_grid_affected = equals_any(c.grid, (*incident.grids, *incident.places))
    named_places = sa.literal(list(incident.places), sa.ARRAY(sa.Text))
    is_named = array([building, c.grid, c.community]).overlap(named_places)
    return sa.case((building.is_(None), is_grid_affected), else_=is_named)
