"""The events of intake. Subject and ordering key are the case id; for a week, `week:` and its Monday.

They have no free text and no personal data, only ids, categories, places, times and hashes.
"""

from datetime import date, datetime
from enum import StrEnum
from typing import ClassVar
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.procedures import Restriction
from contracts.vocabulary import Building, Card, Evidence, Kind, LawfulChannel, RefusalReason, Role, Urgency


class Classifier(StrEnum):
    """The party that classified a case."""

    RULE = "rule"
    DISPATCHER = "dispatcher"


class Closure(StrEnum):
    """The way in which a case was closed."""

    SATISFIED = "satisfied"  # 回访满意
    ANONYMOUS = "anonymous"  # 匿名, 核查通过
    CONFERENCE = "conference"  # 联席会议决定
    UNREACHABLE = "unreachable"  # 三次未联系上
    SELF = "self"  # 当场解决


class CancelCause(StrEnum):
    """The cause of a cancellation."""

    WITHDRAWN = "withdrawn"  # 上报人撤回
    NO_ANSWER = "no_answer"  # 逾期未补充
    APPLICANT_DIED = "applicant_died"  # 申请人去世，窗口终止办理
    APPLICANT_LEFT = "applicant_left"  # 申请人迁出，窗口终止办理


DISCONTINUATIONS = frozenset({CancelCause.APPLICANT_DIED, CancelCause.APPLICANT_LEFT})


class ReopenCause(StrEnum):
    """The cause of a reopening."""

    DISSATISFIED = "dissatisfied"  # 不满意
    CONFERENCE = "conference"  # 联席会议决定
    NEW_FACT = "new_fact"  # 结案后新情况


class ReadersChange(StrEnum):
    """Why the readers of a case have changed."""

    AUDIENCE = "audience"  # by a danger, by the case that it was made from, or by a dispatcher
    WORDS_HELD = "words_held"  # later words wait for a dispatcher
    WORDS_RELEASED = "words_released"


class MovedWith(StrEnum):
    """What has taken a case to another grid, other than a reorganisation."""

    BUILDING = "building"  # 随楼栋划转
    APPLICANT = "applicant"  # 随申请人搬家


class AbsenceNews(StrEnum):
    """What has become of a person of a case."""

    DIED = "died"
    LEFT = "left"  # moved out of the district, or had their data deleted
    RETURNED = "returned"  # moved back, or their death was undone
    MEDIATOR_LEFT = "mediator_left"  # the member of staff no longer works for the lead
    ALARM_ANSWERED = "alarm_answered"  # the person of a watch's alarm is said to be well or away
    ALARM_STANDS = "alarm_stands"  # that was taken back, or the watch has ended without a sign of life
    ALARM_REPEATED = "alarm_repeated"  # another check-in was missed


class CaseEvent(msgspec.Struct, frozen=True, kw_only=True):
    """The fields of every event of a case.

    `reporter_id` is the account of the reporter, None for an anonymous report. `cycle` counts from 1.
    `at` is the time of the step by the cell's clock. With `danger`, somebody's life may be in danger.
    `building` is absent if none was chosen, and for a confidential case. `rescue` marks the steps that give a
    danger to its rescuer. `restriction` says who may read the case.
    `possible` marks a danger that is not certain. `submitter_id` is the resident who sent an application from
    home; its reporter is the applicant. `meaning` is the one that the category's code had when the case got
    it, and is absent for the first. `place_unconfirmed` marks a danger's place that nobody has stated.
    `written` marks a written answer 书面答复, which needs no photo or check, and `watch_alarm` the alarm of a
    neighbour watch.
    """

    type: ClassVar[str]
    case_id: UUID
    number: str
    community: str
    grid: str
    cycle: int
    reporter_id: UUID | None
    at: datetime
    danger: bool = False
    building: Building | UnsetType = UNSET
    rescue: bool | UnsetType = UNSET
    restriction: Restriction
    possible: bool | UnsetType = UNSET
    submitter_id: UUID | UnsetType = UNSET
    meaning: int | UnsetType = UNSET
    place_unconfirmed: bool | UnsetType = UNSET
    watch_alarm: bool | UnsetType = UNSET
    written: bool | UnsetType = UNSET


