"""Queries about cases, their files and exports, the figures and the archive's log."""

from datetime import date, datetime
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.intake.views.automatic import AutomaticCases, AutomaticDispatch
from contracts.intake.views.cases import (
    CaseExcerpts,
    CasePage,
    CaseView,
    EvidenceListing,
    HandledCases,
    NearbyCases,
    OwnReports,
    PageOrder,
    PersonsOfCase,
    PublishedCases,
    ReporterToCall,
    SealView,
    Timeline,
    TriagePage,
)
from contracts.intake.views.danger import DangerRules, DangerRulesView, DangerTrial, DutyList, OpenDangers
from contracts.intake.views.exports import ExportChunk, ExportView, ReportedSince, ReportedUntil
from contracts.intake.views.figures import Figures, LogHead, LogLeaves, Overview, Ranking, Workload
from contracts.intake.views.nearby import MatterFollowing, PublicCategories, PublicMatters
from contracts.intake.views.notes import EarlierCases, Notes, ReadyReplies
from contracts.intake.views.review import CaseTotals, FigureRows, ProcedureCounts, StepActors
from contracts.limits import (
    MAX_TEXT_LENGTH,
    Code,
    Cursor,
    PageSize,
    Search,
    Street,
    Version,
    described,
    limited,
    one_of,
)
from contracts.rpc import Query
from contracts.vocabulary import Evidence

_FirstDay = Annotated[date, described("The first day; by default half a year before the last.")]
_DayAfter = Annotated[date, described("The day after the last one; tomorrow by default.")]
_EverIn = Annotated[
    Code, described("A community or a grid where the case is, or was before a reorganisation.")
]
_CutOn = Annotated[date, described("Count each grid for the community that it belonged to on this day.")]
Related = Annotated[bool, described("After the exact matches of `q`, list related cases, the closest first.")]
WithoutPrivate = Annotated[
    bool,
    described("`q` may name somebody: find a private matter other than an application by its number only."),
]


class IntakeQuery[A](Query[A]):
    """A query that intake answers."""

    service: ClassVar[str] = "intake"


class GetCase(IntakeQuery[CaseView]):
    """A case that the caller may see. `min_version` waits up to two seconds for that version."""

    method: ClassVar[str] = "get_case"
    case_id: UUID
    min_version: Version | None = None


class ListCases(IntakeQuery[CasePage]):
    """A page of the cases that the caller may see, newest first unless `order` says otherwise."""

    method: ClassVar[str] = "list_cases"
    state: Code | None = None
    community: Code | None = None
    grid: Code | None = None
    category: Annotated[Code, described("A category, or a group of any level.")] | None = None
    lead: Code | None = None
    mine: bool = False
    archivable: Annotated[bool, described("Closed, and the archivist can archive it now.")] = False
    handed_over: Annotated[bool, described("Handed over to you, and not archived yet.")] = False
    q: Search | None = None
    since: ReportedSince | None = None
    until: ReportedUntil | None = None
    order: PageOrder | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20
    ever_in: _EverIn | None = None
    confidential: Annotated[bool, described("Only confidential cases, or only the others.")] | None = None
    to_redact: Annotated[bool, described("Confidential, with a department, and not redacted yet.")] = False
    follow_up: Annotated[
        bool, described("Waiting for your check or return visit, or for you as a stand-in.")
    ] = False
    time_claimed: Annotated[bool, described("With a `time_claim` that waits for a ruling.")] = False
    unheard: Annotated[
        bool, described("For dispatchers: open, with a recording that nobody has written down.")
    ] = False
    live_danger: Annotated[
        bool, described("A danger to life that is more than suspected, and that no department has answered.")
    ] = False
    street: Street | None = None
    related: Related = False
    without_private: WithoutPrivate = False


class FindCalls(IntakeQuery[CasePage]):
    """The latest fifty cases of the hotline that contain the words `q`, or that one of `callers` reported.

    A clerk finds the cases of their community instead. A search by caller finds a case only if staff took it
    and it is not confidential.
    """

    method: ClassVar[str] = "find_calls"
    q: Search
    callers: tuple[UUID, ...] = ()
    related: Related = False
    without_private: WithoutPrivate = False


