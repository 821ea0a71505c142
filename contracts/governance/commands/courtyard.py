"""Commands on consultations 楼院议事 and small hearings 楼院听证."""

from datetime import datetime
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.assemblies import Action
from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.courtyard import ConsultationReceipt, SmallHearingReceipt
from contracts.limits import Code, described, limited, words
from contracts.registry.views.reference import PlacePath

_Line = Annotated[str, words(2, 200)]
_Text = Annotated[str, words(0, 5_000)]
_Reason = Annotated[str, words(2, 5_000)]
_Places = Annotated[
    tuple[Code, ...],
    limited(minItems=1, maxItems=200),
    described("Doorways, buildings or grids of your community, or the community itself."),
]
_Option = Annotated[int, limited(minimum=0, maximum=7), described("The option's position, from 0.")]
_Erasure = Annotated[
    bool, described("Erase all earlier wordings, because they name somebody. Times and reasons stay public.")
]


class ConsultationCommand(GovernanceCommand[ConsultationReceipt]):
    """A command on one consultation."""

    command_id: UUID
    consultation_id: UUID


class OpenConsultation(ConsultationCommand):
    """发起楼院议事: ask the households of some places a question, for up to thirty days."""

    method: ClassVar[str] = "open_consultation"
    worked_out: ClassVar[tuple[str, ...]] = ("found_places",)
    title: _Line
    places: _Places
    options: Annotated[tuple[str, ...], limited(minItems=2, maxItems=8)]
    closes_at: datetime
    text: _Text = ""
    topic_id: UUID | None = None
    found_places: tuple[PlacePath, ...] = ()


class AnswerConsultation(ConsultationCommand):
    """答复: answer for your household. A later answer replaces the earlier one."""

    method: ClassVar[str] = "answer_consultation"
    worked_out: ClassVar[tuple[str, ...]] = ("found_places",)
    option: _Option
    found_places: tuple[PlacePath, ...] = ()


class EnterDoorAnswer(ConsultationCommand):
    """上门代录: enter what a household has answered at its door; omit `option` to delete the entry."""

    method: ClassVar[str] = "enter_door_answer"
    worked_out: ClassVar[tuple[str, ...]] = ("found_places",)
    household: Code
    option: _Option | None = None
    found_places: tuple[PlacePath, ...] = ()


class CorrectConsultation(ConsultationCommand):
    """更正: correct the wording or the closing time.

    A time in the past closes the consultation now. The earlier version stays public.
    """

    method: ClassVar[str] = "correct_consultation"
    title: _Line
    closes_at: datetime
    reason: _Reason
    text: _Text = ""
    erase_earlier: _Erasure = False


class CancelConsultation(ConsultationCommand):
    """取消: cancel a consultation. Its answers so far stay public."""

    method: ClassVar[str] = "cancel_consultation"
    reason: _Reason


class SmallHearingCommand(GovernanceCommand[SmallHearingReceipt]):
    """A command on one small hearing."""

    command_id: UUID
    small_hearing_id: UUID


class AnnounceSmallHearing(SmallHearingCommand):
    """通知: invite the residents of some places to a small hearing. No registration is needed."""

    method: ClassVar[str] = "announce_small_hearing"
    worked_out: ClassVar[tuple[str, ...]] = ("found_places",)
    title: _Line
    places: _Places
    held_at: datetime
    venue: _Line
    text: _Text = ""
    topic_id: UUID | None = None
    found_places: tuple[PlacePath, ...] = ()


class CorrectSmallHearing(SmallHearingCommand):
    """更正通知: correct the notice. Omit `places` to keep them. The earlier version stays public."""

    method: ClassVar[str] = "correct_small_hearing"
    worked_out: ClassVar[tuple[str, ...]] = ("found_places",)
    title: _Line
    held_at: datetime
    venue: _Line
    reason: _Reason
    text: _Text = ""
    erase_earlier: _Erasure = False
    places: _Places | None = None
    found_places: tuple[PlacePath, ...] = ()


class RecordSmallHearing(SmallHearingCommand):
    """记录: publish what was said and agreed, from the hearing's day on. Each action becomes a case.

    A second record needs a `reason`. It replaces the first record, which stays public. The actions of the
    second record are added to those of the first.
    """

    method: ClassVar[str] = "record_small_hearing"
    attended: Annotated[int, limited(minimum=1, maximum=500)]
    heard: Annotated[str, words(2, 5_000)]
    agreement: _Text = ""
    actions: Annotated[tuple[Action, ...], limited(maxItems=20)] = ()
    reason: Annotated[str, words(2, 5_000, more=", where one is needed")] = ""
    erase_earlier: _Erasure = False


class CancelSmallHearing(SmallHearingCommand):
    """取消: cancel a small hearing that has no record."""

    method: ClassVar[str] = "cancel_small_hearing"
    reason: _Reason
