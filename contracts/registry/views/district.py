"""Views of the district's code, name, emblem and phone numbers."""

from enum import StrEnum
from typing import Annotated

import msgspec

from contracts.limits import described

MAX_PHONES = 4
MAX_NAME_ZH_LENGTH, MAX_NAME_EN_LENGTH, MAX_LABEL_LENGTH, MAX_NUMBER_LENGTH = 30, 60, 20, 24
EMBLEM_BYTES, EMBLEM_PIXELS = 512 * 1024, 512


class OptionalPart(StrEnum):
    """A part of the product that a district may do without."""

    VOTES = "votes"  # 表决和选举
    FUNDS = "funds"  # 社区经费
    APPLICATIONS = "applications"  # 办事申请
    CARE = "care"  # 邻里守望和志愿者
    PARTNERS = "partners"  # 共建协议和党建
    RANKING = "ranking"  # 社区排名


class DistrictPhone(msgspec.Struct, frozen=True, kw_only=True):
    """A public phone number of the district."""

    label: str
    number: str


class Imprint(msgspec.Struct, frozen=True, kw_only=True):
    """The body responsible for the site, shown in its footer and privacy notice. Unset fields are empty."""

    authority: str = ""
    privacy_contact: str = ""
    icp_filing: str = ""
    police_filing: str = ""


class DistrictView(msgspec.Struct, frozen=True, kw_only=True):
    """The district of this cell. Until it is named, `code` is null and everything else is empty."""

    code: Annotated[str, described("The six digits of its 行政区划代码.")] | None
    name_zh: str
    name_en: str
    phones: tuple[DistrictPhone, ...]
    emblem: Annotated[str, described("Changes whenever the picture at `/district/emblem` does.")] | None
    imprint: Imprint = Imprint()
    unused_parts: Annotated[
        tuple[OptionalPart, ...], described("Screens do not offer these. Their routes still work.")
    ] = ()


class Emblem(msgspec.Struct, frozen=True, kw_only=True):
    """The district's emblem as a PNG file."""

    content: bytes