class ListOwnReports(IntakeQuery[OwnReports]):
    """A page of up to a hundred of the caller's reports."""

    method: ClassVar[str] = "own_reports"
    cursor: Cursor | None = None


class ListWithheldCases(IntakeQuery[tuple[UUID, ...]]):
    """The ids of the caller's private cases that this session may not open, as on a shared phone.

    The gateway uses them to filter its answers, and never sends them to a client.
    """

    method: ClassVar[str] = "withheld_cases"


class ListTriage(IntakeQuery[TriagePage]):
    """The reports that await classification, with suggested categories and similar cases.

    Reports in which a danger to life is certain come first, then those in which it is only possible. The
    other reports follow, oldest first or, with `order=due`, earliest due first.
    """

    method: ClassVar[str] = "list_triage"
    community: Code | None = None
    grid: Code | None = None
    since: ReportedSince | None = None
    until: ReportedUntil | None = None
    order: Annotated[str, one_of("oldest", "due")] | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20
    q: Search | None = None
    category: Annotated[Code, described("The category that the reporter has named.")] | None = None
    street: Street | None = None


class ListDangers(IntakeQuery[OpenDangers]):
    """The dangers to life that no dispatcher has confirmed or dismissed, including dispatched ones."""

    method: ClassVar[str] = "list_dangers"


class GetAutomaticDispatch(IntakeQuery[AutomaticDispatch]):
    """Whether reports are dispatched automatically.

    The answer also gives, for each precision, the share of reports that would be dispatched automatically.
    """

    method: ClassVar[str] = "automatic_dispatch"


class ListAutomaticCases(IntakeQuery[AutomaticCases]):
    """The cases that were last dispatched automatically, and which of them were corrected."""

    method: ClassVar[str] = "automatic_cases"


class GetDutyList(IntakeQuery[DutyList]):
    """The duty list 值班表: who is alerted, and after how long, if no rescuer has signed for a danger."""

    method: ClassVar[str] = "duty_list"


class GetDangerRules(IntakeQuery[DangerRulesView]):
    """The rules by which dangers are recognised: those in force, or the version with this `number`."""

    method: ClassVar[str] = "danger_rules"
    number: Version | None = None


class TryDangerRules(IntakeQuery[DangerTrial]):
    """Test whether a text counts as a danger, using `rules` or else the rules in force."""

    method: ClassVar[str] = "try_danger_rules"
    text: Annotated[str, limited(minLength=1, maxLength=MAX_TEXT_LENGTH)]
    rules: DangerRules | None = None


class ListExcerpts(IntakeQuery[CaseExcerpts]):
    """Excerpts of up to a hundred cases, for lists of related items such as work orders."""

    method: ClassVar[str] = "case_excerpts"
    case_ids: tuple[UUID, ...]


class ListNearbyCases(IntakeQuery[NearbyCases]):
    """Open cases of the last 30 days that may duplicate the one you are about to report.

    They are events and components within 300 m (in the same grid if either position is unknown), with the
    same category or one that the text suggests. Of other people's cases, a resident gets public matters only.
    """

    method: ClassVar[str] = "nearby_cases"
    category: Code | None = None
    longitude_deg: Annotated[float, limited(minimum=-180, maximum=180)] | None = None
    latitude_deg: Annotated[float, limited(minimum=-90, maximum=90)] | None = None
    grid: Code | None = None
    text: Annotated[str, limited(maxLength=400)] | None = None


class ListPublicMatters(IntakeQuery[PublicMatters]):
    """The public matters of a `grid`, else of a `community`, else of the district.

    The gateway derives `grid` and `community` from `place`.
    """

    method: ClassVar[str] = "public_matters"
    place: Annotated[Code, described("A community or a grid; a building stands for its grid.")] | None = None
    community: Code | None = None
    grid: Code | None = None


class GetPublicMatter(IntakeQuery[PublicMatters]):
    """One public matter, as a list of one item.

    For a merged report, the answer is the matter into which the report was merged.
    """

    method: ClassVar[str] = "public_matter"
    case_id: UUID


