"""Commands on neighbour watches 邻里守望, in which two neighbours check on someone on agreed days."""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.limits import described, limited, words
from contracts.registry.commands.base import RegistryCommand
from contracts.registry.views.facts import MAX_CONTACT_NAME_LENGTH
from contracts.registry.views.rounds import CommitmentReceipt

_DoneAt = Annotated[datetime, described("When it was done, if it was done offline.")]


class AgreeWatch(RegistryCommand[CommitmentReceipt]):
    """结对: start a watch from tomorrow, with the consent of the person and both neighbours.

    The watch's relative is the person's emergency contact on the register.
    """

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
    kin_phone: (
        Annotated[str, limited(maxLength=24), described("Replaces the register's emergency number.")] | None
    ) = None
    kin_name: (
        Annotated[str, limited(maxLength=MAX_CONTACT_NAME_LENGTH), described("Whose number `kin_phone` is.")]
        | UnsetType
    ) = UNSET


class SeeWell(RegistryCommand[CommitmentReceipt]):
    """报平安: report that the watched person is well.

    The report counts for the day on which the person was seen, or for the day before if that was before
    05:00. A report that ends an earlier day's alarm does not count as today's report.
    """

    method: ClassVar[str] = "see_well"
    command_id: UUID
    commitment_id: UUID
    done_at: _DoneAt | None = None


class ReportAway(RegistryCommand[CommitmentReceipt]):
    """外出: report that the person is away, up to and including a day within the next 90.

    An absence of more than three days needs proof of the caller's identity, and the grid worker is notified.
    """

    method: ClassVar[str] = "report_away"
    command_id: UUID
    commitment_id: UUID
    until: date
    done_at: _DoneAt | None = None


class LeaveWatch(RegistryCommand[CommitmentReceipt]):
    """退出: leave a watch; no reason is needed.

    If a neighbour leaves, the grid worker stands in; if the watched person does, the watch ends. This command
    needs proof of the caller's identity, and the grid worker is notified.
    """

    method: ClassVar[str] = "leave_watch"
    command_id: UUID
    commitment_id: UUID
