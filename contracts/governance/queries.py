"""Queries about the conference, topics, hearings, assemblies, tasks, rules, votes and funds."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.governance.commands.tasks import ReleaseTaskNames
from contracts.governance.views.assemblies import (
    AssemblyPage,
    AssemblyRecord,
    AssemblyView,
    RepresentativeRegister,
    WorkOfCases,
    WorkPage,
)
from contracts.governance.views.community_reports import CivicSummary, CommunityReports, Quarter, Year
from contracts.governance.views.conference import Agenda, MeetingResults, ResolutionTexts
from contracts.governance.views.courtyard import (
    ConsultationAnswers,
    ConsultationPage,
    ConsultationView,
    SmallHearingPage,
    SmallHearingView,
)
from contracts.governance.views.elections import Mandates
from contracts.governance.views.funds import Accounts, Balances, CivicEffects
from contracts.governance.views.hearings import Draw, HearingActions, HearingPage, HearingView, Registrations
from contracts.governance.views.paper import Slips
from contracts.governance.views.privacy import OwnHome, OwnStatements, OwnVotes
from contracts.governance.views.rules import Counts, DecisionRules, Verdict
from contracts.governance.views.tasks import EntryList, OwnTask, OwnTasks, TaskBurdens, TaskPage
from contracts.governance.views.topics import (
    MatterTitles,
    Subjects,
    TopicActions,
    TopicCourse,
    TopicPage,
    TopicView,
)
from contracts.governance.views.votes import (
    Audience,
    BundlePart,
    BundleView,
    Entitlements,
    Objections,
    VoteActions,
    VotePage,
    VoteTitles,
    VoteView,
)
from contracts.limits import Code, Cursor, PageSize, Search, limited
from contracts.registry.events import ReorganisationInForce
from contracts.rpc import Query


class GovernanceQuery[A](Query[A]):
    """A query that governance answers."""

    service: ClassVar[str] = "governance"


class CommunityList[A](GovernanceQuery[A]):
    """A page of a public list, newest first, of one community or of all."""

    community: Code | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class GetAgenda(GovernanceQuery[Agenda]):
    """The items that wait for a joint conference, and the conferences.

    A committee gets the meetings that concern its community, with its own items and replies.
    """

    method: ClassVar[str] = "agenda"


class ListMeetingResults(GovernanceQuery[MeetingResults]):
    """The published results of joint conferences."""

    method: ClassVar[str] = "meeting_results"


class GetResolutionTexts(GovernanceQuery[ResolutionTexts]):
    """What the joint conference has resolved, for the timelines of its cases."""

    method: ClassVar[str] = "resolution_texts"
    resolution_ids: tuple[UUID, ...]


class ListSubjects(GovernanceQuery[Subjects]):
    """The subjects that a topic can have."""

    method: ClassVar[str] = "subjects"


class FindDoubtedSubjects(GovernanceQuery[Subjects]):
    """The subjects that a question seems to be about, if they need a hearing or the owners' vote."""

    method: ClassVar[str] = "find_doubted_subjects"
    text: Annotated[str, limited(maxLength=6_000)]
    subject: Code | None = None


class ListTopics(CommunityList[TopicPage]):
    """The topics that were admitted."""

    method: ClassVar[str] = "topics"


class GetTopic(GovernanceQuery[TopicView]):
    """A topic that was admitted."""

    method: ClassVar[str] = "topic"
    topic_id: UUID


class GetTopicCourse(GovernanceQuery[TopicCourse]):
    """The published proceedings on a topic, and the work that they have led to."""

    method: ClassVar[str] = "topic_course"
    topic_id: UUID


class GetMatterTitles(GovernanceQuery[MatterTitles]):
    """The titles of matters other than votes. The gateway takes their ids from the caller's messages."""

    method: ClassVar[str] = "matter_titles"
    ids: tuple[UUID, ...]


class ListTopicActions(GovernanceQuery[TopicActions]):
    """The actions that the caller may take on a topic."""

    method: ClassVar[str] = "topic_actions"
    topic_id: UUID


class ListTopicsOfCommunity(GovernanceQuery[TopicPage]):
    """Every topic of the caller's community, including those not admitted."""

    method: ClassVar[str] = "topics_of_community"
    community: Code
    cursor: Cursor | None = None
    limit: PageSize = 20


class ListHearings(CommunityList[HearingPage]):
    """The hearings that have been announced."""

    method: ClassVar[str] = "hearings"


class ListHearingDrafts(GovernanceQuery[HearingPage]):
    """The hearings of the caller's community that have not been announced yet."""

    method: ClassVar[str] = "hearing_drafts"
    cursor: Cursor | None = None
    limit: PageSize = 20