class GetMatterFollowing(IntakeQuery[MatterFollowing]):
    """Whether you have reported, support or follow a public matter, and may urge it."""

    method: ClassVar[str] = "matter_following"
    case_id: UUID


class GetPublicCategories(IntakeQuery[PublicCategories]):
    """The categories whose cases anybody may see."""

    method: ClassVar[str] = "public_categories"


class GetTimeline(IntakeQuery[Timeline]):
    """The timeline of a case."""

    method: ClassVar[str] = "case_timeline"
    case_id: UUID


class GetSeal(IntakeQuery[SealView]):
    """The seal of an archived case."""

    method: ClassVar[str] = "case_seal"
    case_id: UUID


class ListNotes(IntakeQuery[Notes]):
    """The internal notes on a case, for the staff of the district and of its place, latest first."""

    method: ClassVar[str] = "notes_on_case"
    case_id: UUID


class ListReplies(IntakeQuery[ReadyReplies]):
    """Your own ready-made replies and those of the district."""

    method: ClassVar[str] = "ready_replies"


class ListEarlierCases(IntakeQuery[EarlierCases]):
    """Earlier cases at the same place, and by the same reporter if you may know who the reporter is."""

    method: ClassVar[str] = "earlier_cases"
    case_id: UUID


class GetReporterToCall(IntakeQuery[ReporterToCall]):
    """The reporter to contact for a case's return visit."""

    method: ClassVar[str] = "reporter_to_call"
    case_id: UUID


class GetReporterInDanger(IntakeQuery[ReporterToCall]):
    """The reporter of a danger to life that no department has answered."""

    method: ClassVar[str] = "reporter_in_danger"
    case_id: UUID


class GetCallerWithQuestion(IntakeQuery[ReporterToCall]):
    """A reporter who may have no way to read a question, while it is open."""

    method: ClassVar[str] = "caller_with_question"
    case_id: UUID


class GetReporterForDepartment(IntakeQuery[ReporterToCall]):
    """The reporter of a case that the caller's department handles.

    `department_name` is the department's Chinese name, by which a complaint about the department is
    recognised.
    """

    method: ClassVar[str] = "reporter_for_department"
    case_id: UUID
    department_name: str


class GetCasePersons(IntakeQuery[PersonsOfCase]):
    """The applicant, the parties or the petitioner of a case.

    `department_name` means the same as in `GetReporterForDepartment`.
    """

    method: ClassVar[str] = "case_persons"
    case_id: UUID
    department_name: str = ""


class GetCaseForDepartment(IntakeQuery[CaseView]):
    """A case, for the lead department and the co-handlers."""

    method: ClassVar[str] = "case_for_department"
    case_id: UUID


class FindHandledCases(IntakeQuery[HandledCases]):
    """Search the cases that the caller's department handles; returns the newest thousand matches.

    If `unfinished` is true, cases that are closed or set aside are left out.
    """

    method: ClassVar[str] = "handled_cases"
    q: Search
    unfinished: bool = False
    without_private: WithoutPrivate = False


class GetEvidence(IntakeQuery[Evidence]):
    """The reference of a file that the caller may see."""

    method: ClassVar[str] = "evidence_of"
    case_id: UUID
    media_id: UUID


class ListEvidence(IntakeQuery[EvidenceListing]):
    """The evidence of a case, for callers who may see the files."""

    method: ClassVar[str] = "evidence_listing"
    case_id: UUID


class GetExport(IntakeQuery[ExportView]):
    """The state of one of the caller's own exports."""

    method: ClassVar[str] = "export_state"
    export_id: UUID


class GetExportChunk(IntakeQuery[ExportChunk]):
    """A part of an export's file; the first has the number 0."""

    method: ClassVar[str] = "export_chunk"
    export_id: UUID
    number: int


class GetFigures(IntakeQuery[Figures]):
    """All figures for each group in a scope, from `since` up to, not including, `until`.

    The groups of `street` are today's streets, and the communities that have none. A case whose place is only
    known above the scope's level counts in a group with that place's code, or in `unknown`.
    `satisfaction` counts return visits, and `overall_satisfaction` also the ratings of merged reports.
    """

    method: ClassVar[str] = "figures"
    scope: Annotated[str, one_of("district", "community", "department", "category", "street")] = "district"
    since: _FirstDay | None = None
    until: _DayAfter | None = None
    cut_on: _CutOn | None = None


