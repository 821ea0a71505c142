"""Views of lists of residents, and the filter that selects them."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.limits import Code, described, limited
from contracts.registry.views.facts import HomeTenure, Hukou, Sex

_Age = Annotated[int, limited(minimum=0, maximum=150)]


class CareNeed(StrEnum):
    """A care need, named like its field in `PersonFacts`."""

    LIVES_ALONE = "lives_alone"  # 独居
    HAS_DISABILITY = "has_disability"  # 残疾
    LIMITED_MOBILITY = "limited_mobility"  # 行动不便
    NEEDS_POWER = "needs_power"  # 依赖用电医疗设备
    ON_ALLOWANCE = "on_allowance"  # 低保或特困
    CHILD_WITHOUT_CARER = "child_without_carer"  # 无人照护儿童


class PeopleFilter(msgspec.Struct, frozen=True, kw_only=True):
    """Conditions that present residents must all meet. Both limits of the age are included."""

    place: Annotated[Code, described("A community, a grid, or anything below it.")] | None = None
    min_age: _Age | None = None
    max_age: _Age | None = None
    age_on: Annotated[date, described("The day on which ages count; by default today.")] | None = None
    sex: Sex | None = None
    hukou: Hukou | None = None
    tenure: HomeTenure | None = None
    needs: Annotated[tuple[CareNeed, ...], limited(maxItems=len(CareNeed))] = ()
    any_need: Annotated[bool, described("Whether one of `needs` is enough.")] = False
    service: (
        Annotated[Code, described("A service of the catalogue, for `approved`. For clerks only.")] | UnsetType
    ) = UNSET
    approved: (
        Annotated[bool, described("Whether an application for `service` stands approved.")] | UnsetType
    ) = UNSET


class ResidentNumbers(msgspec.Struct, frozen=True, kw_only=True):
    """How many residents there are, in how many households, and how many belong to each group."""

    people: int = 0
    households: int = 0
    under_18: int = 0
    from_60: int = 0
    from_80: int = 0
    from_80_alone: int = 0
    hukou_elsewhere: int = 0
    tenants: int = 0
    lives_alone: int = 0
    has_disability: int = 0
    limited_mobility: int = 0
    needs_power: int = 0
    on_allowance: int = 0
    child_without_carer: int = 0


class GridResidentNumbers(msgspec.Struct, frozen=True, kw_only=True):
    """The numbers of one grid."""

    grid: str
    numbers: ResidentNumbers


class ResidentCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The residents who match a filter, in all and for each grid that has any."""

    total: ResidentNumbers
    grids: tuple[GridResidentNumbers, ...]


class ListPurpose(StrEnum):
    """The purpose of a list. Everybody who is on the list can see the purpose."""

    VISITS = "visits"  # 走访关怀
    OFFICIAL_FORM = "official_form"  # 填报部门表格
    EMERGENCY = "emergency"  # 应急联络
    VERIFICATION = "verification"  # 核对登记信息


class ListColumn(StrEnum):
    """What a list can say about a person. `address` is the registered one 户籍地址.

    `approved` is `true` or `false`, and concerns the filter's `service`.
    """

    NAME = "name"
    SEX = "sex"
    AGE = "age"
    BIRTHDAY = "birthday"
    ID_KIND = "id_kind"
    ID_NUMBER = "id_number"
    PHONE = "phone"
    STREET = "street"
    COMMUNITY = "community"
    GRID = "grid"
    BUILDING = "building"
    DOORWAY = "doorway"
    DOOR = "door"
    HOUSEHOLD = "household"
    ADDRESS = "address"
    RELATION = "relation"
    SINCE = "since"
    HUKOU = "hukou"
    TENURE = "tenure"
    LIVES_ALONE = "lives_alone"
    HAS_DISABILITY = "has_disability"
    LIMITED_MOBILITY = "limited_mobility"
    NEEDS_POWER = "needs_power"
    ON_ALLOWANCE = "on_allowance"
    CHILD_WITHOUT_CARER = "child_without_carer"
    EMERGENCY_NAME = "emergency_name"
    EMERGENCY_PHONE = "emergency_phone"
    APPROVED = "approved"


class ReportedDeparture(StrEnum):
    """An update that would take a person off a list, and awaits confirmation."""

    DEATH = "death"
    MOVE_OUT = "move_out"
    VACANCY = "vacancy"


class ResidentListRow(msgspec.Struct, frozen=True, kw_only=True):
    """A person's values as text, empty where unknown. Places are names; care needs are `true` or `false`."""

    person_id: UUID
    cells: tuple[str, ...]
    reported: ReportedDeparture | msgspec.UnsetType = msgspec.UNSET


class ResidentListing(msgspec.Struct, frozen=True, kw_only=True):
    """A whole list, in the order of addresses, with one cell for each of `columns`."""

    columns: tuple[ListColumn, ...]
    rows: tuple[ResidentListRow, ...]


class ReleasedList(msgspec.Struct, frozen=True, kw_only=True):
    """How many people are on a released list, and until when its department can read it."""

    release_id: UUID
    people: int
    until: datetime
