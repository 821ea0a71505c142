"""Views of residents' hearings 居民听证会."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.changes import Departure
from contracts.governance.views.actions import DecisionAction
from contracts.governance.views.assemblies import WorkView
from contracts.vocabulary import Evidence


class HearingState(StrEnum):
    """The state of a hearing."""

    DRAFT = "draft"  # 拟定
    NOTICED = "noticed"  # 已公告
    REGISTRATION = "registration"  # 报名中
    SEATS_LOCKED = "seats_locked"  # 代表已确定
    CHECK_IN = "check_in"  # 签到中
    ADJOURNED = "adjourned"  # 已改期
    OPEN = "open"  # 听证中
    CLOSED = "closed"  # 已闭会
    MINUTES_SIGNED = "minutes_signed"  # 笔录已签
    REPORT_PUBLISHED = "report_published"  # 报告已公布
    DISPATCHED = "dispatched"  # 已交办
    TO_ASSEMBLY = "to_assembly"  # 提交居民会议
    NO_ACTION = "no_action"  # 不作处理
    FOLLOW_UP = "follow_up"  # 跟踪落实
    ARCHIVED = "archived"  # 已归档
    CANCELLED = "cancelled"  # 已取消


class Capacity(StrEnum):
    """The capacity in which somebody takes part."""

    INTERESTED = "interested"  # 利害关系人
    PUBLIC = "public"  # 公众代表
    SPECIALIST = "specialist"  # 专业人士
    ORGANISATION = "organisation"  # 单位代表


class Side(StrEnum):
    """The side that somebody speaks for."""

    FOR = "for"  # 赞成
    AGAINST = "against"  # 反对
    NEUTRAL = "neutral"  # 中立


class Answered(StrEnum):
    """The verdict on an opinion: adopted, partly adopted or not adopted."""

    ADOPTED = "adopted"  # 采纳
    PARTLY = "partly"  # 部分采纳
    NO = "no"  # 不采纳


class HearingReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a hearing after a command."""

    hearing_id: UUID
    state: HearingState
    version: int


class RegistrationReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id of a registration, and the code that the registered person needs to check in."""

    hearing_id: UUID
    registration_id: UUID
    code: str


class SpeechView(msgspec.Struct, frozen=True, kw_only=True):
    """A panel member's speech, which is requested, then started, then ended.

    `paused_at` is set while its timer is paused; `paused_s` counts the seconds of earlier pauses.
    """

    seat: int
    side: Side
    asked_at: datetime
    started_at: datetime | None
    ended_at: datetime | None
    paused_at: datetime | None = None
    paused_s: int = 0


class OpinionView(msgspec.Struct, frozen=True, kw_only=True):
    """A panel member's opinion, and its answer.

    `after_signing` is true if the opinion was added or corrected after signing had begun. `earlier` has the
    wordings that were replaced after signing had begun.
    """

    opinion_id: UUID
    seat: int
    side: Side
    text: str
    answer: Answered | None
    reason: str | None
    after_signing: bool = False
    earlier: tuple[str, ...] = ()


class FollowUpNote(msgspec.Struct, frozen=True, kw_only=True):
    """A note of the committee on the progress of the work."""

    at: datetime
    text: str


class EarlierMinutes(msgspec.Struct, frozen=True, kw_only=True):
    """Minutes that were corrected, and signed again, because somebody had refused to sign them."""

    text: str
    sha256: str
    signed: int
    refused_to_sign: int
    replaced_at: datetime


class HearingSummary(msgspec.Struct, frozen=True, kw_only=True):
    """A hearing in a list. `present` is the number of occupied seats in the last sitting.

    `held_at` is the time in the notice, and `opened_at` when the sitting really began.
    """

    hearing_id: UUID
    topic_id: UUID
    community: str
    title: str
    state: HearingState
    sitting: int
    seats: int
    registered: int
    present: int
    noticed_at: datetime | None
    held_at: datetime | None
    venue: str
    registration_until: datetime | None
    opened_at: datetime | None = None


class HearingView(HearingSummary, frozen=True, kw_only=True):
    """A hearing as it is published. Minutes appear once they are signed, the report once it is published.

    `signed_at_window` counts the participants whose signature staff recorded, and `absent_at_signing` counts
    those who had left. `automatic` is true if the hearing was created by `announce_hearing`. `without_draw`
    is true if everybody who registered was seated. `earlier_venues` and `earlier_titles` are what the notice
    said before it was corrected. `open_steps` are the steps of registration, check-in and opinions that are
    possible now.
    """

    speech_minutes: int
    draw_source: str
    panel: int
    signed: int
    refused_to_sign: int
    signed_at_window: int = 0
    absent_at_signing: int = 0
    automatic: bool = False
    earlier_venues: tuple[str, ...] = ()
    earlier_titles: tuple[str, ...] = ()
    without_draw: bool = False
    open_steps: tuple[str, ...] = ()
    speeches: tuple[SpeechView, ...]
    opinions: tuple[OpinionView, ...]
    evidence: tuple[Evidence, ...]
    minutes: str | None
    minutes_sha256: str | None
    earlier_minutes: tuple[EarlierMinutes, ...] = ()
    report: str | None
    reason: str | None
    led_to: HearingState | None
    follow_up: tuple[FollowUpNote, ...]
    work: tuple[WorkView, ...]


class HearingStep(msgspec.Struct, frozen=True, kw_only=True):
    """A step in the history of a hearing."""

    at: datetime
    step: str
    state: HearingState


class HearingDraft(msgspec.Struct, frozen=True, kw_only=True):
    """The editable fields of a draft, other than its title."""

    seats: int
    speech_minutes: int
    notice_days: int


class HearingActions(msgspec.Struct, frozen=True, kw_only=True):
    """The steps that the caller may take on a hearing, excluding those for a single participant.

    `next` is the step that advances the hearing, null at its end. `draft` is present until the first notice.
    """

    hearing_id: UUID
    title: str
    state: HearingState
    next: str | None
    actions: tuple[DecisionAction, ...]
    steps: tuple[HearingStep, ...]
    draft: HearingDraft | None = None


class HearingPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of hearings, newest first."""

    items: tuple[HearingSummary, ...]
    next_cursor: str | None


class DrawnRegistration(msgspec.Struct, frozen=True, kw_only=True):
    """A registration in the draw: an opaque id and the capacity in which somebody takes part."""

    id: UUID
    capacity: Capacity


class Draw(msgspec.Struct, frozen=True, kw_only=True):
    """Everything that is needed to repeat the draw; `seed` and `panel` are there once it was drawn.

    `seed` is in hex; `panel` lists the registrations in the order of their seats. A `panel` without a
    `seed` means that everybody was seated without a draw.
    """

    hearing_id: UUID
    sitting: int
    seats: int
    registration_until: datetime
    draw_source: str
    registrations: tuple[DrawnRegistration, ...]
    public_value: str | None
    seed: str | None
    panel: tuple[UUID, ...]


class RegistrationView(msgspec.Struct, frozen=True, kw_only=True):
    """A registration for a hearing, as the registered person or the organisers see it.

    Only the registered person sees `code`. Only the organisers see `name`, or a resident's `person_id`. Both
    see `refusal`, the person's reason for refusing to sign the minutes. `absent` is true if the person was
    not there to sign the minutes. The organisers get a `departure` if the person has died or left.
    """

    registration_id: UUID
    capacity: Capacity
    side: Side
    seat: int | None
    present: bool
    signed: bool | None
    refusal: str | None = None
    name: str | None
    code: str | None
    person_id: UUID | None = None
    on_paper: bool = False
    absent: bool = False
    departure: Departure | msgspec.UnsetType = msgspec.UNSET


class Registrations(msgspec.Struct, frozen=True, kw_only=True):
    """The registrations of one hearing that the caller may see.

    The organisers and those who were present get the `minutes` as soon as they are written.
    """

    hearing_id: UUID
    items: tuple[RegistrationView, ...]
    minutes: str | None = None
    minutes_sha256: str | None = None
