"""Commands on assemblies 居民会议 and the work that follows from decisions."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.governance.commands.base import GovernanceCommand
from contracts.governance.views.assemblies import AssemblyReceipt
from contracts.governance.views.rules import Count, Counts, Electorate
from contracts.limits import Code, described, limited, words
from contracts.registry.views.committees import OfficeHolder
from contracts.registry.views.people import AdultResident, RollPreview

_Electorate = Annotated[Electorate, described("For a residents' meeting: `adults` or `households`.")]
_CountsReason = Annotated[str, words(2, 500), described("Why `counts` contradict the register; published.")]
_Confirmed = Annotated[bool, described("Confirms that the contradiction is intended: see `please_confirm`.")]


class PlainAssemblyStep(StrEnum):
    """An assembly step that takes no data, except a reason for some."""

    OPEN = "open"  # 开会
    ADJOURN = "adjourn"  # 改期
    CLOSE = "close"  # 闭会
    PUBLISH = "publish"  # 公示结果
    CERTIFY = "certify"  # 确认
    CANCEL = "cancel"  # 取消


class Action(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Work that a decision assigns, in one grid, to the department responsible for the category.

    `due_on` is the decided date, which becomes the department's limit. Without `due_on`, the due date of the
    assembly's resolution applies, or else the category's limit.
    """

    grid: Code
    category: Code
    text: Annotated[str, words(2, 5_000)]
    due_on: date | None = None


Actions = Annotated[tuple[Action, ...], limited(minItems=1, maxItems=20)]


