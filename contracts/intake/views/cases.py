"""Views of cases."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Meaning, Purpose, Traits
from contracts.intake.views.absences import CaseAbsence
from contracts.intake.views.erasure import ErasedDocument
from contracts.intake.views.ticket_returns import CityReturn, LinkedTicket
from contracts.intake.views.transcripts import Transcript
from contracts.limits import described
from contracts.procedures import UNRESTRICTED, Finding, Restriction
from contracts.vocabulary import Building, Evidence, Name, PlaceMention, Point, Role

# How the stored text of a case begins that a meeting has decided.
DECIDED_WORK = "会议决议交办："


class Channel(StrEnum):
    """The way a report came in, or a return visit was made."""

    APP = "app"  # 手机
    WEB = "web"  # 网页
    COUNTER = "counter"  # 窗口
    HOTLINE = "hotline"  # 热线
    PHONE = "phone"  # 电话
    DOOR = "door"  # 上门
    MEETING = "meeting"  # 议事会议: a resolution's action, never a person's report


_DangerKinds = Annotated[
    tuple[Purpose, ...],
    described(
        "For the reporter of a danger: the purposes of the rules that its words match, such as `gas_leak`. "
        "Choose the safety advice by them."
    ),
]


class PageOrder(StrEnum):
    """The order of a list: newest first, oldest first or earliest due first.

    `due` lists only open items: first those in which a danger to life is certain, then those in which it is
    possible, then the rest by due time.
    """

    NEWEST = "newest"  # 最新在前
    OLDEST = "oldest"  # 最早在前
    DUE = "due"  # 先到期在前


class CaseReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of a case after a command. `version` is the ETag.

    A new report has `danger` if a life may be in danger: show the reporter 119, 120 and 110. If `certain` is
    not true, ask the reporter whether somebody is in danger now. A `repeated` report has joined its
    reporter's open case, and this is the receipt of that case.
    """

    case_id: UUID
    number: str
    state: str
    cycle: int
    version: int
    confidential: bool | UnsetType = UNSET
    danger: bool | UnsetType = UNSET
    certain: bool | UnsetType = UNSET
    danger_kinds: _DangerKinds | UnsetType = UNSET
    repeated: bool | UnsetType = UNSET
    incident_id: UUID | UnsetType = UNSET


class KeptFor(StrEnum):
    """Why a case, or a part of it, is withheld from the community although its procedure allows access."""

    READING = "reading"  # 待中心先看: the centre has not classified the report yet
    LATER_WORDS = "later_words"  # 补充内容先由中心看
    PERSON_IN_DANGER = "person_in_danger"  # 涉及人身安危
    CATEGORY = "category"  # 类别涉及个人情况
    SOURCE = "source"  # 来自不公开的案件


class CasePart(StrEnum):
    """A part of a case that can be withheld from a reader."""

    REPORT = "report"  # 上报原文: with its files, the words of its steps, and notes that may quote it
    LATER_WORDS = "later_words"  # 补充内容: what the centre reads first
    PAPERS = "papers"  # 申请材料
    PLACE = "place"  # 详细地址
    RESULT = "result"  # 办理结果: with the conclusion and the files of the result and the check
    SCORE = "score"  # 评价


class CaseBase(msgspec.Struct, frozen=True, kw_only=True):
    """The fields shared by a case's list entry and its full view.

    `due_at` is when the next step is due. While departments handle the case, that step is the lead
    department's answer; otherwise it is the step of the role in `waits_for`. `provisional` is true if the due
    time depends on a year without a published calendar.

    `card` is the last warning 黄牌/红牌 about the due time.

    `city_due_at` is the earliest deadline of the city's tickets that wait for this case, its own or those of
    merged reports. It changes none of the district's limits.

    `danger` is true if the report states or suggests that a life is in danger. If the danger is not
    `certain`, the reporter is asked about it; `danger_denied` is true if the reporter answered that nobody is
    in danger. `attempts` counts the visits in this cycle that reached nobody. If `confidential` is true, only
    the reporter, dispatchers and inspectors can read the report.

    A report that `resembles_danger` raises no alarm, but stands first in triage after the dangers.

    `traits` are those that the category had when the case got it.
    """

    case_id: UUID
    number: str
    state: str
    step: int
    category: str | None
    urgency: str | None
    community: str
    grid: str
    lead: str | None
    cycle: int
    reported_at: datetime
    updated_at: datetime
    version: int
    due_at: datetime | None = None
    city_due_at: datetime | UnsetType = UNSET
    provisional: bool = False
    waits_for: str | None = None
    card: str | None = None
    attempts: int = 0
    danger: bool = False
    certain: bool = False
    danger_denied: bool = False
    resembles_danger: bool = False
    confidential: bool = False
    traits: Traits | UnsetType = UNSET


