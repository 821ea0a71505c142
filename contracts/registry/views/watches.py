"""Views of neighbour watches 邻里守望, in which two neighbours check on someone on agreed days."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.registry.events import WatchRole
from contracts.registry.views.rounds import CommitmentState, Dweller
from contracts.vocabulary import Name


class WatchEnding(StrEnum):
    """Why a watch has ended."""

    WITHDRAWN = "withdrawn"  # 本人退出
    BY_STAFF = "by_staff"  # 工作人员结束
    MOVED = "moved"  # 迁出
    DIED = "died"  # 去世


class WatchRenewal(msgspec.Struct, frozen=True, kw_only=True):
    """What a new agreement takes over from a watch that lacks a neighbour."""

    person_id: UUID
    household: str
    weekdays: tuple[int, ...]
    hour: int


class WatchView(msgspec.Struct, frozen=True, kw_only=True):
    """A neighbour watch.

    `expected_at` is when the next sign of life, or the missed one, is due. `neighbours` counts the neighbours
    who still take part. `role` is the caller's role in the watch. Reporting an absence beyond
    `short_absence_until` needs proof of the caller's identity. `has_arrived` is true from a move until the
    next sign of life. Only those who look after the household get `renewal`, and the watched `person`.
    """

    commitment_id: UUID
    state: CommitmentState
    address: Name
    about: str
    expected_at: datetime
    away_until: date | None
    neighbours: int
    case_id: UUID | None
    role: WatchRole | None = None
    away_reported_by: WatchRole | None = None
    short_absence_until: date | None = None
    grid: str | msgspec.UnsetType = msgspec.UNSET
    has_arrived: bool | msgspec.UnsetType = msgspec.UNSET
    renewal: WatchRenewal | msgspec.UnsetType | None = msgspec.UNSET
    person: Dweller | msgspec.UnsetType | None = msgspec.UNSET


class EndedWatch(msgspec.Struct, frozen=True, kw_only=True):
    """A watch that has ended. Only those who look after the household get `ending` and `reason`."""

    commitment_id: UUID
    address: Name
    ended_at: datetime
    ending: WatchEnding | None
    reason: str | None


class Watches(msgspec.Struct, frozen=True, kw_only=True):
    """The active watches, longest waiting first.

    `ended` lists the watches that ended within the last week and were not renewed.
    """

    items: tuple[WatchView, ...]
    ended: tuple[EndedWatch, ...] = ()


class WatchContact(msgspec.Struct, frozen=True, kw_only=True):
    """A participant of a watch, or the emergency contact; `phone` is None if the register has no number."""

    role: WatchRole
    name: str
    phone: str | None


class WatchContacts(msgspec.Struct, frozen=True, kw_only=True):
    """The people to call about an alarm: the watched person, then the neighbours, then relatives."""

    items: tuple[WatchContact, ...]