class OpenCaseEvent(CaseEvent, frozen=True, kw_only=True):
    """The fields of every event of a case that may not be classified yet."""

    category: str | None
    kind: Kind | None
    urgency: Urgency | None


class WordsEvent(OpenCaseEvent, frozen=True, kw_only=True):
    """A step that adds text.

    `danger_kind` names the matching danger rule, unless the case is confidential.
    """

    danger_kind: str | UnsetType = UNSET


class CaseReported(WordsEvent, frozen=True, kw_only=True):
    """上报: a case was reported, with or without a category.

    `suspected` is true if a danger was detected only in the report's text, and a dispatcher has yet to
    confirm the danger. A report `by_guest` waits for a dispatcher even with a category. `in_flood` marks a
    danger in a burst of many; it alerts nobody, because an earlier report of the burst has just raised an
    alert. A `wordless` report has no text that could be checked for a danger. A report with `joins_incident`
    is merged into an incident at once, and needs no dispatcher. `is_incident` marks an incident's main case,
    whose `grid` is only the first of its area.
    """

    type: ClassVar[str] = "intake.case.reported.v1"
    channel: str
    reported_by: str
    occurred_at: datetime
    evidence: tuple[Evidence, ...] = ()
    suspected: bool = False
    by_guest: bool = False
    in_flood: bool = False
    wordless: bool = False
    joins_incident: bool | UnsetType = UNSET
    is_incident: bool | UnsetType = UNSET


class CaseReporterAsked(OpenCaseEvent, frozen=True, kw_only=True):
    """The dispatcher has asked the reporter a question; the answer is due at `due_at`."""

    type: ClassVar[str] = "intake.case.reporter_asked.v1"
    due_at: datetime


class CaseReporterAnswered(WordsEvent, frozen=True, kw_only=True):
    """The reporter has answered; a case without a `lead` waits for its classification again."""

    type: ClassVar[str] = "intake.case.reporter_answered.v1"
    evidence: tuple[Evidence, ...] = ()
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()


class CaseDepartmentAsked(OpenCaseEvent, frozen=True, kw_only=True):
    """询问上报人: a department has asked the reporter a question; the state does not change.

    If `relayed`, the reporter may have no way to read the question, and staff have to pass it on.
    """

    type: ClassVar[str] = "intake.case.department_asked.v1"
    relayed: bool = False


# The `news` of an application's papers: the window lacks some, or a resident has sent some to the window.
PAPERS_MISSING, PAPERS_SENT = "papers_missing", "papers_sent"


CONCLUSION_CORRECTED, CERTIFICATE_VOIDED = "conclusion_corrected", "certificate_voided"


class CaseProceeded(OpenCaseEvent, frozen=True, kw_only=True):
    """办理进展: an application, a mediation or a petition has news for its reporter; `news` says what kind.

    Opening a mediation signs for the order. Then `department` is the lead, and `signed_by` the account.
    """

    type: ClassVar[str] = "intake.case.proceeded.v1"
    news: str = ""
    department: str | UnsetType = UNSET
    signed_by: UUID | UnsetType = UNSET


class PartyNews(StrEnum):
    """What the other parties of a mediation are told."""

    MEETING = "meeting"
    AGREEMENT = "agreement"
    BROKEN = "broken"


class CasePartiesInformed(OpenCaseEvent, frozen=True, kw_only=True):
    """告知当事人: a mediation has `news` for the `parties` other than its reporter.

    The `excluded` may no longer know anything of the mediation.
    """

    type: ClassVar[str] = "intake.case.parties_informed.v1"
    parties: tuple[UUID, ...]
    news: PartyNews | None = None
    excluded: tuple[UUID, ...] = ()


class CaseTriageResumed(OpenCaseEvent, frozen=True, kw_only=True):
    """不再等待答复: the case waits for its classification again, although the reporter has not answered."""

    type: ClassVar[str] = "intake.case.triage_resumed.v1"


class CaseTextAdded(WordsEvent, frozen=True, kw_only=True):
    """补充说明: text was added to the report; `state` is unchanged.

    `suspected` is true if the new text suggests a danger to life and has not become a report of its own. Text
    added to a confidential report reaches the department and the grid worker only through the dispatcher.
    """

    type: ClassVar[str] = "intake.case.text_added.v1"
    state: str
    lead: str | None = None
    suspected: bool = False


