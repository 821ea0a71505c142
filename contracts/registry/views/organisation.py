"""Views of reorganisations 区划调整, the history of places and the organisation chart."""

from datetime import date
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import Code, described, limited
from contracts.registry.events import ReorganisationInForce
from contracts.registry.views.community import CommunityFigure, PremisesUse
from contracts.vocabulary import Name

_Name = Annotated[str, limited(minLength=1, maxLength=120)]
_MANY = limited(maxItems=500)


class ReorganisationState(StrEnum):
    """Where a reorganisation stands."""

    DRAFT = "draft"  # 草案
    CONSULTED = "consulted"  # 征求意见
    APPROVED = "approved"  # 已批准
    ELECTED = "elected"  # 已选举
    IN_FORCE = "in_force"  # 已生效
    SETTLED = "settled"  # 交接完毕
    WITHDRAWN = "withdrawn"  # 已撤回


class ElectedBody(StrEnum):
    """What the residents of a new community elect."""

    COMMITTEE = "committee"  # 居民委员会
    REPRESENTATIVES = "representatives"  # 居民代表


class HandoverKind(StrEnum):
    """What a unit that has ended hands over."""

    SEAL = "seal"  # 印章
    CERTIFICATE = "certificate"  # 法人证书
    ACCOUNT = "account"  # 银行账户
    ARCHIVE = "archive"  # 档案
    BOOKS = "books"  # 账簿
    DEBTS = "debts"  # 债权债务
    KEYS = "keys"  # 钥匙


class Founding(msgspec.Struct, frozen=True, kw_only=True):
    """A new community, street office or grid; with the code of one that has ended, that one again."""

    code: Code
    name_zh: _Name
    name_en: _Name
    community: Annotated[Code, described("For a grid: the community that it belongs to.")] | None = None
    street_office: bool = False


class Moving(msgspec.Struct, frozen=True, kw_only=True):
    """A grid goes to another community, or a building to another grid."""

    place: Code
    to: Code


class Renaming(msgspec.Struct, frozen=True, kw_only=True):
    """A community or a grid gets other names."""

    place: Code
    name_zh: _Name
    name_en: _Name


class Ending(msgspec.Struct, frozen=True, kw_only=True):
    """A community, a street office or a grid ends. Its heir takes whatever the plan gives to nobody else."""

    place: Code
    heir: Code


class StaffMove(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody goes to a community, perhaps as its Party secretary, or to a department of the district."""

    account_id: UUID
    community: Code | None = None
    department: Code | None = None
    secretary: bool = False


class PremisesMove(msgspec.Struct, frozen=True, kw_only=True):
    """Rooms go to a community, perhaps for another use."""

    listing_id: UUID
    community: Code
    use: PremisesUse | None = None


class ReorganisationPlan(msgspec.Struct, frozen=True, kw_only=True):
    """What changes. Grid workers go with their grid 人随格走, and so does money unless it is `pooled`."""

    founded: Annotated[tuple[Founding, ...], _MANY] = ()
    moved: Annotated[tuple[Moving, ...], _MANY] = ()
    renamed: Annotated[tuple[Renaming, ...], _MANY] = ()
    ended: Annotated[tuple[Ending, ...], _MANY] = ()
    staff: Annotated[tuple[StaffMove, ...], _MANY] = ()
    premises: Annotated[tuple[PremisesMove, ...], _MANY] = ()
    pooled: Annotated[
        bool,
        described("Divide the money of all who give or take grids by the grids that each has afterwards."),
    ] = False


class ReorganisationReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation after a command."""

    reorganisation_id: UUID
    state: ReorganisationState
    version: int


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
