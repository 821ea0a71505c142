"""What all parts of one bulletin are read with."""

from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple, Self

from sqlalchemy import Connection

from chassis.data.clock import cell_now
from services.intake.figures.reads import Period, load_counters
from services.intake.figures.tally import NO_PLACE, Scope
from services.intake.reference.regrouping import Regrouping, load_regrouping
from services.intake.reference.repository import CategoryStore, DepartmentStore


class Reading(NamedTuple):
    """What every part of a bulletin needs: a database snapshot, the period, and names by their codes."""

    connection: Connection
    period: Period
    now: datetime
    places: Regrouping
    names: Mapping[str, str]
    categories: Mapping[str, str]

    @classmethod
    def begin(cls, connection: Connection, period: Period, place_names: Mapping[str, str]) -> Self:
        """Read the time, today's places and the names."""
        departments = {each.code: each.name for each in DepartmentStore.read(connection, "", {})}
        categories = {each.code: each.name for each in CategoryStore.read(connection, "", {})}
        names = {**place_names, **departments}
        return cls(connection, period, cell_now(connection), load_regrouping(connection), names, categories)

    def get_name(self, code: str | None) -> str:
        """Return the name of a place or a department, or its code if it is unknown; "" for no place."""
        if code is None or code == NO_PLACE:
            return ""
        return self.names.get(code, code)

    def load_counters(self, scope: Scope, period: Period | None = None) -> dict[str, dict[str, int]]:
        """Return the counters of each group, for the bulletin's period or another."""
        return load_counters(self.connection, scope, period or self.period, self.places, now=self.now)
