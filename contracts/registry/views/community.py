"""Views of nearby facilities 便民服务圈, premises, household services 家政 and the service window."""

from datetime import date
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import limited
from contracts.vocabulary import Name, Point

_Name = Annotated[str, limited(minLength=2, maxLength=60)]


class FacilityKind(StrEnum):
    """A kind of facility that every household should have within a ten-minute walk."""

    SHOP = "shop"  # 便利店
    MARKET = "market"  # 菜市场
    BREAKFAST = "breakfast"  # 早餐店
    PHARMACY = "pharmacy"  # 药店
    CLINIC = "clinic"  # 卫生服务站
    REPAIR = "repair"  # 维修点
    PARCELS = "parcels"  # 快递点


class PremisesUse(StrEnum):
    """The use of premises. Shared premises count as neither activity nor office space."""

    CENTRE = "centre"  # 服务中心
    ACTIVITY = "activity"  # 居民活动
    OFFICE = "office"  # 办公
    SHARED = "shared"  # 共用


class Tenure(StrEnum):
    """The legal basis on which a community uses premises."""

    OWNED = "owned"  # 自有
    LENT = "lent"  # 借用
    RENTED = "rented"  # 租用


class Facility(msgspec.Struct, frozen=True, kw_only=True):
    """A shop or a service point; `step_free` if it is reached without stairs."""

    kind: FacilityKind
    point: Point
    hours: _Name
    step_free: bool


class Premises(msgspec.Struct, frozen=True, kw_only=True):
    """Rooms of a community, which it may use up to and including `until`."""

    use: PremisesUse
    area_hundredths_m2: Annotated[int, limited(minimum=1, maximum=10_000_000)]
    tenure: Tenure
    step_free: bool
    until: date | None = None
    planned: bool = False


class Provider(msgspec.Struct, frozen=True, kw_only=True):
    """A company for household services, with its 统一社会信用代码."""

    credit_code: Annotated[str, limited(minLength=18, maxLength=18)]
    services: _Name
    phone: Annotated[str, limited(minLength=5, maxLength=24)]


class ListingReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """An entry of the directory after a command."""

    listing_id: UUID


class ContactCounted(msgspec.Struct, frozen=True, kw_only=True):
    """The day for which a matter was counted."""

    day: date


class Listing(msgspec.Struct, frozen=True, kw_only=True):
    """An entry of the directory."""

    listing_id: UUID
    community: str
    name: str
    checked_on: date
    facility: Facility | None = None
    premises: Premises | None = None
    provider: Provider | None = None


class Directory(msgspec.Struct, frozen=True, kw_only=True):
    """The directory's entries that are in use.

    They are ordered by name, so that nobody can pay for a top place.
    """

    items: tuple[Listing, ...]


class Coverage(msgspec.Struct, frozen=True, kw_only=True):
    """How many households have a kind of facility within 500 m on foot, and the buildings that do not."""

    kind: FacilityKind
    households: int
    too_far: tuple[str, ...]


class CommunityFigure(msgspec.Struct, frozen=True, kw_only=True):
    """A figure for a whole community, as a numerator and a denominator."""

    name: str
    numerator: int
    denominator: int


class PremisesWarning(StrEnum):
    """A way in which the rooms that a community uses today fall short."""

    SMALL_CENTRE = "small_centre"
    OFFICES_EXCEED_ACTIVITY = "offices_exceed_activity"


class CareCounts(msgspec.Struct, frozen=True, kw_only=True):
    """What a community did for households in a period. A count is None once records may have expired."""

    visits: int | None
    promises: int | None
    errands: int | None
    help: int | None


class CommunityLife(msgspec.Struct, frozen=True, kw_only=True):
    """A community's planning view; `listings` include planned premises."""

    households: int
    listings: tuple[Listing, ...]
    coverage: tuple[Coverage, ...]
    figures: tuple[CommunityFigure, ...]
    warnings: tuple[PremisesWarning, ...] = ()


class PublicOffice(msgspec.Struct, frozen=True, kw_only=True):
    """How to reach a community's service centre or a grid; what was not entered is empty.

    `workers` are those who look after a grid today.
    """

    code: str
    name: Name
    number: str
    hours: str
    location: str
    workers: tuple[str, ...]


class Offices(msgspec.Struct, frozen=True, kw_only=True):
    """The service centre of a place, and its grid; all grids if the place is a community."""

    centre: PublicOffice
    grids: tuple[PublicOffice, ...]


class OfficeReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The place whose office was saved."""

    code: str