class CaseDangerConfirmed(OpenCaseEvent, frozen=True, kw_only=True):
    """确认危险: a danger was confirmed, by a dispatcher or because no dispatcher responded in time.

    The state of the case is unchanged. If `alerted` is true, the grid worker and the `lead` have already been
    notified of the danger.
    """

    type: ClassVar[str] = "intake.case.danger_confirmed.v1"
    lead: str | None
    alerted: bool


class CaseDangerDismissed(OpenCaseEvent, frozen=True, kw_only=True):
    """排除危险: a dispatcher has found that no life is in danger.

    `alerted` is true if the grid worker and the lead department had already been warned. If `called_off`,
    the order was only a rescue, and is recalled.
    """

    type: ClassVar[str] = "intake.case.danger_dismissed.v1"
    lead: str | None
    alerted: bool
    called_off: bool | UnsetType = UNSET


class CaseDangerStated(OpenCaseEvent, frozen=True, kw_only=True):
    """答复有无危险: the reporter of a possible danger has said whether somebody is `in_danger` now."""

    type: ClassVar[str] = "intake.case.danger_stated.v1"
    in_danger: bool


class CaseDangerEscalated(OpenCaseEvent, frozen=True, kw_only=True):
    """上报值班领导: no rescuer has signed for a danger.

    The accounts in `to` are alerted. If `to` is empty, the inspectors are alerted.
    """

    type: ClassVar[str] = "intake.case.danger_escalated.v1"
    to: tuple[UUID, ...]


class CaseRecordingUnheard(OpenCaseEvent, frozen=True, kw_only=True):
    """A report's recording has waited ten minutes for somebody to listen to it."""

    type: ClassVar[str] = "intake.case.recording_unheard.v1"


class CaseRecordingTranscribed(OpenCaseEvent, frozen=True, kw_only=True):
    """机器转写: a recording has a machine's transcript. If `suspected`, its words may tell of a danger."""

    type: ClassVar[str] = "intake.case.recording_transcribed.v1"
    suspected: bool


class CaseCancelled(OpenCaseEvent, frozen=True, kw_only=True):
    """撤销: the reporter has withdrawn the case, or has not answered in time, or the window has ended it.

    If `incident_id` is set, the case is the main case of that incident, which was called off.
    """

    type: ClassVar[str] = "intake.case.cancelled.v1"
    cause: CancelCause
    incident_id: UUID | UnsetType = UNSET


class CaseMerged(OpenCaseEvent, frozen=True, kw_only=True):
    """并案: the case was merged into `master_id`, which its reporter now supports.

    If the main case is an incident's, `incident_lead` is the department that has its order.
    """

    type: ClassVar[str] = "intake.case.merged.v1"
    master_id: UUID
    incident_id: UUID | UnsetType = UNSET
    incident_lead: str | UnsetType = UNSET


class CaseOutcomeAsked(OpenCaseEvent, frozen=True, kw_only=True):
    """The work on a merged case's matter has ended, and its reporter is asked whether it is fixed."""

    type: ClassVar[str] = "intake.case.outcome_asked.v1"


class EndedSupport(msgspec.Struct, frozen=True, kw_only=True):
    """An account that no longer supports a case."""

    case_id: UUID
    account_id: UUID


class CaseRestored(OpenCaseEvent, frozen=True, kw_only=True):
    """撤销并案, 恢复受理: a merged, refused or cancelled case waits for its classification again.

    `ended` lists those who supported another case only through the merge.
    """

    type: ClassVar[str] = "intake.case.restored.v1"
    from_state: str
    ended: tuple[EndedSupport, ...] = ()


class CaseSplit(OpenCaseEvent, frozen=True, kw_only=True):
    """分件: a report that covers two matters was split. `other_id` is the case for the second matter."""

    type: ClassVar[str] = "intake.case.split.v1"
    other_id: UUID


class CaseRefused(OpenCaseEvent, frozen=True, kw_only=True):
    """不予受理, with the reason and the office that the reporter is referred to."""

    type: ClassVar[str] = "intake.case.refused.v1"
    reason: RefusalReason
    channel: LawfulChannel


