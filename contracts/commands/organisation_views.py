"""What registry shows of reorganisations, of the history of places, and of the organisation."""

from datetime import date
from uuid import UUID

import msgspec

from contracts.commands.community import CommunityFigure, PremisesUse
from contracts.commands.reorganisations import (
    ElectedBody,
    HandoverKind,
    ReorganisationPlan,
    ReorganisationState,
)
from contracts.events.registry import ReorganisationInForce
from contracts.vocabulary import Name


class UnitSize(msgspec.Struct, frozen=True, kw_only=True):
    """What a community or a street office has. Planned rooms do not count."""

    grids: int
    households: int
    staff: int
    area_hundredths_m2: int
    activity_hundredths_m2: int


class UnitChange(msgspec.Struct, frozen=True, kw_only=True):
    """A community or a street office before and after; None where it does not exist."""

    code: str
    name: Name
    street_office: bool
    before: UnitSize | None
    after: UnitSize | None
    successors: tuple[str, ...]


class PlaceMove(msgspec.Struct, frozen=True, kw_only=True):
    """What a grid or a building belongs to before and after; None where it does not exist."""

    code: str
    name: Name
    before: str | None
    after: str | None


class PremisesChange(msgspec.Struct, frozen=True, kw_only=True):
    """Whose rooms are before and after, and what for."""

    listing_id: UUID
    name: str
    area_hundredths_m2: int
    before: str
    after: str
    use_before: PremisesUse
    use_after: PremisesUse


class Effects(msgspec.Struct, frozen=True, kw_only=True):
    """What a reorganisation does: as things stand today, or as they stood on the day when it came into force.

    `staff_to_district` is the number of people who go to departments, less those who come from there.
    """

    units: tuple[UnitChange, ...]
    places: tuple[PlaceMove, ...]
    premises: tuple[PremisesChange, ...]
    staff_to_district: int


class StaffChange(msgspec.Struct, frozen=True, kw_only=True):
    """The community or department of somebody before and after."""

    account_id: UUID
    name: str
    grid: str | None
    before: str
    after: str
    secretary: bool


class ElectionRecord(msgspec.Struct, frozen=True, kw_only=True):
    """An election that a new community needs; without `elected_on` it has not been held yet."""

    community: str
    body: ElectedBody
    elected_on: date | None = None
    document: str | None = None


class HandoverItem(msgspec.Struct, frozen=True, kw_only=True):
    """Something that `place` hands over to its `heir`; without `day` that is still to be done."""

    place: str
    heir: str
    kind: HandoverKind
    giver: str | None = None
    taker: str | None = None
    day: date | None = None


class ReorganisationSummary(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation in a list. `handover_overdue` counts what is open after 30 days."""

    reorganisation_id: UUID
    title: str
    state: ReorganisationState
    effective_on: date
    in_force_on: date | None
    handover_open: int
    handover_overdue: int


class Reorganisations(msgspec.Struct, frozen=True, kw_only=True):
    """Reorganisations, the latest first."""

    items: tuple[ReorganisationSummary, ...]


class ReorganisationView(ReorganisationSummary, frozen=True, kw_only=True):
    """What everybody may know of a reorganisation. There are no `effects` while its plan does not fit."""

    undoes: UUID | None
    consulted_until: date | None
    document: str | None
    opinions: str | None
    reason: str | None
    effects: Effects | None
    elections: tuple[ElectionRecord, ...]


class Obstacle(msgspec.Struct, frozen=True, kw_only=True):
    """Why a plan does not fit the district any more, as the fields of the refusal `unfit_plan`."""

    item: str
    why: Name


class ReorganisationFile(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation for the staff, with the steps that the caller may take.

    Only the district sees `plan` and all `staff`; a community sees those who leave it or come to it.
    """

    version: int
    public: ReorganisationView
    plan: ReorganisationPlan | None
    obstacle: Obstacle | None
    staff: tuple[StaffChange, ...]
    handover: tuple[HandoverItem, ...]
    handover_due_on: date | None
    steps: tuple[str, ...]


class PlannedEvent(msgspec.Struct, frozen=True, kw_only=True):
    """What the other services are told when a reorganisation comes into force."""

    event: ReorganisationInForce


class MemberOfStaff(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody who works for a community or a department."""

    account_id: UUID
    name: str
    community: str | None
    grid: str | None
    department: str | None
    secretary: bool


class StaffList(msgspec.Struct, frozen=True, kw_only=True):
    """The staff of communities and departments, by name."""

    items: tuple[MemberOfStaff, ...]


class Reorganised(msgspec.Struct, frozen=True, kw_only=True):
    """How many reorganisations are in force, and by community the units whose archives it has inherited."""

    count: int
    inherited: dict[str, tuple[str, ...]]


class Period(msgspec.Struct, frozen=True, kw_only=True):
    """Who was responsible from `since` up to, not including, `until`, by the names of that time."""

    since: date
    until: date | None
    community: str
    community_name: Name
    grid: str | None
    grid_name: Name | None


class PlaceHistory(msgspec.Struct, frozen=True, kw_only=True):
    """Periods without gaps, from the first day of a place; after its end they are those of its heir."""

    code: str
    items: tuple[Period, ...]


class BranchView(msgspec.Struct, frozen=True, kw_only=True):
    """A Party branch with its grids, or a Party group with its buildings."""

    unit_id: UUID
    name: str
    places: tuple[str, ...]


class ChartUnit(msgspec.Struct, frozen=True, kw_only=True):
    """A community with its three bodies 一委一居一中心, or a street office.

    `closing` are the units that have ended and are still handing over to it. If a reorganisation is to end
    it, its bodies go on until the new committees are elected and at least until `ends_on`.
    """

    code: str
    name: Name
    street_office: bool
    secretary: str | None
    grids: int
    committee_members: int
    centre_staff: int
    grid_workers: int
    centre_hundredths_m2: int
    has_representatives: bool
    closing: tuple[Name, ...]
    ends_on: date | None
    branches: tuple[BranchView, ...]
    coverage: tuple[CommunityFigure, ...]


class Chart(msgspec.Struct, frozen=True, kw_only=True):
    """The organisation of the district today."""

    district: Name
    items: tuple[ChartUnit, ...]