class GetHearing(GovernanceQuery[HearingView]):
    """A hearing that has been announced."""

    method: ClassVar[str] = "hearing"
    hearing_id: UUID


class ListHearingActions(GovernanceQuery[HearingActions]):
    """The steps that the caller may take on a hearing, with their unmet conditions."""

    method: ClassVar[str] = "hearing_actions"
    hearing_id: UUID


class ListConsultations(CommunityList[ConsultationPage]):
    """The consultations, with their results so far."""

    method: ClassVar[str] = "consultations"


class GetConsultation(GovernanceQuery[ConsultationView]):
    """A consultation with its result so far."""

    method: ClassVar[str] = "consultation"
    consultation_id: UUID


class ListConsultationAnswers(GovernanceQuery[ConsultationAnswers]):
    """Your own answer; for staff, the households that have answered."""

    method: ClassVar[str] = "consultation_answers"
    consultation_id: UUID


class ListSmallHearings(CommunityList[SmallHearingPage]):
    """The small hearings."""

    method: ClassVar[str] = "small_hearings"


class GetSmallHearing(GovernanceQuery[SmallHearingView]):
    """A small hearing with its record."""

    method: ClassVar[str] = "small_hearing"
    small_hearing_id: UUID


class GetDraw(GovernanceQuery[Draw]):
    """Everything that is needed to repeat the draw of a hearing's panel."""

    method: ClassVar[str] = "hearing_draw"
    hearing_id: UUID


class ListRegistrations(GovernanceQuery[Registrations]):
    """The registrations for a hearing. Organisers get all of them; anybody else gets only their own."""

    method: ClassVar[str] = "hearing_registrations"
    hearing_id: UUID


class ListAssemblies(CommunityList[AssemblyPage]):
    """The assemblies."""

    method: ClassVar[str] = "assemblies"


class GetRepresentatives(GovernanceQuery[RepresentativeRegister]):
    """居民代表名册: a community's register of representatives, by default your own."""

    method: ClassVar[str] = "representatives"
    community: str | None = None


class GetAssemblyRecord(GovernanceQuery[AssemblyRecord]):
    """The members, sign-ins and minutes of an assembly of your community."""

    method: ClassVar[str] = "assembly_record"
    assembly_id: UUID


class GetAssembly(GovernanceQuery[AssemblyView]):
    """An assembly with the work that it has led to."""

    method: ClassVar[str] = "assembly"
    assembly_id: UUID


class GetEntryList(GovernanceQuery[EntryList]):
    """The tasks that departments may give to residents' committees."""

    method: ClassVar[str] = "entry_list"


class ListTasks(CommunityList[TaskPage]):
    """The tasks that departments have given to residents' committees."""

    method: ClassVar[str] = "tasks"
    department: Code | None = None


class ListOwnTasks(GovernanceQuery[OwnTasks]):
    """The tasks of your department or community with their reports: open ones by due date, then the rest."""

    method: ClassVar[str] = "own_tasks"


class GetOwnTask(GovernanceQuery[OwnTask]):
    """A task of your department or community."""

    method: ClassVar[str] = "own_task"
    task_id: UUID


class CheckTaskRelease(GovernanceQuery[None]):
    """Check whether `ReleaseTaskNames` would be refused, without changing anything."""

    method: ClassVar[str] = "check_task_release"
    release: ReleaseTaskNames


class ListDisputedTasks(GovernanceQuery[OwnTasks]):
    """The disputed tasks that you rule on, without their reports. Those without a ruling come first."""

    method: ClassVar[str] = "disputed_tasks"


class GetTaskBurden(GovernanceQuery[TaskBurdens]):
    """What each department has asked of communities, from `since` to the day before `until`."""

    method: ClassVar[str] = "task_burden"
    since: date | None = None
    until: date | None = None


class ListDecidedWork(CommunityList[WorkPage]):
    """The work assigned as a result of decisions."""

    method: ClassVar[str] = "decided_work"


class FindDecidedWork(GovernanceQuery[WorkPage]):
    """The newest decided work that contains all words of `q`, of one community or of all."""

    method: ClassVar[str] = "find_decided_work"
    q: Search
    community: Code | None = None


class GetWorkOfCases(GovernanceQuery[WorkOfCases]):
    """The work items from which these cases were created. Cases that come from no decision are omitted."""

    method: ClassVar[str] = "work_of_cases"
    case_ids: tuple[UUID, ...]


class GetVoteTitles(GovernanceQuery[VoteTitles]):
    """The titles of votes, for the messages about them."""

    method: ClassVar[str] = "vote_titles"
    vote_ids: tuple[UUID, ...]