class CaseSummary(CaseBase, frozen=True, kw_only=True):
    """A case in a list.

    `excerpt` is its title or first words, `address` is None if the caller may not know the exact place,
    and `mine` says whether the caller reported it. `picture` is the id of its first photo or video, and
    `preview` that picture as a `data:` URL of at most 1,200 bytes, which the gateway adds. `asks_you` is
    true while a question waits for the caller's answer, and `asks_if_fixed` while their merged case waits
    for them to say whether it is fixed. After a Yes it is `confirmed_fixed`. The caller's own report has the
    id of its `joined_incident`. Their own application has its `applicant_id`, and its `finding` once it is
    decided. A client stores no case that `is_private`.

    In a search for related cases, `related` marks a case that does not contain the exact search words,
    `matches` are the words to highlight, and `excerpt` begins near the first of them.
    """

    excerpt: str = ""
    address: str | None = None
    mine: bool = False
    asks_you: bool = False
    asks_if_fixed: bool | UnsetType = UNSET
    confirmed_fixed: bool | UnsetType = UNSET
    joined_incident: UUID | UnsetType = UNSET
    applicant_id: UUID | UnsetType = UNSET
    finding: Finding | UnsetType = UNSET
    picture: UUID | None = None
    preview: str | None = None
    related: bool = False
    matches: tuple[str, ...] = ()
    is_private: bool = True


class CaseExcerpt(msgspec.Struct, frozen=True, kw_only=True):
    """The part of a case shown in other lists, such as that of work orders; see `CaseSummary`.

    `redirect_by` is the dispatcher's due time while the case's order is returned or recalled. `due_at` is
    the limit of an open case's present step, for dispatchers, inspectors and the hotline.
    """

    case_id: UUID
    excerpt: str
    address: str | None
    picture: UUID | None
    redirect_by: datetime | None = None
    point: Point | None = None
    is_private: bool = True
    category: str | UnsetType = UNSET
    meaning: Meaning | UnsetType = UNSET
    reported_at: datetime | UnsetType = UNSET
    mine: bool | UnsetType = UNSET
    applicant_id: UUID | UnsetType = UNSET
    due_at: datetime | UnsetType = UNSET
    is_incident: bool | UnsetType = UNSET


class CaseExcerpts(msgspec.Struct, frozen=True, kw_only=True):
    """Excerpts of the cases that the caller may see, in no particular order."""

    items: tuple[CaseExcerpt, ...]


class HandledCases(msgspec.Struct, frozen=True, kw_only=True):
    """The ids of cases that a department handles, in no particular order."""

    case_ids: tuple[UUID, ...]


class NearbyCase(msgspec.Struct, frozen=True, kw_only=True):
    """An open case that may duplicate a new report, without any data about its reporter.

    Unless the caller may read the report, `excerpt` and `picture` are empty and `distance_m` is measured to a
    point within about 70 m of the case. It is None if either position is unknown. `mine` says whether the
    caller reported or supports the case. `households` is as in `PublicMatter`. The gateway adds the
    `preview`.
    """

    case_id: UUID
    category: str
    excerpt: str
    distance_m: int | None
    reported_at: datetime
    supporters: int
    mine: bool
    picture: UUID | None = None
    preview: str | None = None
    grid: str = ""
    state: str = ""
    meaning: Meaning | UnsetType = UNSET
    households: int | UnsetType = UNSET


class NearbyCases(msgspec.Struct, frozen=True, kw_only=True):
    """At most five cases, the likeliest first."""

    items: tuple[NearbyCase, ...]


class Suggestion(msgspec.Struct, frozen=True, kw_only=True):
    """A category suggested by a report's text, and the department that leads its cases.

    `share` is its probability, from 0 to 1. A person makes the decision.
    """

    category: str
    lead: str
    share: float


class SimilarCase(msgspec.Struct, frozen=True, kw_only=True):
    """An open case that may be a duplicate. `distance_m` is None if either position is unknown."""

    case_id: UUID
    number: str
    excerpt: str
    distance_m: int | None
    community: str = ""
    category: str | None = None
    confidential: bool = False


