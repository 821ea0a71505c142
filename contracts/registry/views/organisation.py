"""Views of reorganisations 区划调整, the history of places and the organisation chart."""

from datetime import date
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import Code, described, limited
from contracts.registry.events import ReorganisationInForce
from contracts.registry.views.committees import Officer, SupervisoryCommittee
from contracts.registry.views.community import CommunityFigure, PremisesUse
from contracts.vocabulary import Name, Role

_Name = Annotated[str, limited(minLength=1, maxLength=120)]
_MANY = limited(maxItems=500)


class ReorganisationState(StrEnum):
    """The state of a reorganisation."""

    DRAFT = "draft"  # 草案
    CONSULTED = "consulted"  # 征求意见
    APPROVED = "approved"  # 已批准
    ELECTED = "elected"  # 已选举
    IN_FORCE = "in_force"  # 已生效
    SETTLED = "settled"  # 交接完毕
    WITHDRAWN = "withdrawn"  # 已撤回


class ElectedBody(StrEnum):
    """What the residents of a new community elect: their committee or their representatives."""

    COMMITTEE = "committee"  # 居民委员会
    REPRESENTATIVES = "representatives"  # 居民代表


class HandoverKind(StrEnum):
    """A kind of item that an ended unit hands over."""

    SEAL = "seal"  # 印章
    CERTIFICATE = "certificate"  # 法人证书
    ACCOUNT = "account"  # 银行账户
    ARCHIVE = "archive"  # 档案
    BOOKS = "books"  # 账簿
    DEBTS = "debts"  # 债权债务
    KEYS = "keys"  # 钥匙


class Founding(msgspec.Struct, frozen=True, kw_only=True):
    """Creates a community, a grid or, with `street_office`, a street.

    Using the code of an ended place restores that place. A new community lies in the street from which it
    takes most grids, unless that street ends.
    """

    code: Code
    name_zh: _Name
    name_en: _Name
    community: Annotated[Code, described("For a grid: the community that it belongs to.")] | None = None
    street_office: bool = False


class Moving(msgspec.Struct, frozen=True, kw_only=True):
    """Moves a community to a street or the district, a grid to a community, or a building to a grid."""

    place: Code
    to: Code


class Renaming(msgspec.Struct, frozen=True, kw_only=True):
    """Renames a community or a grid."""

    place: Code
    name_zh: _Name
    name_en: _Name


class Ending(msgspec.Struct, frozen=True, kw_only=True):
    """Ends a community, street office or grid. Its heir takes everything that the plan does not assign."""

    place: Code
    heir: Code


class StaffMove(msgspec.Struct, frozen=True, kw_only=True):
    """Moves a member of staff to a community, optionally as its Party secretary, or to a department."""

    account_id: UUID
    community: Code | None = None
    department: Code | None = None
    secretary: bool = False


class PremisesMove(msgspec.Struct, frozen=True, kw_only=True):
    """Moves premises to a community, optionally with a new use."""

    listing_id: UUID
    community: Code
    use: PremisesUse | None = None


class ReorganisationPlan(msgspec.Struct, frozen=True, kw_only=True):
    """The changes that a reorganisation makes.

    Grid workers follow their grid 人随格走. Money follows the grids too, unless `pooled` is true.
    """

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
    """The grids, households, staff and floor area of a unit. Planned premises do not count."""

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
    """The parent of a community, a grid or a building before and after; None where it does not exist."""

    code: str
    name: Name
    before: str | None
    after: str | None


class PremisesChange(msgspec.Struct, frozen=True, kw_only=True):
    """The community and the use of premises before and after."""

    listing_id: UUID
    name: str
    area_hundredths_m2: int
    before: str
    after: str
    use_before: PremisesUse
    use_after: PremisesUse


class Effects(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation's effects: projected from today's data, or as recorded when it came into force.

    `staff_to_district` is the net number of staff who move to departments other than street offices.
    """

    units: tuple[UnitChange, ...]
    places: tuple[PlaceMove, ...]
    premises: tuple[PremisesChange, ...]
    staff_to_district: int


class StaffChange(msgspec.Struct, frozen=True, kw_only=True):
    """The community or department of a member of staff before and after, and what they are given."""

    account_id: UUID
    name: str
    grid: str | None
    before: str
    after: str
    secretary: bool
    new_roles: tuple[Role, ...] = ()
    new_grids: tuple[Name, ...] = ()


class ElectionRecord(msgspec.Struct, frozen=True, kw_only=True):
    """An election that a new community needs; without `elected_on` it has not been held yet."""

    community: str
    body: ElectedBody
    elected_on: date | None = None
    document: str | None = None


class HandoverItem(msgspec.Struct, frozen=True, kw_only=True):
    """An item that `place` hands over to its `heir`; `day` is null until that is done."""

    place: str
    heir: str
    kind: HandoverKind
    giver: str | None = None
    taker: str | None = None
    day: date | None = None


class ReorganisationSummary(msgspec.Struct, frozen=True, kw_only=True):
    """A reorganisation in a list. `handover_overdue` counts the items still open after 30 days."""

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
    """The public view of a reorganisation. `effects` is null while its plan does not fit the district."""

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
    """The event that the other services receive when a reorganisation comes into force."""

    event: ReorganisationInForce
    ending_offices: tuple[str, ...] = ()


class MemberOfStaff(msgspec.Struct, frozen=True, kw_only=True):
    """An employee of a community or a department. `office_of` has the places of a street office."""

    account_id: UUID
    name: str
    community: str | None
    grid: str | None
    department: str | None
    secretary: bool
    office_of: tuple[str, ...] = ()


class StaffList(msgspec.Struct, frozen=True, kw_only=True):
    """The staff of communities and departments, by name."""

    items: tuple[MemberOfStaff, ...]


class Reorganised(msgspec.Struct, frozen=True, kw_only=True):
    """The units whose archives each community has inherited, and the `areas` of street offices.

    `count` increases with each reorganisation in force and each change of an elected committee.
    """

    count: int
    inherited: dict[str, tuple[str, ...]]
    areas: dict[str, tuple[str, ...]] = {}


class Period(msgspec.Struct, frozen=True, kw_only=True):
    """The responsible community and grid from `since` up to, not including, `until`, as named at the time."""

    since: date
    until: date | None
    community: str
    community_name: Name
    grid: str | None
    grid_name: Name | None


class PlaceHistory(msgspec.Struct, frozen=True, kw_only=True):
    """The periods of responsibility for a place, in order from its first day.

    After the place has ended, the list continues with the periods of the place that took over from it.
    """

    code: str
    items: tuple[Period, ...]


class BranchView(msgspec.Struct, frozen=True, kw_only=True):
    """A Party branch with its grids, or a Party group with its buildings."""

    unit_id: UUID
    name: str
    places: tuple[str, ...]


class ChartUnit(msgspec.Struct, frozen=True, kw_only=True):
    """A community with its three organisations 一委一居一中心, or a street office.

    `closing` lists the units that have ended and are still handing over to this unit. If a reorganisation is
    going to end this unit, its three organisations continue until the new committees are elected, and at
    least until `ends_on`. `officers` are the members of the committee whose election is on record, the
    highest first.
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
    officers: tuple[Officer, ...] = ()
    supervisors: SupervisoryCommittee | None = None


class Chart(msgspec.Struct, frozen=True, kw_only=True):
    """The organisation of the district today."""

    district: Name
    items: tuple[ChartUnit, ...]