class ListDecisionRules(GovernanceQuery[DecisionRules]):
    """The decision rules that are in force on a day, today by default."""

    method: ClassVar[str] = "decision_rules"
    on: date | None = None


class JudgeCounts(GovernanceQuery[Verdict]):
    """The outcome that a rule gives for these counts."""

    method: ClassVar[str] = "rule_outcome"
    code: str
    counts: Counts


class ListVotes(GovernanceQuery[VotePage]):
    """A page of votes, newest first."""

    method: ClassVar[str] = "list_votes"
    community: Code | None = None
    state: Code | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20


class ListVotesForCaller(GovernanceQuery[VotePage]):
    """A page of your community's votes and of any others whose roll lists you, newest first."""

    method: ClassVar[str] = "votes_for_caller"
    cursor: Cursor | None = None
    limit: PageSize = 20


class ListOwnVotes(GovernanceQuery[OwnVotes]):
    """The votes whose roll lists the caller."""

    method: ClassVar[str] = "own_votes"


class ListOwnStatements(GovernanceQuery[OwnStatements]):
    """The topics, opinions at hearings and objections that the caller has written, and their answers.

    The gateway adds the caller's `homes`, for the answers that were given at the door.
    """

    method: ClassVar[str] = "own_statements"
    homes: tuple[OwnHome, ...] = ()


class GetVote(GovernanceQuery[VoteView]):
    """A vote as it is published."""

    method: ClassVar[str] = "get_vote"
    vote_id: UUID


class ListVoteActions(GovernanceQuery[VoteActions]):
    """The steps that the caller may take on a vote, with their unmet conditions."""

    method: ClassVar[str] = "vote_actions"
    vote_id: UUID


class ListEntitlements(GovernanceQuery[Entitlements]):
    """The entitlements that the caller can use in a vote."""

    method: ClassVar[str] = "entitlements"
    vote_id: UUID


class ListMandates(GovernanceQuery[Mandates]):
    """The mandates of a vote."""

    method: ClassVar[str] = "mandates"
    vote_id: UUID


class ListObjections(GovernanceQuery[Objections]):
    """The objections to a vote that the caller may read."""

    method: ClassVar[str] = "objections"
    vote_id: UUID


class ListSlips(GovernanceQuery[Slips]):
    """The paper ballots of a vote that were entered, and how many are settled."""

    method: ClassVar[str] = "slips"
    vote_id: UUID


class GetBundle(GovernanceQuery[BundleView]):
    """The digest, the size and the parts of a vote's signed bundle."""

    method: ClassVar[str] = "vote_bundle"
    vote_id: UUID
    audience: Audience


class GetBundlePart(GovernanceQuery[BundlePart]):
    """A part of a bundle's file; the first has the number 0."""

    method: ClassVar[str] = "vote_bundle_part"
    vote_id: UUID
    audience: Audience
    number: int


class ReferenceCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The numbers of mirrored records. A new cell is ready once all are above zero."""

    departments: int
    grids: int
    categories: int


class CountReferences(GovernanceQuery[ReferenceCounts]):
    """Count the mirrored departments, grids and categories."""

    method: ClassVar[str] = "reference_counts"


class ListBalances(GovernanceQuery[Balances]):
    """The work budget and the balance of each community."""

    method: ClassVar[str] = "balances"


class GetAccounts(GovernanceQuery[Accounts]):
    """A community's accounts in a year, this one by default. Payments to persons show their amount only."""

    method: ClassVar[str] = "accounts"
    code: Code
    year: Year | None = None
    cursor: Cursor | None = None
    limit: PageSize = 50


class GetBooks(GovernanceQuery[Accounts]):
    """A community's accounts with details of payments to persons, for its committees and for inspectors."""

    method: ClassVar[str] = "books"
    code: Code
    year: Year | None = None
    cursor: Cursor | None = None
    limit: PageSize = 50


class GetCivicSummary(GovernanceQuery[CivicSummary]):
    """A community's decisions, money and saved texts, for its report on a quarter or a year."""

    method: ClassVar[str] = "civic_summary"
    code: Code
    year: Year
    quarter: Quarter = 0


class ListCommunityReports(GovernanceQuery[CommunityReports]):
    """居务公开: a community's posted reports or, without `community`, all that are still on display.

    A report is on display for 15 days.
    """

    method: ClassVar[str] = "community_reports"
    community: Code | None = None


class GetCivicEffects(GovernanceQuery[CivicEffects]):
    """The effects of a reorganisation on community funds and on pending decisions."""

    method: ClassVar[str] = "civic_effects"
    event: ReorganisationInForce