class CaseReminded(OpenCaseEvent, frozen=True, kw_only=True):
    """The limit of a waiting state is near or has passed; the state does not change.

    `waits_for` is the role that has to act. If `lead` is set, the limit is for giving a petition's notice of
    acceptance, and the `lead` department can also give that notice.
    """

    type: ClassVar[str] = "intake.case.reminded.v1"
    state: str
    waits_for: str
    card: Card
    due_at: datetime
    lead: str | None = None


class CaseCityDeadlineChanged(OpenCaseEvent, frozen=True, kw_only=True):
    """The city's 12345 platform has changed its deadline for a case; None means no deadline."""

    type: ClassVar[str] = "intake.case.city_deadline_changed.v1"
    city_due_at: datetime | None


class CaseCityReminded(OpenCaseEvent, frozen=True, kw_only=True):
    """The city's deadline comes before the district's limit, and is near or has `passed`.

    Either the role `waits_for` has to act, or the departments do. This is no card, and counts in no figure.
    """

    type: ClassVar[str] = "intake.case.city_reminded.v1"
    city_due_at: datetime
    passed: bool
    waits_for: str | None = None
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()


class AcceptedCaseEvent(CaseEvent, frozen=True, kw_only=True):
    """The fields of every event of a case that has been classified."""

    category: str
    kind: Kind
    urgency: Urgency


class CasePlaceCorrected(OpenCaseEvent, frozen=True, kw_only=True):
    """更正地点: the place of a case was corrected.

    `from_grid` is the previous grid, or None if the grid has not changed.
    """

    type: ClassVar[str] = "intake.case.place_corrected.v1"
    from_grid: str | None = None


class CaseMoved(OpenCaseEvent, frozen=True, kw_only=True):
    """An open case has gone to another community or grid; its state does not change.

    `moved_with` is absent after a reorganisation.
    """

    type: ClassVar[str] = "intake.case.moved.v1"
    from_community: str
    from_grid: str
    moved_with: MovedWith | UnsetType = UNSET


class CaseAbsenceNoted(OpenCaseEvent, frozen=True, kw_only=True):
    """A person of an open case has died, left or returned; the case's state does not change.

    `lead` is the department that is to be told, and `for_window` says whether the clerks are. The dispatchers
    are told if no department is. While the case `needs_conclusion`, a plain result does not complete its
    order; the field is absent if the news does not bear on that.
    """

    type: ClassVar[str] = "intake.case.absence_noted.v1"
    news: AbsenceNews
    lead: str | None = None
    for_window: bool = False
    needs_conclusion: bool | UnsetType = UNSET


class CaseSupported(OpenCaseEvent, frozen=True, kw_only=True):
    """附议: another person has joined the case."""

    type: ClassVar[str] = "intake.case.supported.v1"
    supporter_id: UUID


class CaseFollowingChanged(OpenCaseEvent, frozen=True, kw_only=True):
    """关注: an account has begun to follow the case, or no longer follows or supports it."""

    type: ClassVar[str] = "intake.case.following_changed.v1"
    account_id: UUID
    follows: bool


class CaseUrged(OpenCaseEvent, frozen=True, kw_only=True):
    """催办: somebody in this `role` has urged the case; the state does not change.

    Either the role `waits_for` is late, or the departments are. `first_today` is false for further urgings
    of the same day.
    """

    type: ClassVar[str] = "intake.case.urged.v1"
    role: str
    first_today: bool
    waits_for: str | None = None
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()


class CaseResultTimeRuled(OpenCaseEvent, frozen=True, kw_only=True):
    """认定办结时间: a dispatcher has decided that the result of an order counts from `answered_at`."""

    type: ClassVar[str] = "intake.case.result_time_ruled.v1"
    order_id: UUID
    answered_at: datetime


class CasePictureChanged(OpenCaseEvent, frozen=True, kw_only=True):
    """公开照片: a photo was released for anybody to see, or taken back."""

    type: ClassVar[str] = "intake.case.picture_changed.v1"
    released: bool


class CaseConfidentialityChanged(OpenCaseEvent, frozen=True, kw_only=True):
    """保密: who may read the case has changed.

    Without a `cause`, the case was marked confidential, the mark was lifted, or the accused were named.
    """

    type: ClassVar[str] = "intake.case.confidentiality_changed.v1"
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()
    cause: ReadersChange | UnsetType = UNSET


