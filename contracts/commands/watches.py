"""邻里守望: two neighbours see on agreed days that somebody is well."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.commands.registry import RegistryCommand
from contracts.commands.rounds import CommitmentReceipt, CommitmentState
from contracts.limits import described, limited, words
from contracts.vocabulary import Name

_DoneAt = Annotated[datetime, described("When, if that was without a connection.")]


class AgreeWatch(RegistryCommand[CommitmentReceipt]):
    """结对: begin a watch tomorrow, as the person and both neighbours have agreed."""

    method: ClassVar[str] = "agree_watch"
    command_id: UUID
    commitment_id: UUID
    person_id: UUID
    neighbours: Annotated[tuple[UUID, ...], limited(minItems=2, maxItems=2)]
    weekdays: Annotated[
        tuple[Annotated[int, limited(minimum=1, maximum=7)], ...],
        limited(minItems=1, maxItems=7),
        described("1 is Monday."),
    ]
    hour: Annotated[int, limited(minimum=6, maximum=21), described("By when, in local time.")]
    about: Annotated[str, words(2, 200), described("How a neighbour sees that all is well.")]
    signed: Annotated[bool, described("Whether all three have agreed.")]
    kin_phone: Annotated[str, limited(maxLength=24), described("Of a relative on the register.")] | None = (
        None
    )


class SeeWell(RegistryCommand[CommitmentReceipt]):
    """报平安: the person is well. It counts for the day on which they were seen.

    Before 05:00 it counts for the day before. One that ends an earlier day's alarm does not replace today's.
    """

    method: ClassVar[str] = "see_well"
    command_id: UUID
    commitment_id: UUID
    done_at: _DoneAt | None = None


class ReportAway(RegistryCommand[CommitmentReceipt]):
    """外出: the person is not at home, up to and including a day within the next 90.

    More than three days need a proven person, and the grid worker is told.
    """

    method: ClassVar[str] = "report_away"
    command_id: UUID
    commitment_id: UUID
    until: date
    done_at: _DoneAt | None = None


class LeaveWatch(RegistryCommand[CommitmentReceipt]):
    """退出, without a reason. The grid worker stands in for a neighbour; for the person, the watch ends.

    It needs a proven person, and the grid worker is told.
    """

    method: ClassVar[str] = "leave_watch"
    command_id: UUID
    commitment_id: UUID


COMMANDS = (AgreeWatch, SeeWell, ReportAway, LeaveWatch)


class WatchRole(StrEnum):
    """What somebody is to a watch."""

    PERSON = "person"  # 本人
    NEIGHBOUR = "neighbour"  # 邻居
    RELATIVE = "relative"  # 亲属
    STAFF = "staff"  # 工作人员


class WatchEnding(StrEnum):
    """Why a watch has ended."""

    WITHDRAWN = "withdrawn"  # 本人退出
    BY_STAFF = "by_staff"  # 工作人员结束
    MOVED = "moved"  # 迁出
    DIED = "died"  # 去世


class WatchView(msgspec.Struct, frozen=True, kw_only=True):
    """A watch; a sign is, or was, expected at `expected_at`. `neighbours` is how many still take part.

    `role` is the caller's. An absence beyond `short_absence_until` needs a proven person.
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


class EndedWatch(msgspec.Struct, frozen=True, kw_only=True):
    """A watch that has ended. Only those who look after the household get `ending` and `reason`."""

    commitment_id: UUID
    address: Name
    ended_at: datetime
    ending: WatchEnding | None
    reason: str | None


class Watches(msgspec.Struct, frozen=True, kw_only=True):
    """Watches, the one that has waited longest first, and those `ended` within a week and not renewed."""

    items: tuple[WatchView, ...]
    ended: tuple[EndedWatch, ...] = ()
