"""待办: everything that waits for a member of staff, as one list."""

from datetime import datetime, timedelta
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Meaning
from contracts.limits import Cursor, described, limited
from contracts.vocabulary import Name

# The law sets no limits; these are the system's own. A slip is corrected by its author alone.
TO_CONFIRM_ENDING, TO_CORRECT_SLIP = timedelta(days=7), timedelta(days=1)
TO_CORRECT_REPORT = timedelta(days=7)


class TodoKind(StrEnum):
    """What is to be done. A matter of several kinds is listed under the one that comes first here."""

    # The subject is a case.
    TRIAGE = "triage"  # 分类: a report to classify
    DANGER = "danger"  # 险情: a dispatched danger to confirm or dismiss
    HELP = "help"  # 求助: a home in an incident where somebody needs help
    UNHEARD = "unheard"  # a recording to write down
    RELEASE = "release"  # words that wait for a decision on who reads them
    ERASURE = "erasure"  # a proposal to black something out
    CHECK = "check"  # 核查
    VISIT = "visit"  # 回访
    REDACTION = "redaction"  # 转办稿: a confidential report that departments need a version of
    CALL_BACK = "call_back"  # a caller to ask whether their merged report is fixed
    TIME_CLAIM = "time_claim"  # a claimed time of completion to rule on
    QUESTION = "question"  # a question that the reporter has not answered
    APPLICATION = "application"  # 核对材料: an application whose papers wait
    CONFERENCE = "conference"  # 联席会议: a case that waits for the joint conference
    TICKET_REPLY = "ticket_reply"  # 答复市平台: a ticket with a result whose reply nobody has confirmed
    TICKET = "ticket"  # 12345工单: a ticket whose reply to the city is due within a day
    ARCHIVE = "archive"  # 归档
    # The subject is an order, or a supervised case that has none.
    APPROVAL = "approval"  # 审批: a request for an extension or a suspension
    REDIRECT = "redirect"  # 改派: a returned or recalled order
    REVIEW = "review"  # 审核: an answer that waits for the reader's approval
    ORDER = "order"  # 工单: an order of the reader's department, community or company
    SUPERVISION = "supervision"  # 督办
    UNATTENDED = "unattended"  # 无人接单: an order of a unit that has neither an account nor software
    UNSIGNED = "unsigned"  # an order that nobody has signed for in time
    OVERDUE = "overdue"  # 催办: a late order
    # The subject is a case.
    HANDED_OVER = "handed_over"  # 交接: a case that a colleague has handed over
    # The subject is an incident, or a recurring problem.
    INCIDENT_PROPOSAL = "incident_proposal"  # a burst of reports to confirm or dismiss
    INCIDENT_UPDATE = "incident_update"  # residents have had no recent update
    INCIDENT_END = "incident_end"  # its order is completed, and nobody has ended it
    INCIDENT_OBJECTION = "incident_objection"  # a household says that it is not restored
    ROLL_CALL_START = "roll_call_start"  # it is open, and has no roll call
    ROLL_CALL = "roll_call"  # `count` people are not reached, of whom `not_home` did not open
    PROBLEM = "problem"  # 反复问题 that waits for the joint conference
    # The subject is the watch, errand, update, request, canvass or change of that name.
    WATCH = "watch"  # a watch whose alarm is raised
    ERRAND = "errand"  # 代办
    REGISTER_UPDATE = "register_update"  # 居民变动
    DATA_REQUEST = "data_request"  # a resident's request about their data
    CANVASS = "canvass"  # 排查 that is overdue; `count` households are left
    PHONE = "phone"  # 号码核实: `count` changed numbers to verify, in one row
    # The subject is the code of a grid.
    VACANT_GRID = "vacant_grid"  # a grid without a worker; `count` visits are overdue, if any
    UNATTENDED_GRID = "unattended_grid"  # a grid in which `count` visits are overdue
    # The subject is a delegated task 委托事项.
    TASK = "task"
    TASK_DISPUTE = "task_dispute"  # a disputed task to rule on
    # The subject is the decision of that name, and `state` is its state.
    TOPIC = "topic"
    HEARING = "hearing"
    SMALL_HEARING = "small_hearing"
    VOTE = "vote"
    ASSEMBLY = "assembly"
    ELECTION = "election"  # `count` objections and complaints to answer
    # The subject is an election.
    COMMITTEE_HANDOVER = "committee_handover"  # 工作移交: the new committee has yet to receive `count` items
    COMMITTEE_SUPERVISORS = "committee_supervisors"  # an assembly has yet to choose the term's supervisors
    COMMITTEE_APPRAISAL = "committee_appraisal"  # 民主评议: the yearly appraisal is due
    COMMITTEE_ENDING = "committee_ending"  # 确认离任: the end of a post waits for a second person
    # The subject is a community.
    SEAT_ENDING = "seat_ending"  # the removal of supervisors or representatives waits for a second person
    # The subject is a period, as `2026-4`, or `2026-0` for the year.
    REPORT_CORRECTION = "report_correction"  # 更正居务报告: the ledger differs from the posted report
    # The operator's.
    SETUP = "setup"  # 开通: the checklist is unfinished
    VACANT_CENTRE = "vacant_centre"  # the subject is a community that has other staff, but no clerk
    VACANT_INSPECTOR = "vacant_inspector"  # nobody can stand in for a dispatcher who is barred from a case
    PARKED = "parked"  # the subject is a service, which has `count` parked messages


