"""Views of the grid worker's round 进格入户: the diary 民情日志, visits and promises.

Only those who look after a household see its entries: the grid workers of its grid, and the clerks of its
community. A confidential entry is for those grid workers and its author alone.
"""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.registry.views.people import Relation
from contracts.vocabulary import Name


class CommitmentKind(StrEnum):
    """The kind of a commitment."""

    VISIT = "visit"  # 定期走访
    PROMISE = "promise"  # 答应的事
    ERRAND = "errand"  # 民事代办
    WATCH = "watch"  # 邻里守望
    HELP = "help"  # 志愿服务
    PLEDGE = "pledge"  # 共建事项


class CommitmentState(StrEnum):
    """The state of a commitment."""

    OPEN = "open"  # 待办
    HANDED_IN = "handed_in"  # 已递交
    OFFERED = "offered"  # 招募中
    MISSED = "missed"  # 未报平安
    WORKER_CALLED = "worker_called"  # 已通知网格员
    ESCALATED = "escalated"  # 已转紧急案件
    KEPT = "kept"  # 已办到
    ENDED = "ended"  # 已结束


class Met(StrEnum):
    """The result of a visit."""

    SPOKE = "spoke"  # 见到了
    PHONED = "phoned"  # 通了电话
    NOT_HOME = "not_home"  # 不在家
    DECLINED = "declined"  # 不需要走访


class CommitmentReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """A commitment after a command."""

    commitment_id: UUID
    state: CommitmentState
    due_on: date


class DiaryReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """An entry of the diary after a command."""

    entry_id: UUID


class Errand(msgspec.Struct, frozen=True, kw_only=True):
    """The terms of an errand's authorisation, and where its papers are.

    A delivery of supplies, which a roll call asks of the community, has neither authorisation nor papers.
    """

    scope: str
    deputy: str
    originals: tuple[str, ...]
    copies: tuple[str, ...]
    office: str | None = None
    is_delivery: bool | msgspec.UnsetType = msgspec.UNSET


class HouseholdDeath(StrEnum):
    """A death in a visited household: one that awaits confirmation, or one of the last 90 days."""

    REPORTED = "reported"
    CONFIRMED = "confirmed"


class CommitmentChange(StrEnum):
    """What has happened to the people to whom a commitment is owed."""

    ARRIVED = "arrived"  # 随居民转入
    HOUSEHOLD_CHANGED = "household_changed"  # 家庭成员有变动
    DIED = "died"  # 去世
    MOVED_AWAY = "moved_away"  # 迁出本区


class CommitmentView(msgspec.Struct, frozen=True, kw_only=True):
    """A commitment to a household or a grid; `seen_on` is the day of the last visit.

    An errand has `lapsed` when the person has died: its papers go back to the relatives. `lacks_principal` is
    true until somebody has recorded who signed the errand's authorisation. `change` is shown until the next
    visit, or until the commitment ends. `papers_elsewhere` is true if an errand's originals were taken by
    somebody who no longer looks after the household.
    """

    commitment_id: UUID
    kind: CommitmentKind
    state: CommitmentState
    household: str | None
    address: Name | None
    about: str
    due_on: date
    every_days: int | None
    seen_on: date | None
    errand: Errand | None
    lapsed: bool = False
    confidential: bool = False
    lacks_principal: bool | UnsetType = UNSET
    death: HouseholdDeath | UnsetType = UNSET
    change: CommitmentChange | UnsetType = UNSET
    papers_elsewhere: bool | UnsetType = UNSET


class DayWritten(msgspec.Struct, frozen=True, kw_only=True):
    """The caller's totals for today.

    `visits` counts the entries with the result of a visit, and `households` the households with any entry.
    """

    entries: int
    visits: int
    kept: int
    cases: int
    households: int | UnsetType = UNSET


class Round(msgspec.Struct, frozen=True, kw_only=True):
    """The commitments due in the caller's grids by the day after tomorrow, overdue first, and all errands."""

    today: date
    items: tuple[CommitmentView, ...]
    written: DayWritten
    # The visits and requests that a death or a departure has ended within the last week.
    ended: tuple[CommitmentView, ...] | UnsetType = UNSET