class TriageItem(CaseSummary, frozen=True, kw_only=True):
    """A report that waits to be classified, with its whole text.

    `suggestions` are at most three categories, and `similar` at most three open cases, the likeliest first.
    `departments` are at most three departments that have completed similar reports; they are suggested once
    the system has learned from enough cases. `held_by` is the name of a colleague who is working on the
    report now, which the gateway adds. `city_urgency` is the urgency of the ticket, as the city's 12345
    platform words it. `street_office` is that of the report's place, if the report may be given to it.

    `transcripts` are those of the report's recordings, oldest first. The suggestions use them as well as
    `text`, and `excerpt` stays empty until a person has written the report down.
    """

    text: str = ""
    mention: PlaceMention | None = None
    suggestions: tuple[Suggestion, ...] = ()
    departments: tuple[str, ...] = ()
    similar: tuple[SimilarCase, ...] = ()
    held_by: str | None = None
    city_urgency: str | UnsetType = UNSET
    street_office: str | UnsetType = UNSET
    transcripts: tuple[Transcript, ...] | UnsetType = UNSET


class TriagePage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of reports that await classification; `next_cursor` and `names` are as in `CasePage`.

    `learned_leads` has the usual lead of each category that leaves it to the dispatcher, once she has chosen.
    """

    items: tuple[TriageItem, ...]
    next_cursor: str | None
    learned_leads: dict[str, str] = {}
    names: dict[str, Name] = {}


class Attempt(msgspec.Struct, frozen=True, kw_only=True):
    """未接通: a call or a visit that reached nobody."""

    channel: Channel
    at: datetime


class Redaction(msgspec.Struct, frozen=True, kw_only=True):
    """转办稿: the version of a confidential report that departments and local staff read.

    If `place` is true, these readers also get the report's address and point. `files` lists the report's
    files that they may see.
    """

    text: str
    place: bool = False
    files: tuple[UUID, ...] = ()


class Addition(msgspec.Struct, frozen=True, kw_only=True):
    """补充说明: text that was added to a report.

    `role` is `reporter`, or the role of the member of staff who entered the text.
    """

    at: datetime
    role: str
    text: str


class MergedReport(msgspec.Struct, frozen=True, kw_only=True):
    """A report that was merged into a main case; `excerpt` and `address` are as in `CaseSummary`.

    `master_id` is the case into which it was merged: the main case, or another of its merged reports.
    """

    case_id: UUID
    number: str
    community: str
    grid: str
    category: str | None
    reported_at: datetime
    excerpt: str
    address: str | None
    master_id: UUID | None = None
    meaning: Meaning | UnsetType = UNSET


class CaseAction(msgspec.Struct, frozen=True, kw_only=True):
    """A step that the caller may take now, named as in `/reference/terms`, and the input that it needs.

    `needs` can have `text` (1 to 5,000 characters), `photo`, `file`, `point`, `place`, `category`, `score`,
    `master`, `media` and `at`. A reason can replace the `point`, and a file the `text` of an answer.
    """

    step: str
    needs: tuple[str, ...] = ()


class CaseDecision(msgspec.Struct, frozen=True, kw_only=True):
    """Where a case was decided: a `conference`, `hearing`, `small_hearing`, `assembly` or `vote`.

    `due_on` is the decided date. `path` is the decision's page on the public site; a conference has none.
    """

    origin: str
    origin_id: UUID
    due_on: date | None
    path: str | None


class CityDeadlineChange(msgspec.Struct, frozen=True, kw_only=True):
    """A change of the city's deadline by an import; `was_due_at` is the deadline before the change."""

    at: datetime
    was_due_at: datetime | None


class CityTicket(msgspec.Struct, frozen=True, kw_only=True):
    """What the city's 12345 platform says of a case. `source`, `kind` and `urgency` are in its words."""

    number: str
    due_at: datetime | None
    changes: tuple[CityDeadlineChange, ...] = ()
    former_numbers: tuple[str, ...] = ()
    urgency: str = ""
    source: str = ""
    kind: str = ""
    received_at: datetime | None = None


class TimeClaim(msgspec.Struct, frozen=True, kw_only=True):
    """A department's claim that the work behind a late result was done in time.

    `accepted` is the dispatcher's ruling on the claim.
    """

    done_at: datetime
    received_at: datetime
    accepted: bool | None = None


