"""Views for the pages of a person, a household and a building."""

from datetime import date, datetime
from uuid import UUID

import msgspec

from contracts.history import HistoryPart, HistorySubject
from contracts.registry.events import Tier
from contracts.registry.views.facts import BuildingPremises, HomeTenure
from contracts.registry.views.lists import CareNeed
from contracts.registry.views.people import PersonView, RevealView
from contracts.registry.views.rounds import CommitmentState
from contracts.vocabulary import Name


class PlaceAbove(msgspec.Struct, frozen=True, kw_only=True):
    """A place on the way from a community down to a home."""

    code: str
    tier: Tier
    name: Name


class HouseholdMember(PersonView, frozen=True, kw_only=True):
    """A person on the page of a household. Numbers are always masked; `age` is null if it is not known."""

    age: int | None = None
    needs: tuple[CareNeed, ...] = ()


class RegularVisits(msgspec.Struct, frozen=True, kw_only=True):
    """定期走访: how often a household is visited, and when the next visit is due."""

    commitment_id: UUID
    every_days: int | None
    due_on: date


class HomeWatch(msgspec.Struct, frozen=True, kw_only=True):
    """邻里守望: who is watched, by how many neighbours, and the last day with a sign of life."""

    commitment_id: UUID
    person_id: UUID | None
    state: CommitmentState
    neighbours: int
    seen_on: date | None


class Door(msgspec.Struct, frozen=True, kw_only=True):
    """A household's home: the code of its `doorway`, how many people live there, and their care.

    `needs` are those of all its members. `visited_at` is the last visit at which somebody was reached.
    """

    code: str
    name: Name
    doorway: str | None
    residents: int
    is_vacant: bool = False
    tenure: HomeTenure | None = None
    needs: tuple[CareNeed, ...] = ()
    visited_at: datetime | None = None
    visits: RegularVisits | None = None


class HomeDetails(msgspec.Struct, frozen=True, kw_only=True):
    """A household or a building.

    `path` leads from the community down to it; it is empty for a person without a home in the district.
    `doors` has the one household, or all of a building's, whose `doorways` are named too. `workers` are the
    names of those who look after the grid today. Only a household has `members`, `watches` and `looks`, and
    only a building `premises`. `looks` are the latest disclosures of its members' data, one for each reader,
    day and reason, without those made for a case; a grid worker gets none.

    `is_carer` is true for the community's service centre and the grid's worker. Only they get full names,
    ages, care needs, visits and watches, and only they have a history to read. Tenure, vacancy and premises
    are for the service centre alone.
    """

    path: tuple[PlaceAbove, ...]
    is_carer: bool
    workers: tuple[str, ...] = ()
    doorways: tuple[PlaceAbove, ...] = ()
    doors: tuple[Door, ...] = ()
    members: tuple[HouseholdMember, ...] = ()
    watches: tuple[HomeWatch, ...] = ()
    looks: tuple[RevealView, ...] = ()
    premises: tuple[BuildingPremises, ...] = ()


class HomeHistory(msgspec.Struct, frozen=True, kw_only=True):
    """Registry's part of a history, the subject to ask other services about, and `History.names`."""

    subject: HistorySubject
    part: HistoryPart
    names: dict[str, Name]