class Todo(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A matter that waits for the caller.

    `key` identifies the matter: it is the id of the case for a case and its orders. `subject_id` identifies
    what the `kind` is about. `also` has the matter's other kinds.

    `title` is the beginning of somebody's own words, and empty if there are none that the caller may read.
    `state` is that of the subject. `since` is when it began to wait, and `late` is true once `due_at` has
    passed. `count` is the number of attempts at a call, or else of the things that the row stands for.

    `case_due_at` is the limit of an open case's present step, by which the figures count it as overdue. Only
    dispatchers, inspectors and the hotline get it. `city_due_at` is the deadline of the city's 12345
    platform; `due_at` is that time if it is the earlier one.

    `danger`, `certain`, `danger_denied`, `resembles_danger` and `confidential` are as in a case. `urged` is
    true if an order has been urged. `held_by` is the name of a colleague who is working on a report now,
    or to whom an order is assigned.
    `change` is the kind of an update to the register.
    An order of the reader's unit is with the colleague `assignee`, the `crew` or the community `passed_to`.
    It is `rework` 重办 if the case has come back, or its draft was sent back.
    `is_incident` marks an incident's main case, whose `grid` lies in only one of the incident's `places`.
    """

    key: str
    kind: TodoKind
    subject_id: str
    title: str
    since: datetime
    late: bool
    danger: bool
    confidential: bool
    also: tuple[TodoKind, ...] = ()
    case_id: UUID | None = None
    order_id: UUID | None = None
    number: str | None = None
    state: str | None = None
    category: str | None = None
    meaning: Meaning | UnsetType = UNSET
    community: str | None = None
    grid: str | None = None
    department: str | None = None
    address: str | None = None
    due_at: datetime | None = None
    case_due_at: datetime | None = None
    city_due_at: datetime | None = None
    count: int | None = None
    certain: bool = False
    danger_denied: bool = False
    resembles_danger: bool = False
    urged: bool = False
    held_by: str | None = None
    change: str | None = None
    is_incident: bool = False
    not_home: int | None = None
    assignee: UUID | None = None
    crew: str | None = None
    passed_to: str | None = None
    rework: bool = False


class TodoCount(msgspec.Struct, frozen=True, kw_only=True):
    """How many matters of a kind wait, and how many of them are overdue."""

    kind: TodoKind
    waiting: int
    late: int


class TodoPage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of the caller's to-dos: dangers first, then by due time, then the oldest.

    `counts` covers all pages and all kinds that have something waiting, whatever `kind` was asked for.
    `missing` names the services that did not answer, whose to-dos are neither listed nor counted.
    `next_cursor` is None on the last page. `names` has the name of every code of the page.
    """

    items: tuple[Todo, ...]
    counts: tuple[TodoCount, ...]
    missing: tuple[str, ...]
    next_cursor: str | None
    names: dict[str, Name]


class TodoFilter(msgspec.Struct, frozen=True, kw_only=True):
    """Which to-dos to list."""

    kind: (
        Annotated[str, limited(minLength=1, maxLength=600), described("Kinds, separated by commas.")] | None
    ) = None
    cursor: Cursor | None = None
    limit: Annotated[int, limited(minimum=0, maximum=100), described("0 returns only the counts.")] = 50