class CaseView(CaseBase, frozen=True, kw_only=True):
    """A case, limited to the fields that the caller may see.

    `address`, `point`, `building` and `household` are None if the caller may not know the exact place. The
    address begins with the name of a chosen building or household. `mention` is a place that the words name,
    and that nobody has accepted yet. `narrowed_from` is the wider place within which the lead has chosen.

    `mine` says whether the caller reported the case. `question` is the last question to the reporter and
    `answer` is the reply; both are None if the caller may not read them.

    `master_id` is the case into which this case was merged. `split_with` lists the other cases that were
    split from the same report. `supporters` is the number of reporters whose cases were merged into this
    case. `merged_count` is the number of merged reports, and `merged` lists those that the caller may see.
    Both include what was merged into those reports before. `main_id` is the case that is handled in this
    one's place: it equals `master_id`, unless that case was merged too.

    For a refused case, `refusal` is the reason and `lawful_channel` is the responsible office. For a
    cancelled case, `cancelled_for` is the reason. `tried` lists the attempts at a return visit. A closed case
    can be reopened until `reopen_until`. `actions` are the steps that the caller may take now.

    For departments, phone and identity numbers are masked. If `withheld` is true, `text` is empty for a
    supporter, and holds the dispatcher's redacted version for departments and staff. Callers who may read a
    confidential report also get the redacted version, in `redaction`. `withheld_parts` names all that the
    caller does not get, each with a role that does; an empty field of such a part says nothing.

    `rescue_id` is the case in which a rescuer deals with the danger, while this one goes on as a repair.

    `restriction` names the procedure and any accused, and `verifier` the role that checks the result.
    `written` marks a written answer 书面答复, which nobody checks.
    `kept_for` is present only if something that the procedure would let the community read is withheld from
    it.

    `incident_id` is the incident whose main case this is, or which this report is part of.

    `shared_phone` marks a private matter whose reporter shares a phone, for those who read the report.

    `absences` are the persons of the case who have died or left. Only staff who may know them get it.

    `transcripts` are those of the recordings in `evidence`, oldest first. `unheard` is true while one of the
    report's recordings has not been written down by a person.

    `city_returns` are the tickets that the city has sent back, the case's own or those of merged reports.
    `linked_tickets` has only cases that the caller may read.

    A `title` is also the first line of `text`, after 【标题】. `excerpt` is what lists show.

    For decided work, `text` is that of the resolution, and the gateway adds the `decision`.
    """

    kind: str | None
    text: str
    title: str | UnsetType = UNSET
    excerpt: str = ""
    address: str | None
    point: Point | None
    occurred_at: datetime
    channel: str
    anonymous: bool
    mine: bool
    escalation: int
    co_handlers: tuple[str, ...]
    evidence: tuple[Evidence, ...]
    closure: str | None = None
    score: int | None = None
    resolved: bool | None = None
    seal: str | None = None
    question: str | None = None
    answer: str | None = None
    master_id: UUID | None = None
    split_with: tuple[UUID, ...] = ()
    refusal: str | None = None
    lawful_channel: str | None = None
    cancelled_for: str | None = None
    supporters: int = 0
    tried: tuple[Attempt, ...] = ()
    reopen_until: datetime | None = None
    actions: tuple[CaseAction, ...] = ()
    building: Building | None = None
    mention: PlaceMention | None = None
    narrowed_from: str | None = None
    household: str | None = None
    withheld: bool = False
    withheld_parts: dict[CasePart, Role] | UnsetType = UNSET
    redaction: Redaction | None = None
    additions: tuple[Addition, ...] = ()
    merged_count: int = 0
    merged: tuple[MergedReport, ...] = ()
    danger_kinds: _DangerKinds | UnsetType = UNSET
    decision: CaseDecision | None = None
    main_id: UUID | None = None
    time_claim: TimeClaim | None = None
    city_ticket: CityTicket | UnsetType = UNSET
    city_returns: tuple[CityReturn, ...] | UnsetType = UNSET
    linked_tickets: tuple[LinkedTicket, ...] | UnsetType = UNSET
    times_urged: int = 0
    urged_at: datetime | None = None
    released_picture: UUID | None = None
    rescue_id: UUID | None = None
    restriction: Restriction = UNRESTRICTED
    verifier: str = "grid_worker"
    written: bool | UnsetType = UNSET
    kept_for: KeptFor | UnsetType = UNSET
    shared_phone: bool | UnsetType = UNSET
    absences: tuple[CaseAbsence, ...] | UnsetType = UNSET
    unheard: bool | UnsetType = UNSET
    transcripts: tuple[Transcript, ...] | UnsetType = UNSET
    incident_id: UUID | UnsetType = UNSET


