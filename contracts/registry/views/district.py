"""Views of the district's code, name, emblem and phone numbers."""

from enum import StrEnum
from typing import Annotated

import msgspec

from contracts.limits import described, limited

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
    RANKING = "ranking"  # 社区排名: part of the public API, but weights decide whether units are ranked.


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


class ReplyFrame(msgspec.Struct, frozen=True, kw_only=True):
    """The lines around a result in a reply to the city's 12345 platform. The date follows them."""

    greeting: Annotated[str, limited(maxLength=100)] = "尊敬的市民，您好！"
    asked: Annotated[str, limited(minLength=1, maxLength=40), described("Precedes the caller's words.")] = (
        "您反映的问题："
    )
    found: Annotated[str, limited(minLength=1, maxLength=40), described("Precedes the result.")] = (
        "办理情况："
    )
    contact: Annotated[str, limited(maxLength=100), described("Precedes the phone.")] = (
        "感谢您的关心和支持。如有疑问，请致电"
    )
    phone: Annotated[
        str, limited(maxLength=MAX_NUMBER_LENGTH), described("If empty, the district's first, or else 12345.")
    ] = ""
    unit: Annotated[str, limited(maxLength=60), described("If empty, the district's name.")] = ""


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
    reply_frame: ReplyFrame = ReplyFrame()
    centre: Annotated[
        str, described("The Chinese name of the department `DDC`, unless 区指导中心 is short for it.")
    ] = ""


class Emblem(msgspec.Struct, frozen=True, kw_only=True):
    """The district's emblem as a PNG file."""

    content: bytes
