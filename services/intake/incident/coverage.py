"""The SQL for the cases that lie in an incident's area."""

import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import array

from chassis.data.sql import Condition, equals_any, text_at
from services.intake.case.model.tables import cases
from services.intake.incident.incident import Incident

c = cases.c


def is_in_area(incident: Incident) -> Condition:
    """Return the condition that a case lies in an incident's area, as `JoinTarget.covers` does."""
    building = text_at(c.building, "code")
    return sa.case(
        (building.is_(None), equals_any(c.grid, (*incident.grids, *incident.places))),
        else_=array([building, c.grid, c.community]).overlap(
            sa.literal(list(incident.places), sa.ARRAY(sa.Text))
        ),
    )