class ReporterToCall(msgspec.Struct, frozen=True, kw_only=True):
    """The account of the reporter, who may be called about the case with this number.

    `stated_phone` is a number that the reporter gave in answer to a question.
    """

    account_id: UUID
    number: str
    confidential: bool = False
    stated_phone: str | None = None


class HeldEvidence(Evidence, frozen=True, kw_only=True):
    """A piece of evidence with its stage (`report`, `result`, `check`) and cycle."""

    stage: str
    cycle: int


class EvidenceListing(msgspec.Struct, frozen=True, kw_only=True):
    """The evidence of a case, oldest first.

    `exactly` says whether the caller may know where photos were taken. `removed` lists the files that a
    department has removed from its result, although its work order still refers to them.
    """

    case_id: UUID
    items: tuple[HeldEvidence, ...]
    exactly: bool
    removed: tuple[UUID, ...] = ()


class CasePage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of cases. `next_cursor` is None on the last page.

    `names` has the name of every community, grid, category and department of the page by its code; the
    gateway adds them.
    """

    items: tuple[CaseSummary, ...]
    next_cursor: str | None
    names: dict[str, Name] = {}


class TimelineEntry(msgspec.Struct, frozen=True, kw_only=True):
    """An entry of a case's timeline. `late` marks a fact that arrived too late to change the case."""

    position: int
    at: datetime
    kind: str
    step: str
    state: str
    cycle: int
    role: str
    late: bool
    detail: dict[str, str]


class Timeline(msgspec.Struct, frozen=True, kw_only=True):
    """The timeline of a case, oldest first.

    `resolutions` has the texts of the joint conference's resolutions, keyed by an entry's `resolution_id`;
    the gateway adds them.
    """

    case_id: UUID
    entries: tuple[TimelineEntry, ...]
    resolutions: dict[UUID, str] = {}


class SealView(msgspec.Struct, frozen=True, kw_only=True):
    """The seal of an archived case: its hash commitments (hex) in order, and the hash over all of them.

    `erased` lists what was erased after sealing, if anything, for those who may read the report.
    """

    case_id: UUID
    number: str
    sealed_at: datetime
    commitments: tuple[str, ...]
    seal: str
    erased: tuple[ErasedDocument, ...] | msgspec.UnsetType = msgspec.UNSET


class PublishedCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case without text, address, position or reporter.

    `updated_at` is when a case that is not `open` any more was closed, merged, refused or cancelled.
    `community` and `grid` are empty if the case is not public, and only its program gets it.
    """

    number: str
    state: str
    open: bool
    category: str | None
    community: str
    grid: str
    lead: str | None
    reported_at: datetime
    updated_at: datetime
    due_at: datetime | None
    meaning: Meaning | UnsetType | None = UNSET


class PublishedCases(msgspec.Struct, frozen=True, kw_only=True):
    """Cases as they are published, newest first."""

    items: tuple[PublishedCase, ...]


class ListedReport(msgspec.Struct, frozen=True, kw_only=True):
    """One of a person's reports; `GetCase` has its contents."""

    case_id: UUID
    state: str
    confidential: bool = False


class PersonsOfCase(msgspec.Struct, frozen=True, kw_only=True):
    """The persons of a case whose names the caller may see.

    `with_contact` and `with_identity` say which other data the caller may see; see `RevealCasePersons`.
    """

    person_ids: tuple[UUID, ...]
    number: str
    community: str | None = None
    with_contact: bool = False
    with_identity: bool = False
    confidential: bool = False
    submitter_id: UUID | UnsetType = UNSET


class JoinedReport(msgspec.Struct, frozen=True, kw_only=True):
    """Another person's report that this person has joined 附议, or into which their report was merged.

    Cases to which they are a party are listed in the same way. `confidential` is true if their own report is
    confidential.
    """

    case_id: UUID
    number: str
    since: datetime
    confidential: bool = False


class OwnReports(msgspec.Struct, frozen=True, kw_only=True):
    """A page of a person's reports, newest first. The first page also lists all reports that they joined."""

    items: tuple[ListedReport, ...]
    joined: tuple[JoinedReport, ...]
    next_cursor: str | None