class CaseRedacted(OpenCaseEvent, frozen=True, kw_only=True):
    """转办稿: a dispatcher has written or corrected the redacted version of a confidential report."""

    type: ClassVar[str] = "intake.case.redacted.v1"
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()


class CaseHandedOver(OpenCaseEvent, frozen=True, kw_only=True):
    """交接: a member of staff has handed the case over to a colleague; the case does not change."""

    type: ClassVar[str] = "intake.case.handed_over.v1"
    to: UUID


class CaseSettled(AcceptedCaseEvent, frozen=True, kw_only=True):
    """当场解决: a grid worker reported a case and settled it on the spot.

    Such cases are counted separately.
    """

    type: ClassVar[str] = "intake.case.settled.v1"
    closure: Closure
    channel: str
    reported_by: str
    occurred_at: datetime
    evidence: tuple[Evidence, ...] = ()


class CaseClassified(AcceptedCaseEvent, frozen=True, kw_only=True):
    """分类: the case was accepted and given a category, an urgency and one lead department 主办.

    `due_on` is the day by which a meeting has decided that the work is to be done, or by which a household
    that an incident has left cut off is to be restored. `city_due_at` is the deadline of the city's 12345
    platform, here and in the events that start a later cycle.
    """

    type: ClassVar[str] = "intake.case.classified.v1"
    lead: str
    co_handlers: tuple[str, ...] = ()
    designated: bool = False
    by: Classifier
    due_on: date | None = None
    city_due_at: datetime | UnsetType = UNSET


class CaseCategoryCorrected(AcceptedCaseEvent, frozen=True, kw_only=True):
    """更正类别: the case has another category, or is to go to other departments."""

    type: ClassVar[str] = "intake.case.category_corrected.v1"
    lead: str
    co_handlers: tuple[str, ...] = ()


class CaseStarted(AcceptedCaseEvent, frozen=True, kw_only=True):
    """处置: the lead department has signed the order."""

    type: ClassVar[str] = "intake.case.started.v1"
    department: str


class CaseStopped(AcceptedCaseEvent, frozen=True, kw_only=True):
    """A department that had signed has returned the order, or it was recalled."""

    type: ClassVar[str] = "intake.case.stopped.v1"
    department: str


class CaseSuspended(AcceptedCaseEvent, frozen=True, kw_only=True):
    """挂起: the department's reason was approved; it is reviewed on `review_on`."""

    type: ClassVar[str] = "intake.case.suspended.v1"
    department: str
    review_on: date


class CaseResumed(AcceptedCaseEvent, frozen=True, kw_only=True):
    """恢复: the department continues."""

    type: ClassVar[str] = "intake.case.resumed.v1"
    department: str


class CaseHandlingChanged(AcceptedCaseEvent, frozen=True, kw_only=True):
    """更改办理方式: the case is now answered in writing if `written` is true, and otherwise on site."""

    type: ClassVar[str] = "intake.case.handling_changed.v1"
    lead: str | None


class CaseAnswered(AcceptedCaseEvent, frozen=True, kw_only=True):
    """反馈: the department has handed in its result, which the `next_roles` may check.

    A `written` answer has no check, and these roles make the return visit.
    """

    type: ClassVar[str] = "intake.case.answered.v1"
    department: str
    next_roles: tuple[Role, ...] | UnsetType = UNSET


class CaseChecked(AcceptedCaseEvent, frozen=True, kw_only=True):
    """核查通过: the check passed, and the return visit 回访 is next.

    The roles in `next_roles` may make the return visit. If `next_roles` is empty, a clerk makes it, or a
    dispatcher if the case is confidential.
    """

    type: ClassVar[str] = "intake.case.checked.v1"
    checked_by: UUID
    next_roles: tuple[Role, ...] | UnsetType = UNSET


class CaseReworked(AcceptedCaseEvent, frozen=True, kw_only=True):
    """核查不通过: the check failed; a new cycle starts for the same lead.

    It has half the limit, except in an application, a mediation or a petition.
    """

    type: ClassVar[str] = "intake.case.reworked.v1"
    lead: str
    checked_by: UUID
    city_due_at: datetime | UnsetType = UNSET


