"""Views of consultations 楼院议事 and small hearings 楼院听证."""

from datetime import datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.governance.views.assemblies import WorkView


class ConsultationState(StrEnum):
    """The state of a consultation."""

    OPEN = "open"  # 征求意见中
    CLOSED = "closed"  # 已结束
    CANCELLED = "cancelled"  # 已取消


class SmallHearingState(StrEnum):
    """The state of a small hearing."""

    ANNOUNCED = "announced"  # 已通知
    RECORDED = "recorded"  # 已记录
    CANCELLED = "cancelled"  # 已取消


class ConcernedPlace(msgspec.Struct, frozen=True, kw_only=True):
    """A place whose residents are concerned, under the name that the place had when it was chosen.

    `grid` is the grid that it lies in. If a reorganisation has ended or divided it, `successors` are the
    places that replace it.
    """

    code: str
    name_zh: str
    name_en: str
    grid: str | None = None
    successors: tuple[str, ...] = ()


class Amendment(msgspec.Struct, frozen=True, kw_only=True):
    """A correction: its time, its reason, and the earlier texts and closing or starting time.

    `earlier` is empty if the texts were erased.
    """

    at: datetime
    reason: str
    earlier: tuple[str, ...]
    earlier_time: datetime


class ConsultationReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The consultation that a command has changed."""

    consultation_id: UUID


class ConsultationOption(msgspec.Struct, frozen=True, kw_only=True):
    """An option with the number of households that chose it."""

    text: str
    households: int


class ConsultationView(msgspec.Struct, frozen=True, kw_only=True):
    """A consultation with its answers so far. It is not a vote, and decides nothing.

    `at_door` counts the answers that staff have entered. `reason` says why it was cancelled.
    """

    consultation_id: UUID
    community: str
    topic_id: UUID | None
    title: str
    text: str
    places: tuple[ConcernedPlace, ...]
    state: ConsultationState
    asked_at: datetime
    closes_at: datetime
    options: tuple[ConsultationOption, ...]
    at_door: int
    reason: str | None
    amendments: tuple[Amendment, ...]


class ConsultationPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of consultations, newest first."""

    items: tuple[ConsultationView, ...]
    next_cursor: str | None


class ConsultationAnswer(msgspec.Struct, frozen=True, kw_only=True):
    """A household's answer. Staff see `option` only if the answer was given at the door."""

    household: str
    option: int | None
    at_door: bool


class ConsultationAnswers(msgspec.Struct, frozen=True, kw_only=True):
    """The answers that the caller may see."""

    items: tuple[ConsultationAnswer, ...]


class SmallHearingReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The small hearing that a command has changed."""

    small_hearing_id: UUID


class SmallHearingView(msgspec.Struct, frozen=True, kw_only=True):
    """A small hearing with its record. `reason` says why it was cancelled."""

    small_hearing_id: UUID
    community: str
    topic_id: UUID | None
    title: str
    text: str
    places: tuple[ConcernedPlace, ...]
    state: SmallHearingState
    announced_at: datetime
    held_at: datetime
    venue: str
    attended: int | None
    heard: str
    agreement: str
    reason: str | None
    amendments: tuple[Amendment, ...]
    work: tuple[WorkView, ...]


class SmallHearingPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of small hearings, newest first."""

    items: tuple[SmallHearingView, ...]
    next_cursor: str | None
