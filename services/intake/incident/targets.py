"""The few facts about an incident that the steps of a case need."""

from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.store import Store
from contracts.intake.views.incidents import IncidentState, Supply
from services.intake.case.model.case import Case
from services.intake.reference.meanings import FIRST_MEANING

_OPEN = """
SELECT incident_id, number, state, category, meaning, supply, lead, excluded,
    coalesce(progress -> 'affected', places) AS places, coalesce(progress -> 'affected_grids', grids) AS grids
FROM incident WHERE ended_at IS NULL AND state = 'open' ORDER BY starts_at, incident_id
"""
_ONE = """
SELECT incident_id, number, state, category, meaning, supply, lead, excluded, places, grids FROM incident
WHERE incident_id = %(id)s
"""


class JoinTarget(msgspec.Struct, frozen=True, kw_only=True):
    """The part of an incident that decides which reports join it.

    `places` are the chosen communities, grids and buildings; `grids` are all grids that these places touch.
    No rule attaches the `excluded` reports. `meaning` is the one that the `category` had when it was chosen.
    """

    incident_id: UUID
    number: str = ""
    state: IncidentState
    category: str
    meaning: int = FIRST_MEANING
    supply: Supply = Supply.NONE
    lead: str
    places: tuple[str, ...]
    grids: tuple[str, ...]
    excluded: tuple[UUID, ...] = ()

    @property
    def cuts_supply(self) -> bool:
        """Whether water, power, heating or gas is off."""
        return self.supply is not Supply.NONE

    def is_like(self, other: JoinTarget) -> bool:
        """Return whether two incidents cut off the same supply, or else have the same category."""
        if self.cuts_supply and other.cuts_supply:
            return self.supply is other.supply
        return self.is_about(other.category, other.meaning)

    def is_about(self, category: str | None, meaning: int | None) -> bool:
        """Return whether the incident has a category, in the same meaning."""
        return (self.category, self.meaning) == (category, meaning)

    def covers(self, case: Case) -> bool:
        """Return whether a case lies in the area: by its building if it has one, otherwise by its grid."""
        return self.covers_place(
            case.place.community, case.place.grid, case.place.building.code if case.place.building else None
        )

    def covers_place(self, community: str, grid: str, building: str | None) -> bool:
        """Return whether a building lies in the area.

        If no building is given, return whether any part of the grid lies in the area.
        """
        if building is None:
            return grid in self.grids or grid in self.places
        return not {building, grid, community}.isdisjoint(self.places)


class OpenIncidents(Store[str, tuple[JoinTarget, ...]]):
    """All open incidents under one `KEY`, read without a lock. Their areas leave out restored places."""

    KEY = "open"

    def load_many(self, keys: list[str]) -> dict[str, tuple[JoinTarget, ...]]:
        """Read the open incidents."""
        return dict.fromkeys(keys, list_open_incidents(self.connection))

    def all(self) -> tuple[JoinTarget, ...]:
        """Return the open incidents, the earliest first."""
        return self.get(self.KEY) or ()


def list_open_incidents(connection: Connection) -> tuple[JoinTarget, ...]:
    """Return the open incidents, each with the part of its area that is still affected."""
    return tuple(direct.values(connection, JoinTarget, _OPEN))


def find_target(connection: Connection, incident_id: UUID) -> JoinTarget | None:
    """Return an incident in any state, with its whole area."""
    return next(iter(direct.values(connection, JoinTarget, _ONE, {"id": incident_id})), None)