class CaseReopened(AcceptedCaseEvent, frozen=True, kw_only=True):
    """The case was reopened for a new cycle. Only the conference sets `lead`.

    `due_on` is the conference's day or, if it `resumes_incident`, the day promised to a household there.
    """

    type: ClassVar[str] = "intake.case.reopened.v1"
    cause: ReopenCause
    escalation: int
    lead: str | None = None
    due_on: date | None = None
    city_due_at: datetime | UnsetType = UNSET
    resumes_incident: bool | UnsetType = UNSET


class CaseEscalated(AcceptedCaseEvent, frozen=True, kw_only=True):
    """The reporter was dissatisfied for the third time, so the joint conference 联席会议 decides.

    `conference` numbers the conferences on this case from 1. One cycle can have two conferences.
    """

    type: ClassVar[str] = "intake.case.escalated.v1"
    escalation: int
    conference: int = 1


class CaseClosed(AcceptedCaseEvent, frozen=True, kw_only=True):
    """结案. `score` (1-5) and `resolved` are the reporter's answers, None if nobody was asked."""

    type: ClassVar[str] = "intake.case.closed.v1"
    closure: Closure
    resolved: bool | None = None
    score: int | None = None


class CaseArchived(AcceptedCaseEvent, frozen=True, kw_only=True):
    """归档: the case is sealed; `seal` is the SHA-256 (hex) over the salted commitments."""

    type: ClassVar[str] = "intake.case.archived.v1"
    seal: str


ALL = (
    CaseReported,
    CaseReporterAsked,
    CaseReporterAnswered,
    CaseTriageResumed,
    CaseTextAdded,
    CaseDepartmentAsked,
    CaseOutcomeAsked,
    CaseProceeded,
    CasePartiesInformed,
    CaseDangerConfirmed,
    CaseDangerDismissed,
    CaseDangerStated,
    CaseDangerEscalated,
    CaseRecordingUnheard,
    CaseRecordingTranscribed,
    CaseCancelled,
    CaseMerged,
    CaseRestored,
    CaseSplit,
    CaseRefused,
    CaseReminded,
    CaseCityDeadlineChanged,
    CaseCityReminded,
    CasePlaceCorrected,
    CaseMoved,
    CaseAbsenceNoted,
    CaseSupported,
    CaseFollowingChanged,
    CaseUrged,
    CasePictureChanged,
    CaseResultTimeRuled,
    CaseConfidentialityChanged,
    CaseRedacted,
    CaseHandedOver,
    CaseSettled,
    CaseClassified,
    CaseCategoryCorrected,
    CaseHandlingChanged,
    CaseStarted,
    CaseStopped,
    CaseSuspended,
    CaseResumed,
    CaseAnswered,
    CaseChecked,
    CaseReworked,
    CaseReopened,
    CaseEscalated,
    CaseClosed,
    CaseArchived,
)


class AlarmJoined(msgspec.Struct, frozen=True, kw_only=True):
    """A watched person missed another check-in, and this was added to their open case `case_id`.

    `commitment_id` identifies the watch. `unused_id` is the id that a new case would have had.
    """

    type: ClassVar[str] = "intake.alarm.joined.v1"
    commitment_id: UUID
    case_id: UUID
    unused_id: UUID


class CaseAmended(msgspec.Struct, frozen=True, kw_only=True):
    """A case has changed in a way that only matters to open pages, which should refresh."""

    type: ClassVar[str] = "intake.record.amended.v1"
    case_id: UUID
    community: str
    grid: str
    at: datetime
    restriction: Restriction
    lead: str | None = None
    co_handlers: tuple[str, ...] = ()
    reporter_id: UUID | None = None
    submitter_id: UUID | None = None
    place_unconfirmed: bool = False
    watch_alarm: bool = False


class WeekSummed(msgspec.Struct, frozen=True, kw_only=True):
    """A summary of the week that begins on `monday`.

    `reported` and `closed` count the cases reported and closed in that week. `open` and `late` count the
    cases that were open and overdue at the time `at`.
    """

    type: ClassVar[str] = "intake.week.summed.v1"
    monday: date
    reported: int
    closed: int
    open: int
    late: int
    at: datetime