class Point(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """An agenda point: a question with its topic, or else with a subject from `GET /topics/subjects`."""

    point_id: UUID
    question: str
    topic_id: UUID | None = None
    topic_subject: Code | None = None


class AssemblyCommand(GovernanceCommand[AssemblyReceipt]):
    """A command on one assembly."""

    command_id: UUID
    assembly_id: UUID


class ConveneAssembly(AssemblyCommand):
    """召集: convene residents or their representatives under a decision rule in force.

    `counts` are the numbers that the rule needs in advance: `n` (the eligible voters), or `m` (the members)
    and `reps` (the representatives). If `counts` is empty, the numbers come from the roster or the register
    of representatives. Numbers that contradict the roster or register need `counts_reason` and `confirmed`,
    and are published beside the registered numbers.
    """

    method: ClassVar[str] = "convene_assembly"
    worked_out: ClassVar[tuple[str, ...]] = ("roster",)
    rule: Code
    title: str
    venue: str
    held_at: datetime
    counts: Counts
    agenda: Annotated[tuple[Point, ...], limited(minItems=1, maxItems=20)]
    electorate: _Electorate | msgspec.UnsetType = msgspec.UNSET
    counts_reason: _CountsReason | msgspec.UnsetType = msgspec.UNSET
    confirmed: _Confirmed | msgspec.UnsetType = msgspec.UNSET
    roster: RollPreview | None = None


class CorrectEntitled(AssemblyCommand):
    """更正应到人数: before the assembly opens, recalculate the number entitled to attend, or type it in.

    The fields mean the same as when the assembly is convened. Sign-ins that are no longer valid are
    cancelled, and a typed attendance is cleared.
    """

    method: ClassVar[str] = "correct_entitled"
    worked_out: ClassVar[tuple[str, ...]] = ("roster",)
    counts: Counts
    electorate: _Electorate | msgspec.UnsetType = msgspec.UNSET
    counts_reason: _CountsReason | msgspec.UnsetType = msgspec.UNSET
    confirmed: _Confirmed | msgspec.UnsetType = msgspec.UNSET
    roster: RollPreview | None = None


class ReconveneAssembly(AssemblyCommand):
    """再次召集: convene an assembly again after it was adjourned; the notice period begins again."""

    method: ClassVar[str] = "reconvene_assembly"
    held_at: datetime
    venue: str


class RecordAttendance(AssemblyCommand):
    """登记到会人数: before the assembly opens, record the attendance, including those signed in by name."""

    method: ClassVar[str] = "record_attendance"
    present: Count


class SignInAttendee(AssemblyCommand):
    """签到: sign somebody in, until the first hands are counted; `"present": false` cancels a sign-in."""

    method: ClassVar[str] = "sign_in_attendee"
    worked_out: ClassVar[tuple[str, ...]] = ("found_adults",)
    person_id: UUID
    present: bool = True
    found_adults: tuple[AdultResident, ...] = ()


class WriteAssemblyMinutes(AssemblyCommand):
    """会议记录: write or correct the minutes.

    Earlier versions are kept. The minutes are never published.
    """

    method: ClassVar[str] = "write_assembly_minutes"
    text: Annotated[str, words(2, 20_000)]


class MemberVotes(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The votes that a member of the residents' committee has got for each grade."""

    name: Annotated[str, limited(minLength=1, maxLength=64)]
    competent: Count
    basically_competent: Count
    incompetent: Count


class RecordAppraisal(AssemblyCommand):
    """民主评议: record or correct the appraisal of every member of the committee. All versions are public.

    A supervisor may send this command for 30 days after the assembly, and the district at any time. Until one
    of them has, the community's staff may send it too; their entry is published, but does not count.

    A member fails if more than half of those present vote `incompetent`. A second failure in a row ends their
    office, once a second person confirms it.
    """

    method: ClassVar[str] = "record_appraisal"
    worked_out: ClassVar[tuple[str, ...]] = ("found_holders",)
    members: Annotated[
        tuple[MemberVotes, ...],
        limited(minItems=0, maxItems=20),
        described("Empty to withdraw an appraisal."),
    ]
    reason: Annotated[str, limited(maxLength=500), described("Required for a correction.")] = ""
    found_holders: tuple[OfficeHolder, ...] | msgspec.UnsetType = msgspec.UNSET


class MoveAssembly(AssemblyCommand):
    """Advance an assembly to its next stage.

    No stage can be skipped. `adjourn` and `cancel` need a reason.
    """

    method: ClassVar[str] = "move_assembly"
    step: PlainAssemblyStep
    reason: str = ""
    as_announced: Annotated[
        bool, described("With `open`: it met at the announced time, and is entered afterwards.")
    ] = False


class CountHands(AssemblyCommand):
    """举手表决: record the show of hands on an agenda point, once.

    A point that passes needs an owner and a date.
    """

    method: ClassVar[str] = "count_hands"
    point_id: UUID
    yes: Count
    no: Count
    abstain: Count
    text: Annotated[str, words(2, 5_000)]
    owner: Annotated[str, described("The office that is responsible for it, not a person.")]
    due_on: date


class CorrectHands(AssemblyCommand):
    """更正票数: correct the wrongly recorded numbers of an agenda point; the earlier numbers are kept.

    Until the result is published, the committee can correct the numbers on its own initiative. Afterwards the
    command must name the objection that was upheld, and the result is published again. `present` corrects the
    attendance, which affects every other point too.
    """

    method: ClassVar[str] = "correct_hands"
    point_id: UUID
    yes: Count
    no: Count
    abstain: Count
    reason: Annotated[str, words(2, 5_000)]
    present: Count | None = None
    objection_id: UUID | None = None


class ObjectToAssembly(AssemblyCommand):
    """提出异议: object to a result of your community while the result is on public display.

    Your text is published as it stands, without your name: do not name anybody in it. The committee and
    the service centre record the objections that residents make in person.
    """

    method: ClassVar[str] = "object_to_assembly"
    objection_id: UUID
    text: Annotated[str, words(2, 20_000)]


class AnswerAssemblyObjection(AssemblyCommand):
    """答复异议: answer an objection; no result is certified before every objection has its answer.

    If the objection is upheld, the numbers have to be corrected first, or the assembly is cancelled.
    """

    method: ClassVar[str] = "answer_assembly_objection"
    objection_id: UUID
    answer: Annotated[str, words(2, 5_000)]
    upheld: bool = False


class DispatchPoint(AssemblyCommand):
    """交办: have departments carry out a certified resolution; each action becomes a case.

    Set `further` to add actions after work has already been assigned.
    """

    method: ClassVar[str] = "dispatch_point"
    point_id: UUID
    actions: Actions
    further: bool = False
