"""Stores of the results written for merged reports, and of their reporters' answers."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.clock import cell_now
from chassis.data.store import Store
from chassis.data.table_store import TableStore
from contracts.intake.views.cases import Attempt, Channel
from services.intake.case import reads
from services.intake.case.case import Case
from services.intake.case.guards import REOPENING_PERIOD
from services.intake.case.joining.targets import find_incident_ending
from services.intake.case.outcome.models import merged_answer, shared_result
from services.intake.case.outcome.steps import FINISHED, INCIDENT_CYCLE, Finish

# Unanswered questions `a` to the cases `c`. One lapses when its case, or the one into which that
# was merged, is unmerged, or when its main case is reopened.
OPEN_QUESTIONS = f"""
FROM merged_answer AS a JOIN cases AS c USING (case_id) JOIN cases AS main ON main.case_id = a.main_id
WHERE a.fixed IS NULL AND a.asked_at > %(since)s AND c.state = 'merged' AND c.aside_at <= a.asked_at
AND (c.master_id = a.main_id OR (SELECT aside_at FROM cases WHERE case_id = c.master_id) <= a.asked_at)
AND (main.incident_id = main.case_id OR (main.cycle = a.cycle AND main.state IN {tuple(map(str, FINISHED))}))
"""  # noqa: S608 - constants
_ASKED = f"SELECT a.case_id {OPEN_QUESTIONS} AND a.case_id = ANY(%(ids)s)"


class Answer(msgspec.Struct, frozen=True, kw_only=True):
    """What the reporter of a merged case has said; `fixed` is None until then."""

    asked_at: datetime
    answered_at: datetime | None = None
    fixed: bool | None = None
    score: int | None = None
    channel: Channel | None = None
    attempts: tuple[Attempt, ...] = ()


class SharedResult(msgspec.Struct, frozen=True, kw_only=True):
    """A result in words meant for every reporter; `actor` is the account that wrote it."""

    text: str
    at: datetime
    actor: UUID | None


class Answers(TableStore[tuple[UUID, UUID, int], Answer], table=merged_answer, upsert=True):
    """Answers by case, main case and its cycle, protected by the lock on the case."""


class SharedResults(TableStore[tuple[UUID, int], SharedResult], table=shared_result, upsert=True):
    """Results by main case and cycle, protected by the lock on that case."""


class Finishes(Store[UUID, Finish]):
    """Read-only access to how the work on merged reports ended, by the id of each report."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, Finish]:
        """Read the finishes of those reports that have one."""
        cases = reads.cases_of(self.connection, keys)
        return {key: finish for key, case in cases.items() if (finish := finish_of(self.connection, case))}

    def of(self, case: Case) -> Finish | None:
        """Return the finish of a case, if it is merged and has one."""
        return None if case.master_id is None else self.get(case.case_id)


def awaiting_answer(connection: Connection, cases: Iterable[Case], account: UUID | None) -> set[UUID]:
    """Return which of the cases ask this account, as their reporter, whether the matter is fixed."""
    ids = [each.case_id for each in cases if each.master_id and each.is_reported_by(account)]
    if not ids:
        return set()
    params = {"ids": ids, "since": cell_now(connection) - REOPENING_PERIOD}
    return {case_id for (case_id,) in direct.rows(connection, _ASKED, params)}


def shared_text(connection: Connection, main: Case) -> str:
    """Return the result that was written for the reports merged into a case, if any."""
    key = (main.case_id, main.cycle)
    found = SharedResults.find(connection, [key]).get(key)
    return "" if found is None else found.text


def finish_of(connection: Connection, case: Case) -> Finish | None:
    """Return how the work on a merged report ended, if it has. The main case is not locked."""
    main_id = None if case.rescue_of else reads.main_of(connection, case)
    if main_id is None or (main := reads.case_of(connection, main_id)) is None:
        return None
    if main.is_incident and (ending := find_incident_ending(connection, main_id)):
        ended_at, text = ending
        return None if ended_at is None or text is None else Finish(main, INCIDENT_CYCLE, ended_at, text)
    if main.state not in FINISHED:
        return None
    return Finish(main, main.cycle, main.closed_at or main.state_since, shared_text(connection, main))