class RankCommunities(IntakeQuery[Ranking]):
    """The communities ranked by one rate; those below the minimum volume have no rank."""

    method: ClassVar[str] = "ranking"
    figure: Annotated[str, one_of("completion", "reporting")] = "completion"
    since: _FirstDay | None = None
    until: _DayAfter | None = None
    minimum_volume: Annotated[int, limited(minimum=0, maximum=1_000_000)] = 10


class GetWorkload(IntakeQuery[Workload]):
    """How many cases were reported and closed in a period, and how many were open and late at its end.

    The counts are given for each community and each department. If the period has not ended, the open and
    late cases are counted as of now.
    """

    method: ClassVar[str] = "workload"
    since: Annotated[date, described("The first day; by default a week before `until`.")] | None = None
    until: _DayAfter | None = None


class GetProcedureCounts(IntakeQuery[ProcedureCounts]):
    """Count the disputes, backlog petitions and applications reported from `since` to before `until`.

    Confidential cases are included in the district's counts, but not in the counts of a `community`. The
    period has 366 days at most.
    """

    method: ClassVar[str] = "get_procedure_counts"
    since: date
    until: date
    community: Code | None = None


class CountReportedCases(IntakeQuery[CaseTotals]):
    """How many cases the public rates of a period are based on, and what has become of those cases."""

    method: ClassVar[str] = "case_totals"
    since: date
    until: date


class ListFigureRows(IntakeQuery[FigureRows]):
    """Each case's contribution to the public figures, for a period of at most 31 days."""

    method: ClassVar[str] = "figure_rows"
    since: date
    until: date


class ListStepActors(IntakeQuery[StepActors]):
    """The staff who took the steps of a case."""

    method: ClassVar[str] = "step_actors"
    case_id: UUID


class GetOverview(IntakeQuery[Overview]):
    """The current and late cases at each step, and the results of the last six months."""

    method: ClassVar[str] = "overview"
    community: Annotated[Code, described("Only this community; its own staff may ask too.")] | None = None
    street: Annotated[Code, described("Only this street; its office may ask too.")] | None = None


class GetLogHead(IntakeQuery[LogHead]):
    """The signed head of the archive's log."""

    method: ClassVar[str] = "log_head"


class ListLogLeaves(IntakeQuery[LogLeaves]):
    """The leaves of the archive's log from the index `since` on."""

    method: ClassVar[str] = "log_leaves"
    since: Annotated[int, limited(minimum=0, maximum=2**53)] = 0
    limit: Annotated[int, limited(minimum=1, maximum=1_000)] = 100


class ReferenceCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The numbers of mirrored records. A new cell is ready once all are above zero."""

    places: int
    categories: int
    departments: int
    years: int


class CountReferences(IntakeQuery[ReferenceCounts]):
    """Count the mirrored places, categories, departments and calendar years."""

    method: ClassVar[str] = "reference_counts"


class OpenCases(msgspec.Struct, frozen=True, kw_only=True):
    """The number of open cases, in total and by category, grid and lead department."""

    total: int
    categories: dict[str, int]
    grids: dict[str, int]
    departments: dict[str, int]


class CountOpenCases(IntakeQuery[OpenCases]):
    """Count the open cases that a change of reference data or a reorganisation would affect."""

    method: ClassVar[str] = "open_cases"


class ListPublishedCases(IntakeQuery[PublishedCases]):
    """The public data of cases, newest first, selected by numbers, by ids or by period."""

    method: ClassVar[str] = "published_cases"
    numbers: tuple[str, ...] = ()
    case_ids: tuple[UUID, ...] = ()
    since: datetime | None = None
    until: datetime | None = None
    categories: tuple[str, ...] = ()
    open: bool | None = None
    offset: Annotated[int, limited(minimum=0)] = 0
    limit: Annotated[int, limited(minimum=1, maximum=1_000)] = 1_000
