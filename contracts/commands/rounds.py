"""The grid worker's round 进格入户: the diary 民情日志, visits and promises, and what registry shows of them.

Only those who look after a household see its entries: the grid workers of its grid, and the clerks of its
community. A confidential entry is for those grid workers and its author alone.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.commands.people import Relation
from contracts.commands.registry import RegistryCommand
from contracts.limits import Code, DoneAt, described, limited, words
from contracts.vocabulary import Name


class CommitmentKind(StrEnum):
    """What was agreed."""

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
    """What came of a visit."""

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


_Papers = Annotated[tuple[Annotated[str, words(1, 50)], ...], limited(maxItems=20)]
_Household = Annotated[Code, described("A household of your grid or community.")]
_Speaker = Annotated[
    UUID, described("Who spoke, of those registered in the household. Nobody else has it in their own data.")
]
_Confidential = Annotated[
    bool,
    described("Only its author and the grid's workers read it; it is in no export and nobody's own data."),
]


class PlanVisits(RegistryCommand[CommitmentReceipt]):
    """定期走访: visit a household regularly, with its consent."""

    method: ClassVar[str] = "plan_visits"
    command_id: UUID
    commitment_id: UUID
    household: _Household
    every_days: Annotated[int, limited(minimum=1, maximum=180)]
    about: Annotated[str, words(2, 200), described("Why, for whoever goes there next.")]
    first_on: date | None = None


class TakeErrand(RegistryCommand[CommitmentReceipt]):
    """接受委托: do an errand for somebody who cannot go, as they have authorised in writing.

    An authorisation names the agent, the matter, what the agent may do, and until when, and is signed (Civil
    Code, article 165). The deputy is named in it as well, since passing an errand on needs consent (169).
    """

    method: ClassVar[str] = "take_errand"
    command_id: UUID
    commitment_id: UUID
    household: _Household
    about: Annotated[str, words(2, 200), described("The matter.")]
    scope: Annotated[str, words(2, 200), described("What the agent may do.")]
    until: date
    deputy: Annotated[str, words(2, 64), described("Who does it if the agent cannot.")]
    signed: Annotated[bool, described("Whether the authorisation is signed.")]
    originals: Annotated[_Papers, described("Papers that have to come back.")] = ()
    copies: _Papers = ()
    person_id: Annotated[UUID, described("Who has signed. Nobody else has it in their own data.")] | None = (
        None
    )


class HandInErrand(RegistryCommand[CommitmentReceipt]):
    """递交: the papers are with an office, whose time is not the agent's."""

    method: ClassVar[str] = "hand_in_errand"
    command_id: UUID
    commitment_id: UUID
    office: Annotated[str, words(2, 100)]


class FinishErrand(RegistryCommand[CommitmentReceipt]):
    """办结退还: the errand is done, and all papers are given back against signature."""

    method: ClassVar[str] = "finish_errand"
    command_id: UUID
    commitment_id: UUID
    signed: Annotated[bool, described("Whether the papers' receipt is signed.")]


class EndCommitment(RegistryCommand[CommitmentReceipt]):
    """结束: visits are not needed any more, or a promise cannot be kept."""

    method: ClassVar[str] = "end_commitment"
    command_id: UUID
    commitment_id: UUID
    reason: Annotated[str, words(2, 200)]


class WriteEntry(RegistryCommand[DiaryReceipt]):
    """记日志: write down what was heard and done, at a household or on the way.

    With `met`, this was a visit, and the next one is planned by it. A promise comes back in the round on its
    day; `keeps` names one that has been kept.
    """

    method: ClassVar[str] = "write_entry"
    command_id: UUID
    entry_id: UUID
    heard: Annotated[str, words(0, 5_000, more="; a visit needs none")] = ""
    household: _Household | None = None
    met: Met | None = None
    promise: Annotated[str, words(2, 200)] | None = None
    promise_by: date | None = None
    keeps: Annotated[UUID, described("A promise that has been kept.")] | None = None
    done_at: DoneAt | None = None
    person_id: _Speaker | UnsetType | None = UNSET
    confidential: _Confidential | UnsetType = UNSET


