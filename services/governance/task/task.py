"""Tasks of departments for residents' committees, and the list of those that are allowed. Pure."""

import csv
from datetime import date, datetime, timedelta
from importlib import resources
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.local_time import to_local_day
from chassis.refusal import Conflict, Forbidden, Invalid
from contracts.governance.commands.tasks import ProposeTask, ReleaseTaskNames, ReportTaskDone
from contracts.governance.views.tasks import TaskDispute, TaskKind, TaskRelease, TaskReport, TaskRequest
from contracts.registry.views.canvasses import MAX_QUESTION_LENGTH, MAX_QUESTIONS
from contracts.vocabulary import Role
from services.governance.task.errors import NotOnEntryList
from services.wording import fit_text

MIN_TEXT_LENGTH, MAX_TEXT_LENGTH = 2, 5_000
MAX_FUNDING_FEN = 10**12
MONEY_WITHIN = timedelta(days=30)


class Entry(NamedTuple):
    """An item on the entry list, with the departments that may assign it."""

    code: str
    name_zh: str
    name_en: str
    departments: frozenset[str]
    basis: str


class Task(msgspec.Struct, frozen=True, kw_only=True):
    """A task that a committee has accepted.

    `paused` is true if the committee has paused the task, which it may do while the funding is overdue.
    """

    id: UUID
    department: str
    community: str
    item: str
    text: str
    due_on: date
    funding_fen: int
    proposed_at: datetime
    proposed_by: UUID
    funding_on: date | None = None
    paused: bool = False
    done_at: datetime | None = None
    reports: tuple[TaskReport, ...] = ()
    disputes: tuple[TaskDispute, ...] = ()
    disputed_at: datetime | None = None
    withdrawn_at: datetime | None = None
    request: TaskRequest | None = None
    canvass_id: UUID | None = None
    releases: tuple[TaskRelease, ...] = ()

    @property
    def money_due_on(self) -> date:
        """The date by which the funding is due."""
        return self.funding_on or to_local_day(self.proposed_at) + MONEY_WITHIN

    def compute_promised_fen(self, arrived_fen: int) -> int:
        """Return the funding that is owed in total. For a withdrawn task, that is only what has arrived."""
        return arrived_fen if self.withdrawn_at else self.funding_fen

    def is_late(self, arrived_fen: int, today: date) -> bool:
        """Return whether the funding is overdue and not yet fully paid."""
        return arrived_fen < self.compute_promised_fen(arrived_fen) and today > self.money_due_on


def propose(command: ProposeTask, *, department: str, by: UUID, now: datetime) -> Task:
    """准入审核: accept a task that is on the entry list.

    Raises: NotOnEntryList, Invalid, TextTooShort, TextTooLong.
    """
    entry = ENTRY_LIST.get(command.item)
    if entry is None or department not in entry.departments:
        raise NotOnEntryList(item=command.item, department=department)
    if command.due_on < to_local_day(now):
        raise Invalid("the due date is before the request", field="due_on")
    if not 0 <= command.funding_fen <= MAX_FUNDING_FEN:
        raise Invalid("not a valid amount", field="funding_fen")
    funding_on = command.funding_on or None
    if funding_on is not None and funding_on < to_local_day(now):
        raise Invalid("choose today or a later day", field="funding_on")
    return Task(
        id=command.task_id,
        department=department,
        community=command.community,
        item=command.item,
        text=fit_text(command.text, "text", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH),
        due_on=command.due_on,
        funding_fen=command.funding_fen,
        proposed_at=now,
        proposed_by=by,
        funding_on=funding_on,
        request=_validate_request(command.request) if isinstance(command.request, TaskRequest) else None,
    )


def _validate_request(request: TaskRequest) -> TaskRequest:
    # The counts of a single building could reveal a resident's care needs.
    if request.people and request.people.place:
        raise Invalid("a task covers the community; name buildings in its text", field="request")
    if request.kind is TaskKind.LIST:
        return TaskRequest(kind=request.kind, people=request.people, wants_names=request.wants_names)
    if request.wants_names:
        raise Invalid("a check is answered with counts; ask for a list if you need names", field="request")
    if not 1 <= len(request.questions) <= MAX_QUESTIONS:
        raise Invalid("write one to ten questions", field="questions")
    questions = tuple(
        fit_text(each, "questions", MIN_TEXT_LENGTH, MAX_QUESTION_LENGTH) for each in request.questions
    )
    return msgspec.structs.replace(request, questions=questions)


def require_in_force(task: Task) -> None:
    """Refuse work on a task that is disputed or withdrawn. Raises: Conflict."""
    if task.withdrawn_at:
        raise Conflict("the district has withdrawn this task; nothing more is to be done")
    if task.disputed_at:
        raise Conflict("this task awaits a ruling; wait for it, or have the committee take its dispute back")


def require_open(task: Task) -> None:
    """Refuse a task that is disputed, withdrawn or done. Raises: Conflict."""
    require_in_force(task)
    if task.done_at is not None:
        raise Conflict("this task is reported as done; reopen it if that is wrong")


def release_names(task: Task, command: ReleaseTaskNames, *, by: UUID, now: datetime) -> Task:
    """提供名单: record that a list of names is released to the department. Any earlier release ends.

    Raises: Conflict, a text's length.
    """
    require_in_force(task)
    reason = fit_text(command.reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    release = TaskRelease(
        **msgspec.structs.asdict(command.released), at=now, by=by, columns=command.columns, reason=reason
    )
    return msgspec.structs.replace(task, releases=(*revoke_names(task, now=now).releases, release))


def revoke_names(task: Task, *, now: datetime) -> Task:
    """收回名单: end the current release of names, if there is one."""
    releases = (
        each if each.revoked_at or each.until <= now else msgspec.structs.replace(each, revoked_at=now)
        for each in task.releases
    )
    return msgspec.structs.replace(task, releases=tuple(releases))


def report_done(task: Task, command: ReportTaskDone, *, role: Role, by: UUID, now: datetime) -> Task:
    """办结: report a task as done. Raises: Conflict, Forbidden, TextTooLong."""
    require_open(task)
    if command.evidence and role is not Role.CLERK:
        raise Forbidden("ask the service centre to send counts and files")
    report = TaskReport(
        at=now,
        done=True,
        role=role,
        by=by,
        text=fit_text(command.text, "text", 0, MAX_TEXT_LENGTH),
        counts=command.counts or None,
        evidence=command.evidence or (),
    )
    return msgspec.structs.replace(task, done_at=now, reports=(*task.reports, report))


def reopen(task: Task, reason: str, *, by: Role, now: datetime) -> Task:
    """重新办理: reopen a task that was reported as done. Raises: Conflict, TextTooShort, TextTooLong."""
    if task.done_at is None:
        raise Conflict("this task is still open; there is no report to take back")
    text = fit_text(reason, "reason", MIN_TEXT_LENGTH, MAX_TEXT_LENGTH)
    report = TaskReport(at=now, done=False, role=by, text=text)
    return msgspec.structs.replace(task, done_at=None, reports=(*task.reports, report))


def _load_entry_list() -> dict[str, Entry]:
    path = resources.files("services.governance").joinpath("data", "entry_list.csv")
    rows = csv.DictReader(path.read_text(encoding="utf-8").splitlines())
    return {
        row["code"]: Entry(
            row["code"], row["zh"], row["en"], frozenset(row["departments"].split()), row["basis"]
        )
        for row in rows
    }


ENTRY_LIST = _load_entry_list()
