"""Views of what a service centre knows about persons and buildings, in order to care for them."""

from enum import StrEnum
from uuid import UUID

import msgspec

MAX_CONTACT_NAME_LENGTH = 30


class Sex(StrEnum):
    """A person's sex."""

    MALE = "male"  # 男
    FEMALE = "female"  # 女


class Hukou(StrEnum):
    """Where a person's household registration 户籍 is."""

    LOCAL = "local"  # 本地户籍
    ELSEWHERE = "elsewhere"  # 外地户籍


class HomeTenure(StrEnum):
    """Whether a person's family owns or rents its home. It gives no right to vote."""

    OWNER = "owner"  # 自住
    TENANT = "tenant"  # 租住


class PersonFacts(msgspec.Struct, frozen=True, kw_only=True, cache_hash=True):
    """A person's circumstances, care needs and emergency contact; null where nothing is known.

    `on_allowance` stands for 低保 or 特困, and `needs_power` for depending on powered medical equipment.
    `lives_alone` is also true of whoever is left as a home's only occupant, until it is set to false.
    """

    sex: Sex | None = None
    hukou: Hukou | None = None
    tenure: HomeTenure | None = None
    lives_alone: bool | None = None
    has_disability: bool | None = None
    limited_mobility: bool | None = None
    needs_power: bool | None = None
    on_allowance: bool | None = None
    child_without_carer: bool | None = None
    emergency_name: str | None = None
    emergency_phone: str | None = None


class BusinessKind(StrEnum):
    """What premises in a building are used for."""

    SHOP = "shop"  # 商店
    RESTAURANT = "restaurant"  # 餐饮
    LODGING = "lodging"  # 住宿
    OFFICE = "office"  # 办公
    WORKSHOP = "workshop"  # 作坊或仓库
    SCHOOL = "school"  # 教育或托管
    CLINIC = "clinic"  # 医疗或养老
    OTHER = "other"  # 其他


class BuildingPremises(msgspec.Struct, frozen=True, kw_only=True):
    """A shop or other premises; `location` says where in the building."""

    premises_id: UUID
    name: str
    use: BusinessKind
    location: str


class BuildingFacts(msgspec.Struct, frozen=True, kw_only=True):
    """The codes of a building's empty flats, and its shops and other premises."""

    vacant: tuple[str, ...]
    premises: tuple[BuildingPremises, ...]


class BuildingReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The building whose record a command has changed."""

    building: str
