"""Tasks of departments for residents' committees, and the list of those that are allowed. Pure."""

import csv
from datetime import date, datetime, timedelta
from importlib import resources
from typing import NamedTuple
from uuid import UUID

import msgspec

from chassis.local_time import local_day
from chassis.refusal import Conflict, Invalid
from contracts.governance.commands.tasks import ProposeTask
from contracts.governance.views.tasks import TaskReport
from contracts.vocabulary import Role
from services.governance.task.errors import NotOnEntryList
from services.wording import fit_text

SHORTEST_TEXT, LONGEST_TEXT = 2, 5_000
MOST_FUNDING_FEN = 10**12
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

    @property
    def money_due_on(self) -> date:
        """The date by which the funding is due."""
        return self.funding_on or local_day(self.proposed_at) + MONEY_WITHIN

    def is_late(self, arrived_fen: int, today: date) -> bool:
        """Return whether the funding is overdue and not yet fully paid."""
        return arrived_fen < self.funding_fen and today > self.money_due_on


def propose(command: ProposeTask, *, department: str, by: UUID, now: datetime) -> Task:
    """准入审核: accept a task that is on the entry list.

    Raises: NotOnEntryList, Invalid, TextTooShort, TextTooLong.
    """
    entry = ENTRY_LIST.get(command.item)
    if entry is None or department not in entry.departments:
        raise NotOnEntryList(item=command.item, department=department)
    if command.due_on < local_day(now):
        raise Invalid("the due date is before the request", field="due_on")
    if not 0 <= command.funding_fen <= MOST_FUNDING_FEN:
        raise Invalid("not a valid amount", field="funding_fen")
    funding_on = command.funding_on or None
    if funding_on is not None and funding_on < local_day(now):
        raise Invalid("choose today or a later day", field="funding_on")
    return Task(
        id=command.task_id,
        department=department,
        community=command.community,
        item=command.item,
        text=fit_text(command.text, "text", SHORTEST_TEXT, LONGEST_TEXT),
        due_on=command.due_on,
        funding_fen=command.funding_fen,
        proposed_at=now,
        proposed_by=by,
        funding_on=funding_on,
    )


def report_done(task: Task, text: str, *, now: datetime) -> Task:
    """办结: report a task as done. Raises: Conflict, TextTooLong."""
    if task.done_at is not None:
        raise Conflict("this task is reported as done; reopen it if that is wrong")
    report = TaskReport(at=now, done=True, role=Role.COMMITTEE, text=fit_text(text, "text", 0, LONGEST_TEXT))
    return msgspec.structs.replace(task, done_at=now, reports=(*task.reports, report))


def reopen(task: Task, reason: str, *, by: Role, now: datetime) -> Task:
    """重新办理: take back the report that a task is done. Raises: Conflict, TextTooShort, TextTooLong."""
    if task.done_at is None:
        raise Conflict("this task is still open; there is no report to take back")
    text = fit_text(reason, "reason", SHORTEST_TEXT, LONGEST_TEXT)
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