class Doorstep(msgspec.Struct, frozen=True, kw_only=True):
    """A household's address and regular visits, without its residents."""

    code: str
    name_zh: str
    name_en: str
    grid: str
    visits: UUID | None = None
    building: str | None = None
    visits_every_days: int | None = None
    visits_due_on: date | None = None
    visits_about: str | None = None


class Doorsteps(msgspec.Struct, frozen=True, kw_only=True):
    """Households in the order of their codes."""

    items: tuple[Doorstep, ...]


class Dweller(msgspec.Struct, frozen=True, kw_only=True):
    """A resident, whose name is masked except in one household's ledger. Only a ledger has `relation`."""

    person_id: UUID
    name: str
    age: int
    relation: Relation | None = None


class EntryVersionView(msgspec.Struct, frozen=True, kw_only=True):
    """An entry's content before a correction, and the name of the person who corrected it.

    `address`, `met`, the promise and `keeps` are given only where the correction changed them.
    """

    heard: str
    speaker: Dweller | None
    confidential: bool
    corrected_at: datetime
    corrected_by: str
    address: Name | None = None
    met: Met | None = None
    promise: str | UnsetType = UNSET
    promise_by: date | UnsetType = UNSET
    keeps: UUID | UnsetType = UNSET


class DiaryEntryView(msgspec.Struct, frozen=True, kw_only=True):
    """A diary entry with its author's name and its `earlier` versions, latest first.

    `promise_state` is the state of the promise that this entry made. `keeps` is a promise that this entry
    marks as kept, and `kept_promise` is that promise's text, unless the promise is more confidential than the
    entry. An entry with `withdrawn_at` was withdrawn by its author, and counts for nothing.
    """

    entry_id: UUID
    at: datetime
    by: str
    household: str | None
    address: Name | None
    met: Met | None
    heard: str
    promise: str | None
    promise_by: date | None
    case_id: UUID | None
    corrected_at: datetime | None
    mine: bool = False
    speaker: Dweller | None = None
    confidential: bool = False
    correctable: bool = False
    earlier: tuple[EntryVersionView, ...] = ()
    promise_state: CommitmentState | UnsetType = UNSET
    keeps: UUID | UnsetType = UNSET
    kept_promise: str | UnsetType = UNSET
    withdrawable: bool | UnsetType = UNSET
    withdrawn_at: datetime | UnsetType = UNSET
    withdrawal_reason: str | UnsetType = UNSET


class DiaryPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of the diary, newest first."""

    items: tuple[DiaryEntryView, ...]
    next_cursor: str | None


class ErrandVersionView(msgspec.Struct, frozen=True, kw_only=True):
    """An errand before a correction, and the name of the person who corrected it."""

    address: Name | None
    principal: Dweller | None
    about: str
    due_on: date
    errand: Errand
    corrected_at: datetime
    corrected_by: str


class ErrandView(msgspec.Struct, frozen=True, kw_only=True):
    """An errand with its `principal`, who has signed, its `agent`, and its `earlier` versions, latest first.

    In the state `kept`, its papers were given back against signature at `ended_at`.
    """

    commitment_id: UUID
    state: CommitmentState
    household: str | None
    address: Name | None
    principal: Dweller | None
    agent: str
    about: str
    due_on: date
    errand: Errand
    lapsed: bool
    taken_at: datetime
    ended_at: datetime | None
    reason: str | None
    earlier: tuple[ErrandVersionView, ...]


class ErrandPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of errands, newest first."""

    items: tuple[ErrandView, ...]
    next_cursor: str | None


class HomeLedger(msgspec.Struct, frozen=True, kw_only=True):
    """台账: the registered residents of a household, oldest first."""

    items: tuple[Dweller, ...]


class GridLedger(msgspec.Struct, frozen=True, kw_only=True):
    """台账: the residents by household code, oldest first."""

    households: dict[str, tuple[Dweller, ...]]


class ServiceCard(msgspec.Struct, frozen=True, kw_only=True):
    """服务卡: a doorway and today's grid workers; if there are none, the service centre is responsible."""

    code: str
    doorway: Name
    building: str
    workers: tuple[str, ...]


class ServiceCards(msgspec.Struct, frozen=True, kw_only=True):
    """One card for each doorway."""

    items: tuple[ServiceCard, ...]