class WriteEntryOfCase(WriteEntry):
    """记日志: the same about a case that was made of what was heard."""

    method: ClassVar[str] = "write_entry_of_case"
    case_id: UUID


class CorrectEntry(RegistryCommand[DiaryReceipt]):
    """更正日志: correct an entry of your own grid, or one that you wrote in a grid that you still look after.

    What is left out stays as it is. The earlier version is kept.
    """

    method: ClassVar[str] = "correct_entry"
    command_id: UUID
    entry_id: UUID
    heard: Annotated[str, words(1, 5_000)] | UnsetType = UNSET
    person_id: _Speaker | UnsetType | None = UNSET
    confidential: _Confidential | UnsetType = UNSET


COMMANDS = (
    PlanVisits,
    TakeErrand,
    HandInErrand,
    FinishErrand,
    EndCommitment,
    WriteEntry,
    WriteEntryOfCase,
    CorrectEntry,
)


class Errand(msgspec.Struct, frozen=True, kw_only=True):
    """What an authorisation says, and where the papers are."""

    scope: str
    deputy: str
    originals: tuple[str, ...]
    copies: tuple[str, ...]
    office: str | None = None


class CommitmentView(msgspec.Struct, frozen=True, kw_only=True):
    """Something that is owed to a household or a grid; `seen_on` is the day of the last visit.

    An errand has `lapsed` when the person has died: its papers go back to the relatives.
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


class DayWritten(msgspec.Struct, frozen=True, kw_only=True):
    """What the caller has done today."""

    entries: int
    visits: int
    kept: int
    cases: int


class Round(msgspec.Struct, frozen=True, kw_only=True):
    """What is due in the caller's grids by the day after tomorrow, what is late first, and every errand."""

    today: date
    items: tuple[CommitmentView, ...]
    written: DayWritten


class Doorstep(msgspec.Struct, frozen=True, kw_only=True):
    """The address of a household, and its regular visits; nothing says who lives there."""

    code: str
    name_zh: str
    name_en: str
    grid: str
    visits: UUID | None = None


class Doorsteps(msgspec.Struct, frozen=True, kw_only=True):
    """Households in the order of their codes."""

    items: tuple[Doorstep, ...]


class Dweller(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody who lives in a household, with a masked name. A ledger says their `relation` to its head."""

    person_id: UUID
    name: str
    age: int
    relation: Relation | None = None


class EntryVersionView(msgspec.Struct, frozen=True, kw_only=True):
    """What an entry said until it was corrected, and the name of who corrected it."""

    heard: str
    speaker: Dweller | None
    confidential: bool
    corrected_at: datetime
    corrected_by: str


class DiaryEntryView(msgspec.Struct, frozen=True, kw_only=True):
    """An entry of the diary, with the name of who wrote it, and its `earlier` versions, the latest first."""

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


class DiaryPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of the diary, newest first."""

    items: tuple[DiaryEntryView, ...]
    next_cursor: str | None


class HomeLedger(msgspec.Struct, frozen=True, kw_only=True):
    """台账: who lives in a household, as the register has it; the oldest first."""

    items: tuple[Dweller, ...]


class GridLedger(msgspec.Struct, frozen=True, kw_only=True):
    """台账: who lives in each household, by its code; the oldest first."""

    households: dict[str, tuple[Dweller, ...]]


class ServiceCard(msgspec.Struct, frozen=True, kw_only=True):
    """服务卡: a doorway and who looks after it today; without `workers`, the service centre does."""

    code: str
    doorway: Name
    building: str
    workers: tuple[str, ...]


class ServiceCards(msgspec.Struct, frozen=True, kw_only=True):
    """One card for each doorway."""

    items: tuple[ServiceCard, ...]
