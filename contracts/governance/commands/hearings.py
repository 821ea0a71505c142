"""Commands on residents' hearings 居民听证会."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

from contracts.governance.commands.assemblies import Actions
from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.hearings import Answered, Capacity, HearingReceipt, RegistrationReceipt, Side
from contracts.limits import described, limited, words
from contracts.vocabulary import Evidence


class PlainStep(StrEnum):
    """A hearing step that takes no data, except a reason for some."""

    OPEN_REGISTRATION = "open_registration"  # 开始报名
    BEGIN_CHECK_IN = "begin_check_in"  # 开始签到
    OPEN = "open"  # 开会
    ADJOURN = "adjourn"  # 改期
    PAUSE_SPEECH = "pause_speech"  # 暂停发言
    RESUME_SPEECH = "resume_speech"  # 继续发言
    END_SPEECH = "end_speech"  # 发言结束
    CLOSE = "close"  # 闭会
    COMPLETE_MINUTES = "complete_minutes"  # 笔录签署完毕
    TO_ASSEMBLY = "to_assembly"  # 提交居民会议
    TAKE_NO_ACTION = "take_no_action"  # 不作处理
    BEGIN_FOLLOW_UP = "begin_follow_up"  # 开始跟踪
    ARCHIVE = "archive"  # 归档
    CANCEL = "cancel"  # 取消


_Words = Annotated[str, words(2, 20_000)]


class HearingRequest[A](GovernanceCommand[A]):
    """The base class of commands on one hearing, with any type of receipt."""

    command_id: UUID
    hearing_id: UUID


class HearingCommand(HearingRequest[HearingReceipt]):
    """A command that is answered with the state of the hearing."""


_Title = Annotated[str, words(2, 200)]
_Seats = Annotated[int, limited(minimum=3, maximum=500)]
_SpeechMinutes = Annotated[int, limited(minimum=1, maximum=60)]
_NoticeDays = Annotated[int, limited(minimum=10, maximum=60)]


class DraftHearing(HearingCommand):
    """拟定: prepare a hearing on an admitted topic of your community."""

    method: ClassVar[str] = "draft_hearing"
    topic_id: UUID
    title: _Title
    seats: _Seats
    speech_minutes: _SpeechMinutes = 5
    notice_days: _NoticeDays = 10


class EditHearing(HearingCommand):
    """修改草案: replace the content of a draft."""

    method: ClassVar[str] = "edit_hearing"
    title: _Title
    seats: _Seats
    speech_minutes: _SpeechMinutes = 5
    notice_days: _NoticeDays = 10


class NoticeHearing(HearingCommand):
    """公告: announce a hearing at least ten days ahead; after an adjournment, give new notice."""

    method: ClassVar[str] = "notice_hearing"
    held_at: datetime
    venue: Annotated[str, words(2, 200)]
    registration_until: datetime
    draw_source: Annotated[
        str, described("The public value that decides the draw; it becomes known only after registration.")
    ]


class CorrectHearingVenue(HearingCommand):
    """更正地点: correct the venue until the hearing opens. The earlier one stays public."""

    method: ClassVar[str] = "correct_hearing_venue"
    venue: Annotated[str, words(2, 200)]


class CorrectHearingTitle(HearingCommand):
    """更正标题: correct the title, from the notice until the outcome. The earlier one stays public."""

    method: ClassVar[str] = "correct_hearing_title"
    title: Annotated[str, words(2, 200)]


class AnnounceHearing(HearingCommand):
    """发布听证公告: draft and announce a hearing on an admitted topic at once.

    Registration opens now. If there is a seat for everybody who registers, all are seated without a draw.
    Check-in begins on the day, the minutes are complete once all have signed, and the follow-up begins with
    the outcome.
    """

    method: ClassVar[str] = "announce_hearing"
    topic_id: UUID
    title: _Title
    seats: _Seats
    speech_minutes: _SpeechMinutes = 5
    held_at: datetime
    venue: Annotated[str, words(2, 200)]
    registration_until: datetime
    draw_source: Annotated[str, words(2, 5_000, more=": the public value for a draw, should one be needed")]


class MoveHearing(HearingCommand):
    """Advance a hearing to its next stage; no stage can be skipped.

    `adjourn`, `cancel` and the outcomes need a reason.
    """

    method: ClassVar[str] = "move_hearing"
    step: PlainStep
    reason: Annotated[str, words(2, 5_000, more=", where one is needed")] = ""


class RegisterForHearing(HearingRequest[RegistrationReceipt]):
    """报名: register for a hearing, once; the code in the answer can be used to check in.

    A clerk or the committee registers a resident by `person_id`, and anybody else by `name`.
    """

    method: ClassVar[str] = "register_for_hearing"
    registration_id: UUID
    capacity: Capacity
    side: Side
    name: Annotated[str, limited(maxLength=64)] = ""
    person_id: UUID | None = None


class WithdrawRegistration(HearingCommand):
    """取消报名: withdraw a registration while people can still register."""

    method: ClassVar[str] = "withdraw_registration"
    registration_id: UUID


class LockSeats(HearingCommand):
    """确定代表: draw the panel, seeded by the public value named in the notice."""

    method: ClassVar[str] = "lock_seats"
    public_value: Annotated[str, words(1, 200, more=" in one line, as it was published")]


class CheckIn(HearingCommand):
    """签到: check somebody in by `registration_id` or by `code`, on the day of the hearing."""

    method: ClassVar[str] = "check_in"
    code: Annotated[str, limited(minLength=1, maxLength=16)] | None = None
    registration_id: UUID | None = None


class UndoCheckIn(HearingCommand):
    """撤销签到: take back a check-in that was a mistake, before the hearing opens."""

    method: ClassVar[str] = "undo_check_in"
    registration_id: UUID


class AskFloor(HearingCommand):
    """申请发言: ask to speak. A clerk may ask for somebody else."""

    method: ClassVar[str] = "ask_floor"
    registration_id: UUID


class GiveFloor(HearingCommand):
    """请发言: give the floor to somebody who has asked for it.

    While speakers of both sides are waiting, the sides take turns.
    """

    method: ClassVar[str] = "give_floor"
    registration_id: UUID


class SubmitEvidence(HearingCommand):
    """提交材料: submit files of your own to the hearing."""

    method: ClassVar[str] = "submit_evidence"
    evidence: tuple[Evidence, ...]


class RecordOpinion(HearingCommand):
    """记录意见: record a panel member's opinion, before the report is published.

    Every recorded opinion must be answered.
    """

    method: ClassVar[str] = "record_opinion"
    opinion_id: UUID
    registration_id: UUID
    text: Annotated[str, words(2, 5_000)]


class CorrectOpinion(HearingCommand):
    """更正意见: correct the wording of an opinion, before the report is published.

    Once signing has begun, a corrected opinion is marked as `after_signing`, and its earlier wording stays
    public.
    """

    method: ClassVar[str] = "correct_opinion"
    opinion_id: UUID
    text: Annotated[str, words(2, 5_000)]


class WriteMinutes(HearingCommand):
    """制作笔录: write the minutes of a hearing. They can be replaced until the first participant signs.

    If a participant refuses to sign, the minutes can be corrected, and all participants sign again.
    """

    method: ClassVar[str] = "write_minutes"
    text: _Words


class SignMinutes(HearingCommand):
    """签署笔录: sign the minutes, or refuse to sign and give a reason; the refusal is recorded.

    A clerk signs on behalf of participants who registered at the service window, and can record any
    participant's refusal, signature on paper, or absence. A record of a paper signature or an absence can be
    replaced until the minutes are complete.
    """

    method: ClassVar[str] = "sign_minutes"
    registration_id: UUID
    signs: bool
    reason: Annotated[str, words(2, 5_000, more=", where one is needed")] = ""
    on_paper: Annotated[bool, described("For staff, with `signs`: the printed minutes were signed.")] = False
    absent: Annotated[bool, described("For staff, without `signs`: the person is not there to sign.")] = False
    minutes_sha256: Annotated[
        str | None, described("Of the minutes that were read; refused if they have changed since.")
    ] = None


class AnswerOpinion(HearingCommand):
    """答复意见: answer an opinion, with the reason."""

    method: ClassVar[str] = "answer_opinion"
    opinion_id: UUID
    answer: Answered
    reason: Annotated[str, words(2, 5_000)]


class PublishReport(HearingCommand):
    """公布报告: publish the report once every opinion is answered; the topic may be decided from then on."""

    method: ClassVar[str] = "publish_report"
    text: _Words


class DispatchHearing(HearingCommand):
    """交办: have departments act on the outcome of a hearing; each action becomes a case."""

    method: ClassVar[str] = "dispatch_hearing"
    actions: Actions


class RecordFollowUp(HearingCommand):
    """记录落实情况: record the progress of the work, for everybody to read."""

    method: ClassVar[str] = "record_follow_up"
    text: _Words
