"""Types that several messages share: names, evidence, points, kinds, urgencies, roles, rolls, channels."""

from enum import StrEnum
from uuid import UUID

import msgspec

# The lowest score, of 1 to 5, that means satisfied 满意.
SATISFIED_FROM = 4


class Kind(StrEnum):
    """The kind of a category."""

    EVENT = "E"  # 事件
    COMPONENT = "C"  # 部件
    SERVICE = "S"  # 服务
    DISPUTE = "D"  # 纠纷


# What is at a place, and so can be photographed.
VISIBLE_KINDS = frozenset({Kind.EVENT, Kind.COMPONENT})


class Urgency(StrEnum):
    """The urgency of a category."""

    URGENT = "U"  # 紧急
    NORMAL = "N"  # 一般
    COMPLEX = "X"  # 复杂
    MEDIATION = "M"  # 调解
    PETITION = "P"  # 信访


class Role(StrEnum):
    """A role of a person or of a part of the system."""

    RESIDENT = "resident"  # 居民
    GRID_WORKER = "grid_worker"  # 网格员
    CLERK = "clerk"  # 服务中心工作人员
    HOTLINE = "hotline"  # 热线
    COMMITTEE = "committee"  # 居委会
    DISPATCHER = "dispatcher"  # 区指导中心调度员
    DEPARTMENT = "department"  # 区直部门
    ARCHIVIST = "archivist"  # 档案员
    INSPECTOR = "inspector"  # 督查员
    OPERATOR = "operator"  # 运维


class CourtyardNews(StrEnum):
    """The kind of news that households get about a consultation or a small hearing."""

    ASKED = "asked"
    INVITED = "invited"
    MOVED = "moved"
    CANCELLED = "cancelled"


class Post(StrEnum):
    """A post on a residents' committee, the highest first."""

    DIRECTOR = "director"  # 主任
    DEPUTY = "deputy"  # 副主任
    MEMBER = "member"  # 委员


class RollKind(StrEnum):
    """The kind of a roll's entries: adults, households, owners or representatives."""

    ADULTS = "adults"  # 成年居民
    HOUSEHOLDS = "households"  # 户
    OWNERS = "owners"  # 业主
    REPRESENTATIVES = "representatives"  # 居民代表


class DeliveryChannel(StrEnum):
    """An external channel for messages to people."""

    WECOM = "wecom"  # 企业微信
    WECHAT = "wechat"  # 微信公众号
    SMS = "sms"  # 短信
    EMAIL = "email"  # 电子邮件
    WEBHOOK = "webhook"  # 区里的其他渠道


class MediaKind(StrEnum):
    """The kind of an uploaded file."""

    PHOTO = "photo"  # 照片
    VIDEO = "video"  # 视频
    DOCUMENT = "document"  # 文件
    SOUND = "sound"  # 录音


class Card(StrEnum):
    """A warning for a due time: yellow when a quarter of the limit remains, red when it has passed."""

    YELLOW = "yellow"  # 黄牌
    RED = "red"  # 红牌


class RefusalReason(StrEnum):
    """The reasons for which the district may refuse to handle a report."""

    IN_COURT = "in_court"  # 已进入诉讼
    IN_ARBITRATION = "in_arbitration"  # 已进入仲裁
    DISCIPLINE = "discipline"  # 属纪检监察
    PETITION_UNDER_WAY = "petition_under_way"  # 信访事项办理中
    OTHER_DISTRICT = "other_district"  # 不属本区
    NOT_PUBLIC = "not_public"  # 不属公共管理事项


class LawfulChannel(StrEnum):
    """The office that a reporter is referred to."""

    COURT = "court"  # 人民法院
    ARBITRATION = "arbitration"  # 仲裁机构
    DISCIPLINE_INSPECTION = "discipline_inspection"  # 纪检监察机关
    PETITION_OFFICE = "petition_office"  # 信访部门
    HOTLINE_12345 = "hotline_12345"  # 12345 热线
    LEGAL_AID = "legal_aid"  # 法律援助


class SuspensionReason(StrEnum):
    """The reasons for which a department may ask to suspend an order."""

    SEASON = "season"  # 季节
    COURT = "court"  # 诉讼
    HEARING = "hearing"  # 听证
    BUDGET = "budget"  # 预算
    THIRD_PARTY = "third_party"  # 第三方


class DeadlineReason(StrEnum):
    """The reason of an entry in the deadline ledger."""

    INITIAL = "initial"  # 首次
    EXTENSION = "extension"  # 延期
    RESUME = "resume"  # 恢复
    REWORK = "rework"  # 返工
    REOPENING = "reopening"  # 重新办理
    CORRECTION = "correction"  # 更正类别


class Name(msgspec.Struct, frozen=True, kw_only=True):
    """A name in both languages."""

    zh: str
    en: str


class Evidence(msgspec.Struct, frozen=True, kw_only=True):
    """A reference to an uploaded file: its id and the SHA-256 (hex) of the stored bytes."""

    media_id: UUID
    sha256: str
    kind: MediaKind


class Point(msgspec.Struct, frozen=True, kw_only=True):
    """A position in WGS-84 degrees. Events never contain one."""

    longitude_deg: float
    latitude_deg: float


class Building(msgspec.Struct, frozen=True, kw_only=True):
    """A building 楼栋, with the name that it had when it was chosen."""

    code: str
    name: Name


class MentionSource(StrEnum):
    """The part of a report that names a place."""

    TITLE = "title"
    ADDRESS = "address"
    TEXT = "text"
    HOME = "home"  # No words: a danger that names no place is likeliest at its reporter's home.


class PlaceMention(msgspec.Struct, frozen=True, kw_only=True):
    """A grid, community or street that a report's text names, and that nobody has confirmed yet.

    `start` and `end` give the position of the name in the `source`, in code points.
    """

    code: str
    source: MentionSource
    start: int
    end: int


class ChosenPlace(msgspec.Struct, frozen=True, kw_only=True):
    """A building, or a doorway or household in it, that somebody has chosen as the place of a case.

    `name` is the Chinese name of what was chosen, for an address. `point` is the building's position.
    """

    grid: str
    building: Building
    name: str
    household: str | None = None
    point: Point | None = None


def get_district_code(case_number: str) -> str:
    """Return the code of the district, which stands before the day and the count in a case's number."""
    return case_number.rsplit("-", 2)[0]
