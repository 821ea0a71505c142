"""Commands on cases."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.intake.views.cases import CaseReceipt, Channel
from contracts.limits import (
    MAX_PLACE_LENGTH,
    MAX_TEXT_LENGTH,
    Code,
    DoneAt,
    Version,
    described,
    limited,
    one_of,
    words,
)
from contracts.readers import Readers, read_by
from contracts.rpc import Command
from contracts.vocabulary import (
    ChosenPlace,
    Evidence,
    LawfulChannel,
    PlaceMention,
    Point,
    RefusalReason,
    Role,
)

PersonsChannel = Annotated[Channel, one_of(*(each for each in Channel if each is not Channel.MEETING))]
_Words = Annotated[str, words(1, MAX_TEXT_LENGTH)]
_AccusedRole = Annotated[
    Role,
    one_of(Role.DISPATCHER, Role.INSPECTOR, Role.HOTLINE, Role.ARCHIVIST),
    described("Nobody with this role sees the complaint. The staff of communities never do."),
]
_Address = Annotated[str, words(0, MAX_PLACE_LENGTH)]
_Area = Annotated[
    Code, described("The code of a grid, a community, a street or the district, or `unknown` 地点不明.")
]
_PassReason = Annotated[str, words(1, MAX_TEXT_LENGTH, more=": why the work passes")]
Buildings = Annotated[tuple[Code, ...], limited(maxItems=1000)]
_AfarReason = Annotated[
    str,
    words(1, MAX_TEXT_LENGTH, more=": why you check from afar or without a position"),
    read_by(Readers.HANDLERS),
]


class Allowance(StrEnum):
    """How far a guest's report exceeds the daily limit.

    Beyond the limit, only dangers to life are accepted.
    """

    EXCEEDED = "exceeded"
    FLOODED = "flooded"  # another such danger has woken the dispatchers in the last minutes


class IntakeCommand[A](Command[A]):
    """A command that the intake service handles."""

    service: ClassVar[str] = "intake"


class CaseCommand(IntakeCommand[CaseReceipt]):
    """A command on one case."""

    command_id: UUID
    case_id: UUID


class ReportCase(CaseCommand):
    """上报: report a case. With a category it is classified at once, unless a life is in danger.

    Without a `grid`, the grid is taken from the first of these that is available: the `household` or
    `building` (`GET /reference/places`), the `point`, the position in a photo, your home. A household or
    building is stored and named in the address, and replaces a `point` that is more than 300 m away. A place
    that `address` or `text` names takes precedence over your home, and over a position that lies in the same
    grid as that place. A danger to life never needs a place; your home stands in as unconfirmed, unless the
    report is `anonymous` or `elsewhere`.
    """

    method: ClassVar[str] = "report_case"
    worked_out: ClassVar[tuple[str, ...]] = (
        "found_grid",
        "found_place",
        "allowance",
        "may_join",
        "place_in_doubt",
        "mention",
        "for_rescuer",
        "typed_from",
    )
    grid: _Area | UnsetType | None = UNSET
    text: Annotated[
        str,
        words(
            0,
            MAX_TEXT_LENGTH,
            more="; a danger needs none, nor does a recording, or a picture with a category",
        ),
    ] = ""
    occurred_at: datetime
    channel: PersonsChannel
    category: Code | None = None
    point: Point | None = None
    address: _Address = ""
    evidence: tuple[Evidence, ...] = ()
    anonymous: bool = False
    building: Code | UnsetType | None = UNSET
    found_grid: Code | UnsetType = UNSET
    caller: (
        Annotated[
            UUID,
            described(
                "For whom the hotline or a clerk reports: a resident found by `POST /people/callers`, or "
                "somebody noted by `POST /people/callers/notes`."
            ),
        ]
        | UnsetType
        | None
    ) = UNSET

    danger: (
        Annotated[
            bool,
            described(
                "Whether somebody's life is in danger now. The guidance centre then reads the report first; "
                "only one with an urgent category goes to its department at once."
            ),
        ]
        | UnsetType
        | None
    ) = UNSET

    confidential: (
        Annotated[
            bool,
            described(
                "保密: only the reporter, dispatchers and inspectors read the report; others get what a "
                "dispatcher writes in its place. Unless it is urgent or a danger, it waits for a dispatcher "
                "even with a category. `anonymous` alone does not make it so; the category 检举控告 does, "
                "and so do words that ask for secrecy in a report of the hotline or a clerk."
            ),
        ]
        | UnsetType
        | None
    ) = UNSET

    separate: (
        Annotated[
            bool,
            described(
                "This is another matter, even if you have an open case with the same words and place. "
                "Otherwise such a report joins that case, whose receipt you get."
            ),
        ]
        | UnsetType
    ) = UNSET

    household: Code | UnsetType | None = UNSET
    found_place: ChosenPlace | UnsetType = UNSET
    allowance: Allowance | UnsetType = UNSET
    # A guest who is beyond the allowance for reports, but may still join an incident.
    may_join: bool | UnsetType = UNSET
    place_in_doubt: bool | UnsetType = UNSET
    mention: PlaceMention | UnsetType = UNSET
    complaint: (
        Annotated[bool, described("投诉工作人员: the report is about a member of staff.")] | UnsetType
    ) = UNSET
    accused_role: _AccusedRole | UnsetType | None = UNSET
    incident: (
        Annotated[UUID, described("我家也是: the open incident that this report is about.")]
        | UnsetType
        | None
    ) = UNSET
    needs_help: (
        Annotated[
            bool,
            described(
                "Somebody at this home needs help to get through the incident. A dispatcher is called, and "
                "the home enters the roll call. Departments are not told."
            ),
        ]
        | UnsetType
    ) = UNSET
    # Staff wrote the text for a rescuer, who reads it with the address even if the report is confidential.
    for_rescuer: bool | UnsetType = UNSET
    # The text before this position is the product's own wording.
    typed_from: int | UnsetType = UNSET
    elsewhere: (
        Annotated[bool, described("替别人反映: your home says nothing about the place of this report.")]
        | UnsetType
    ) = UNSET

    @property
    def grid_code(self) -> str | None:
        """The grid that the reporter named, or else the one that was looked up."""
        return self.grid or self.found_grid or None


class SettleOnSpot(CaseCommand):
    """当场解决: report a small matter and settle it at once; it is counted separately.

    If its category has `photos`, photos from before and after are required. Its place is found as for a
    report.
    """

    method: ClassVar[str] = "settle_on_spot"
    worked_out: ClassVar[tuple[str, ...]] = ("found_grid", "found_place")
    grid: Code | UnsetType = UNSET
    category: Code
    text: Annotated[
        str, words(0, MAX_TEXT_LENGTH, more="; with a photo, none are needed"), read_by(Readers.REPORTER)
    ] = ""
    occurred_at: datetime
    before: tuple[Evidence, ...]
    after: tuple[Evidence, ...]
    confirmed: Annotated[bool, described("Whether the resident confirms that it is settled.")]
    point: Point | None = None
    address: _Address = ""
    building: Code | UnsetType | None = UNSET
    household: Code | UnsetType | None = UNSET
    found_grid: Code | UnsetType = UNSET
    found_place: ChosenPlace | UnsetType = UNSET

    @property
    def grid_code(self) -> str | None:
        """The grid that the worker named, or else the one that was looked up."""
        return self.grid or self.found_grid or None


class WithdrawCase(CaseCommand):
    """撤回: withdraw your report, unless a department has signed for it or others follow it.

    The hotline or the clerk who took a report can withdraw it for the caller.
    """

    method: ClassVar[str] = "withdraw_case"
    expected_version: Version | None = None


class AskReporter(CaseCommand):
    """Ask the reporter a question; the case waits two working days for the answer."""

    method: ClassVar[str] = "ask_reporter"
    question: Annotated[_Words, read_by(Readers.REPORTER)]
    expected_version: Version | None = None


class AskByDepartment(CaseCommand):
    """询问上报人: ask the reporter a question about a signed order. The clock keeps running."""

    method: ClassVar[str] = "ask_by_department"
    question: Annotated[_Words, read_by(Readers.REPORTER)]
    expected_version: Version | None = None


class AnswerQuestion(CaseCommand):
    """Answer the question that you were asked, with text, photos or both.

    A dispatcher, and the hotline or the clerk who took the report, enter the answer that a caller gives.
    """

    method: ClassVar[str] = "answer_question"
    text: Annotated[
        str,
        words(0, MAX_TEXT_LENGTH, more="; with an attachment, none are needed"),
        read_by(Readers.REPORTER),
    ] = ""
    evidence: tuple[Evidence, ...] = ()
    expected_version: Version | None = None


class AddEvidence(CaseCommand):
    """补充佐证: add photos, videos or documents to a case that is not archived; it keeps its state.

    The reporter, the grid worker and the clerk of the case's place, a dispatcher, and the departments that
    handle the case may send this command.
    """

    method: ClassVar[str] = "add_evidence"
    evidence: tuple[Evidence, ...] = ()
    expected_version: Version | None = None


class CorrectPlace(CaseCommand):
    """更正地点: correct the point, address, grid or building of an open case.

    Omitted fields are left unchanged, unless a new `building` is given, in which case they are taken from
    that building. The former building is dropped if the grid changes, or if the new address does not name it.

    The lead may narrow a place that is wider than a grid, and choose again within that place.
    """

    method: ClassVar[str] = "correct_place"
    worked_out: ClassVar[tuple[str, ...]] = ("found_place",)
    reason: Annotated[_Words, read_by(Readers.HANDLERS)]
    point: Point | None = None
    address: _Address | None = None
    grid: _Area | None = None
    expected_version: Version | None = None
    building: Code | UnsetType | None = UNSET
    found_place: ChosenPlace | UnsetType = UNSET

    @property
    def grid_code(self) -> str | None:
        """The grid that was named, or else that of the new building."""
        return self.grid or (self.found_place.grid if self.found_place else None)


class SupportCase(CaseCommand):
    """附议: join an open case about an event or a component instead of reporting it again.

    You can then follow the case and are notified of its progress. Joining again changes nothing.
    """

    method: ClassVar[str] = "support_case"
    expected_version: Version | None = None


class MarkConfidential(CaseCommand):
    """设为保密: mark a case as confidential.

    From then on, only the reporter, dispatchers and inspectors can read the report. Cases that were split
    from the same report are marked too.

    The reporter, the grid worker and the clerk of the case's place, dispatchers and inspectors may send this
    command, whatever the state of the case.
    """

    method: ClassVar[str] = "mark_confidential"
    expected_version: Version | None = None


class NameAccused(CaseCommand):
    """设定回避: record which role and which department a complaint accuses.

    From then on, neither that role nor that department can see the case.
    """

    method: ClassVar[str] = "name_accused"
    accused_role: _AccusedRole | None = None
    accused_department: Code | None = None
    expected_version: Version | None = None


class LiftConfidentiality(CaseCommand):
    """取消保密: remove the confidential mark.

    The reporter may send this command. A dispatcher may send it if staff set the mark. The mark is never
    removed from a report of wrongdoing 检举控告. If the case has no mark, a dispatcher can use this command
    to lift the restriction that the case's `kept_for` names; the timeline calls that step `release`.
    """

    method: ClassVar[str] = "lift_confidentiality"
    expected_version: Version | None = None


class RedactCase(CaseCommand):
    """写转办稿: write or correct the redacted version that departments and local staff read.

    Phone and identity numbers in it are masked.
    """

    method: ClassVar[str] = "redact_case"
    text: Annotated[_Words, read_by(Readers.REPORTER)]
    with_place: Annotated[bool, described("Whether they get the report's address and point too.")] = False
    with_files: Annotated[bool, described("Whether they get the files that the report has now.")] = False
    expected_version: Version | None = None


class MergeCase(CaseCommand):
    """并案: merge a case into another open case; its reporters become supporters of that case."""

    method: ClassVar[str] = "merge_case"
    master_id: UUID
    expected_version: Version | None = None


class SplitCase(CaseCommand):
    """分件: split a report that covers two matters into two cases.

    The new case has its own number, copies the reporter, time and evidence of the first, and awaits
    classification.
    """

    method: ClassVar[str] = "split_case"
    second_id: UUID
    text: Annotated[
        str,
        words(1, MAX_TEXT_LENGTH, more=": what the second case is about, in the reporter's words"),
        read_by(Readers.REPORTER),
    ]
    expected_version: Version | None = None


class RefuseCase(CaseCommand):
    """不予受理: refuse a report, and tell the reporter which office is responsible."""

    method: ClassVar[str] = "refuse_case"
    reason: RefusalReason
    channel: LawfulChannel
    expected_version: Version | None = None


class ClassifyCase(CaseCommand):
    """分类: give a case its category, its lead department and its co-handlers.

    Without a lead, the category's own department leads. The case gets the place `grid`, or else that of
    its `mention`, if it has one.

    `heard` is what the report's recordings say: their transcripts as they are, or corrected. It is added to
    the report before the classification, like any text that a dispatcher adds, and the recordings then count
    as heard. Without it they stay unheard.

    `written` chooses a written answer 书面答复 or work on site; without it, the category decides. It has no
    effect on a danger, an application, a dispute, a petition or a complaint.
    """

    method: ClassVar[str] = "classify_case"
    category: Code
    lead: Code | None = None
    co_handlers: Annotated[tuple[Code, ...], limited(maxItems=10)] = ()
    expected_version: Version | None = None
    heard: Annotated[_Words, read_by(Readers.REPORTER)] | UnsetType = UNSET
    grid: _Area | UnsetType = UNSET
    written: bool | UnsetType = UNSET


class PassCheck(CaseCommand):
    """核查通过: confirm on the spot that the work is done."""

    method: ClassVar[str] = "pass_check"
    evidence: tuple[Evidence, ...] = ()
    point: Point | None = None
    expected_version: Version | None = None
    done_at: DoneAt | UnsetType | None = UNSET
    afar_reason: _AfarReason | UnsetType | None = UNSET
    reason: Annotated[_PassReason, read_by(Readers.REPORTER)] | UnsetType | None = UNSET


class FailCheck(CaseCommand):
    """核查不通过: report that the work is not done; the department gets half its time limit to redo it.

    If the case is an incident's main case, the incident resumes in the buildings, grids or communities of
    `still_affected`. If these name no part of its area, it resumes in the whole area.
    """

    method: ClassVar[str] = "fail_check"
    reason: Annotated[_Words, read_by(Readers.REPORTER)]
    evidence: tuple[Evidence, ...] = ()
    point: Point | None = None
    expected_version: Version | None = None
    done_at: DoneAt | UnsetType | None = UNSET
    afar_reason: _AfarReason | UnsetType | None = UNSET
    still_affected: Buildings | UnsetType = UNSET


class RecordSatisfied(CaseCommand):
    """回访满意: record that the reporter is satisfied; the case closes."""

    method: ClassVar[str] = "record_satisfied"
    resolved: bool
    score: Annotated[int, limited(minimum=1, maximum=5)]
    channel: PersonsChannel
    expected_version: Version | None = None
    done_at: DoneAt | UnsetType | None = UNSET


class RecordDissatisfied(CaseCommand):
    """回访不满意: record that the reporter is not satisfied.

    A new cycle of work begins. If the reporter is dissatisfied for the third time, the case goes to the joint
    conference instead. A decision on an application and a petition's answer stand: the case closes with the
    reason and a score of 2.
    """

    method: ClassVar[str] = "record_dissatisfied"
    reason: Annotated[_Words, read_by(Readers.REPORTER)]
    channel: PersonsChannel
    expected_version: Version | None = None
    done_at: DoneAt | UnsetType | None = UNSET


class RecordAttempt(CaseCommand):
    """未接通: record a call or a visit that reached nobody."""

    method: ClassVar[str] = "record_attempt"
    channel: Channel
    at: datetime
    expected_version: Version | None = None


class RecordUnreachable(CaseCommand):
    """三次未联系上: close a case after three failed attempts to reach the reporter, spread over two days.

    The case is left out of satisfaction rates.
    """

    method: ClassVar[str] = "record_unreachable"
    expected_version: Version | None = None


class ReopenCase(CaseCommand):
    """重新办理: reopen a case within fifteen days of its closing, because of a new fact.

    An inspector may also send this command. A decided application and a petition are not reopened.
    """

    method: ClassVar[str] = "reopen_case"
    reason: Annotated[_Words, read_by(Readers.REPORTER)]
    expected_version: Version | None = None


class ArchiveCase(CaseCommand):
    """归档: seal a closed case and archive it."""

    method: ClassVar[str] = "archive_case"
    expected_version: Version | None = None
