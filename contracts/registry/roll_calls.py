"""Roll calls 关爱对象排查: during an incident, grid workers check on everybody who has a care need."""

from datetime import datetime
from typing import ClassVar
from uuid import UUID

import msgspec

from contracts.limits import Code
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.queries.base import RegistryQuery, RegistryWritingQuery
from contracts.registry.views.canvasses import CanvassReceipt, CanvassResult


class RollCallBuilding(msgspec.Struct, frozen=True, kw_only=True):
    """The people of one building. `not_reached` includes `not_home`, `refused` and `gone`.

    `needs_help` counts those in danger. `reached` includes `needs_supplies`. A home that is listed for its
    report counts as one person.
    """

    code: str
    grid: str
    has_worker: bool
    reached: int
    needs_help: int
    not_reached: int
    not_home: int
    refused: int
    gone: int
    needs_supplies: int = 0
    is_ended: bool = False


class RollCallClosing(msgspec.Struct, frozen=True, kw_only=True):
    """A dispatcher has ended a roll call while `people` in the reader's area of work were not reached."""

    at: datetime
    author: str
    reason: str
    people: int


class RollCall(msgspec.Struct, frozen=True, kw_only=True):
    """A roll call in the reader's area of work.

    `households` counts all households in the incident's area. Homes that ask for help are listed even
    before a dispatcher starts it.
    """

    started_at: datetime | None
    households: int
    buildings: tuple[RollCallBuilding, ...]
    unlisted_buildings: tuple[str, ...] = ()
    closings: tuple[RollCallClosing, ...] = ()


class UnreachedCount(msgspec.Struct, frozen=True, kw_only=True):
    """How many people of a community are still to be visited, and when the first of them is overdue."""

    incident_id: UUID
    community: str
    people: int
    due_at: datetime


class NeverReachedCount(msgspec.Struct, frozen=True, kw_only=True):
    """How many people of a community had not been reached when a dispatcher ended their roll call."""

    incident_id: UUID
    community: str
    people: int
    closed_at: datetime


class UnfinishedRollCalls(msgspec.Struct, frozen=True, kw_only=True):
    """The incidents in whose roll call somebody is still to be visited."""

    incident_ids: tuple[UUID, ...]
    unreached: tuple[UnreachedCount, ...] = ()
    never_reached: tuple[NeverReachedCount, ...] = ()


class UnreachedPerson(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody whom a roll call has not reached; without a `result`, nobody has tried.

    A home that is listed for its report has that `case_id`, and no name. Somebody who was reached is
    listed too if she `needs_supplies`.
    """

    name: str
    address: str
    phone: str | None
    result: CanvassResult | None
    person_id: UUID | msgspec.UnsetType = msgspec.UNSET
    case_id: UUID | msgspec.UnsetType = msgspec.UNSET
    age: int | msgspec.UnsetType = msgspec.UNSET
    is_high_risk: bool = False
    needs_supplies: bool | msgspec.UnsetType = msgspec.UNSET


class UnreachedPeople(msgspec.Struct, frozen=True, kw_only=True):
    """The people of one building who have not been reached, the most urgent first."""

    items: tuple[UnreachedPerson, ...]


class StartRollCall(RegistryCommand[CanvassReceipt]):
    """Start an incident's roll call, or add people who are missing. Its title and places come from intake."""

    method: ClassVar[str] = "start_roll_call"
    command_id: UUID
    incident_id: UUID
    title: str
    places: tuple[str, ...]


class GetRollCall(RegistryQuery[RollCall]):
    """An incident's roll call, and the number of households in its `places`."""

    method: ClassVar[str] = "get_roll_call"
    incident_id: UUID
    places: tuple[str, ...]


class ListUnfinishedRollCalls(RegistryQuery[UnfinishedRollCalls]):
    """The incidents, ended ones too, whose roll call is unfinished in your area of work."""

    method: ClassVar[str] = "list_unfinished_roll_calls"


class RevealUnreached(RegistryWritingQuery[UnreachedPeople]):
    """Name, door and phone of those whom a running roll call has not reached. Access is logged."""

    method: ClassVar[str] = "reveal_unreached"
    incident_id: UUID
    building: Code
