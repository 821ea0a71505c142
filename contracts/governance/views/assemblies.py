"""Views of assemblies 居民会议 and the work that follows from decisions."""

from datetime import date, datetime
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.categories import Meaning
from contracts.changes import Departure
from contracts.governance.views.actions import DecisionAction
from contracts.governance.views.rules import Counts, Electorate, Judged


class AssemblyState(StrEnum):
    """The state of an assembly."""

    CONVENED = "convened"  # 已召集
    ADJOURNED = "adjourned"  # 已改期
    OPEN = "open"  # 会议中
    CLOSED = "closed"  # 已闭会
    PUBLISHED = "published"  # 结果公示中
    CERTIFIED = "certified"  # 已确认
    CANCELLED = "cancelled"  # 已取消


class Seat(StrEnum):
    """Why somebody is a member of the representative assembly."""

    REPRESENTATIVE = "representative"  # 居民代表
    COMMITTEE = "committee"  # 不是居民代表的居委会成员


class AssemblyMember(msgspec.Struct, frozen=True, kw_only=True):
    """A member of the representative assembly. `POST /people/names` returns the name."""

    person_id: UUID
    seat: Seat


class RegisterEntry(AssemblyMember, frozen=True, kw_only=True):
    """A member's entry in the register. `vote_id` is the latest election that gave them a seat.

    A representative who is also on the residents' committee (`on_committee`) counts once, as a
    representative. A member stays until somebody other than `leaving_by` confirms the removal.
    """

    added_at: datetime
    removed_at: datetime | None = None
    vote_id: UUID | None = None
    on_committee: bool = False
    added_by: UUID | msgspec.UnsetType = msgspec.UNSET
    leaving_by: UUID | msgspec.UnsetType = msgspec.UNSET
    leaving_since: datetime | msgspec.UnsetType = msgspec.UNSET


class RepresentativeRegister(msgspec.Struct, frozen=True, kw_only=True):
    """居民代表名册: the members of a community's representative assembly, and those who were removed.

    `departures` has the members who have died or left. They keep their seats until they are removed.
    """

    members: tuple[RegisterEntry, ...]
    former: tuple[RegisterEntry, ...]
    departures: dict[UUID, Departure] | msgspec.UnsetType = msgspec.UNSET


class Entitled(msgspec.Struct, frozen=True, kw_only=True):
    """The source of the number entitled to attend.

    `registered` has the numbers of the register or the roster, and is null if there is none. `reason` says
    why other numbers were typed. `earlier` has the number entitled before each correction.
    """

    electorate: Electorate
    registered: Counts | None = None
    reason: str | None = None
    earlier: tuple[int, ...] = ()


class AssemblyMinutes(msgspec.Struct, frozen=True, kw_only=True):
    """One version of the minutes 会议记录."""

    text: str
    written_at: datetime


class AppraisedMember(msgspec.Struct, frozen=True, kw_only=True):
    """A member of the residents' committee, and the votes for each grade 称职、基本称职、不称职.

    `has_failed` is set if more than half of those present found the member not competent.
    """

    name: str
    competent: int
    basically_competent: int
    incompetent: int
    has_failed: bool | msgspec.UnsetType = msgspec.UNSET


class Appraisal(msgspec.Struct, frozen=True, kw_only=True):
    """民主评议: one version of an assembly's appraisal of the committee; a correction has a `reason`.

    A version without `members` withdraws the appraisal. `by_district` is false if supervisors recorded it,
    and absent if the community's staff did; such a version ends no office.
    """

    members: tuple[AppraisedMember, ...]
    recorded_at: datetime
    reason: str | None = None
    by_district: bool | msgspec.UnsetType = msgspec.UNSET


class AssemblyRecord(msgspec.Struct, frozen=True, kw_only=True):
    """What only the community's staff see of an assembly.

    `members` is the register as it stood at the notice. `signed_in` has the persons in the order of their
    arrival. The last of `minutes` is in force. `departures` has the members who have died or left, until
    the assembly closes. `actions` are the caller's steps.
    """

    members: tuple[AssemblyMember, ...]
    signed_in: tuple[UUID, ...]
    minutes: tuple[AssemblyMinutes, ...]
    actions: tuple[DecisionAction, ...]
    departures: dict[UUID, Departure] | msgspec.UnsetType = msgspec.UNSET


class AssemblyReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The state of an assembly after a command."""

    assembly_id: UUID
    state: AssemblyState
    version: int


class EarlierHands(msgspec.Struct, frozen=True, kw_only=True):
    """A show of hands before it was corrected, with the correction's time, reason and objection."""

    present: int
    yes: int
    no: int
    abstain: int
    passed: bool
    decided_by: str
    corrected_at: datetime
    reason: str
    objection_id: UUID | None = None


class PointView(msgspec.Struct, frozen=True, kw_only=True):
    """A point of the agenda and its result.

    `decided_by` gives the deciding inequality with the values of both sides: `2y > p: 74 > 61`. `passed` is
    null until the point has been voted on. `earlier` lists the numbers before each correction.
    `doubted_subjects` lists subjects that require a hearing and that the question may concern, although no
    hearing was held.
    """

    point_id: UUID
    question: str
    topic_id: UUID | None
    yes: int | None
    no: int | None
    abstain: int | None
    passed: bool | None
    decided_by: str | None
    inequalities: tuple[Judged, ...]
    resolution: str | None
    owner: str | None
    due_on: date | None
    earlier: tuple[EarlierHands, ...] = ()
    topic_subject: str | None = None
    doubted_subjects: tuple[str, ...] = ()


class AssemblyObjectionView(msgspec.Struct, frozen=True, kw_only=True):
    """An anonymous objection to the result, and its answer."""

    objection_id: UUID
    at: datetime
    text: str
    answer: str | None
    upheld: bool | None = None


class AssemblySummary(msgspec.Struct, frozen=True, kw_only=True):
    """An assembly in a list. `present` is null until attendance was recorded.

    `held_at` is the time in the notice, and `opened_at` when the sitting really began. `open_steps` are the
    steps that residents can take now.
    """

    assembly_id: UUID
    community: str
    title: str
    state: AssemblyState
    rule: str
    rule_hash: str
    sitting: int
    convened_at: datetime
    held_at: datetime
    venue: str
    present: int | None
    published_at: datetime | None
    certifiable_from: datetime | None
    opened_at: datetime | None = None
    open_steps: tuple[str, ...] = ()


class WorkView(msgspec.Struct, frozen=True, kw_only=True):
    """An action that was decided, and its case. `origin` is the kind of the decision, `origin_id` its id.

    `number` and `case_state` are null until intake has created the case.
    """

    case_id: UUID
    resolution_id: UUID
    origin: str
    origin_id: UUID
    community: str
    grid: str
    category: str
    text: str
    due_on: date | None
    certified_at: datetime
    number: str | None
    case_state: str | None
    moved_at: datetime | None
    done: bool
    meaning: Meaning | msgspec.UnsetType = msgspec.UNSET


class WorkOfCases(msgspec.Struct, frozen=True, kw_only=True):
    """The work items from which cases were created. `assemblies` maps agenda points to their assemblies."""

    items: tuple[WorkView, ...]
    assemblies: dict[UUID, UUID] = {}


class WorkPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of decided work, newest first."""

    items: tuple[WorkView, ...]
    next_cursor: str | None


class AssemblyView(AssemblySummary, frozen=True, kw_only=True):
    """An assembly as it is published. `signed_in` is how many of those present signed in by name.

    The last of `appraisals` is in force.
    """

    counts: Counts
    agenda: tuple[PointView, ...]
    objections: tuple[AssemblyObjectionView, ...]
    reason: str | None
    work: tuple[WorkView, ...]
    entitled: Entitled | None = None
    signed_in: int = 0
    appraisals: tuple[Appraisal, ...] = ()


class AssemblyPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of assemblies, newest first."""

    items: tuple[AssemblySummary, ...]
    next_cursor: str | None
