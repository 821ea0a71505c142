"""Stores of the results written for merged reports, and of their reporters' answers."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data.clock import cell_now
from chassis.data.sql import equals_any, inline, is_one_of
from chassis.data.store import Store
from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from contracts.intake.commands.outcomes import AnswerOutcome
from contracts.intake.views.cases import Attempt, Channel
from contracts.vocabulary import SATISFIED_FROM
from services.intake.case.lifecycle.guards import REOPENING_PERIOD
from services.intake.case.model import tables
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_CONFIDENTIAL, IS_OPEN
from services.intake.case.model.states import UNRESOLVED, State
from services.intake.case.model.tables import merged_answer, merged_rating
from services.intake.case.store import reads
from services.intake.case.store.repository import CaseStore
from services.intake.incident.answers.restorations import find_ending, select_restored_at
from services.intake.incident.answers.steps import FINISHED, INCIDENT_CYCLE, Finish
from services.intake.incident.models import shared_result

c, _ANSWER = tables.cases.c, merged_answer.c
_MAIN, _ABOVE = tables.cases.alias("main"), tables.cases.alias("above")
_ABOVE_MERGED_AT = sa.select(_ABOVE.c.aside_at).where(_ABOVE.c.case_id == c.master_id).scalar_subquery()
_RESTORED_AT = select_restored_at(_ANSWER.main_id, tables.cases)
# The cases with a question. A question lapses when its case, or the one into which that was
# merged, is unmerged, or when its main case is reopened, or its incident resumes at its place.
_QUESTIONED = (
    sa.select(_ANSWER.case_id)
    .join(tables.cases, c.case_id == _ANSWER.case_id)
    .join(_MAIN, _MAIN.c.case_id == _ANSWER.main_id)
    .where(
        c.state == inline(State.MERGED),
        c.aside_at <= _ANSWER.asked_at,
        sa.or_(c.master_id == _ANSWER.main_id, _ANSWER.asked_at >= _ABOVE_MERGED_AT),
        sa.case(
            (_MAIN.c.incident_id == _MAIN.c.case_id, _ANSWER.asked_at >= _RESTORED_AT),
            else_=sa.and_(_MAIN.c.cycle == _ANSWER.cycle, is_one_of(_MAIN.c.state, FINISHED)),
        ),
    )
)
UNANSWERED = _QUESTIONED.where(_ANSWER.fixed.is_(None))
_CONFIRMED = _QUESTIONED.where(_ANSWER.fixed, equals_any(_ANSWER.case_id, "ids"))
OPEN_QUESTIONS = UNANSWERED.where(_ANSWER.asked_at > sa.bindparam("since"))
_ASKED = OPEN_QUESTIONS.where(equals_any(_ANSWER.case_id, "ids"))
# A household's objection stands until a check has passed: the department's own word does not settle it.
OBJECTION_STANDS = sa.and_(IS_OPEN, equals_any(c.state, (*UNRESOLVED, State.ANSWERED)))
_SAID_NO = CaseStore.select().where(
    _ANSWER.case_id == c.case_id, _ANSWER.main_id == sa.bindparam("main_id"), ~_ANSWER.fixed
)
_UNFIXED = _SAID_NO.where(IS_OPEN, equals_any(c.state, UNRESOLVED))
_OBJECTIONS = _SAID_NO.where(OBJECTION_STANDS, _ANSWER.asked_at >= _RESTORED_AT)
# Since when a household has waited for work on its objection, by incident. The lead is told of it, so
# confidential cases do not count; those wait in triage.
_WAITING_SINCE = (
    sa.select(_ANSWER.main_id, sa.func.min(_ANSWER.answered_at))
    .join(tables.cases, c.case_id == _ANSWER.case_id)
    .where(equals_any(_ANSWER.main_id, "ids"), ~_ANSWER.fixed, _ANSWER.asked_at >= _RESTORED_AT)
    .where(IS_OPEN, equals_any(c.state, UNRESOLVED), ~IS_CONFIDENTIAL)
    .group_by(_ANSWER.main_id)
)


class Answer(msgspec.Struct, frozen=True, kw_only=True):
    """The answer of a merged case's reporter; `fixed` is None until the reporter has answered."""

    asked_at: datetime
    answered_at: datetime | None = None
    fixed: bool | None = None
    score: int | None = None
    channel: Channel | None = None
    attempts: tuple[Attempt, ...] = ()

    def is_about(self, finish: Finish) -> bool:
        """Return whether it answers this end of the work, and not one after which an incident resumed."""
        return not finish.main.is_incident or self.asked_at >= finish.at


class SharedResult(msgspec.Struct, frozen=True, kw_only=True):
    """A result text that is meant for every reporter; `actor` is the account that wrote it."""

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
        """Read the `Finish` of each report whose work has ended."""
        cases = reads.find_cases(self.connection, keys)
        return {key: finish for key, case in cases.items() if (finish := find_finish(self.connection, case))}

    def of(self, case: Case) -> Finish | None:
        """Return the `Finish` of a merged case; None if the case is not merged or the work has not ended."""
        return None if case.master_id is None else self.get(case.case_id)


def find_awaiting_answer(connection: Connection, cases: Iterable[Case], account: UUID | None) -> set[UUID]:
    """Return the ids of the cases in which this account, as the reporter, has an open question."""
    ids = [each.case_id for each in cases if each.master_id and each.is_reported_by(account)]
    if not ids:
        return set()
    params = {"ids": ids, "since": cell_now(connection) - REOPENING_PERIOD}
    return set(connection.scalars(_ASKED, params))


def find_confirmed(connection: Connection, cases: Iterable[Case], account: UUID | None) -> set[UUID]:
    """Return the ids of this account's merged reports that are confirmed as fixed."""
    ids = [each.case_id for each in cases if each.master_id and each.is_reported_by(account)]
    return set(connection.scalars(_CONFIRMED, {"ids": ids})) if ids else set()


def find_waiting_objections(connection: Connection, incident_ids: list[UUID]) -> dict[UUID, datetime]:
    """Return, by incident, the time of the oldest "not fixed" whose case has no result yet."""
    rows = connection.execute(_WAITING_SINCE, {"ids": incident_ids}) if incident_ids else ()
    return {row[0]: row[1] for row in rows}


def list_unfixed(connection: Connection, main_id: UUID) -> list[Case]:
    """Return the unresolved cases that have left a main case because they were not fixed."""
    return CaseStore.fetch(connection, _UNFIXED, {"main_id": main_id})


def list_objections(connection: Connection, incident_id: UUID) -> list[Case]:
    """Return the cases whose reporters have answered "not fixed" since their place was last restored."""
    return CaseStore.fetch(connection, _OBJECTIONS, {"main_id": incident_id})


def load_shared_result(connection: Connection, main: Case) -> str:
    """Return the result that was written for the reports merged into a case, if any."""
    key = (main.case_id, main.work.cycle)
    found = SharedResults.find(connection, [key]).get(key)
    return "" if found is None else found.text


def find_finish(connection: Connection, case: Case) -> Finish | None:
    """Return how the work on a merged report ended, if it has. The main case is not locked."""
    if (main := _find_main(connection, case)) is None:
        return None
    if main.is_incident and (ending := find_ending(connection, main.case_id, case)):
        return None if ending.at is None else Finish(main, INCIDENT_CYCLE, ending.at, ending.result or "")
    if main.state not in FINISHED:
        return None
    return Finish(
        main, main.work.cycle, main.ending.closed_at or main.state_since, load_shared_result(connection, main)
    )


def find_resumed_incident(connection: Connection, case: Case) -> Case | None:
    """Return the main case of a merged report's incident, if that has resumed and is open."""
    main = _find_main(connection, case)
    ending = find_ending(connection, main.case_id, case) if main and main.is_incident else None
    return main if ending and ending.resumed_at else None


def _find_main(connection: Connection, case: Case) -> Case | None:
    main_id = None if case.danger.rescue_of else reads.find_main_id(connection, case)
    return None if main_id is None else reads.find_case(connection, main_id)


class MergedRating(msgspec.Struct, frozen=True, kw_only=True):
    """How a reporter rated the work on the main case `main_id`."""

    main_id: UUID
    at: datetime
    satisfied: bool


class MergedRatings(TableStore[UUID, MergedRating], table=merged_rating, upsert=True):
    """Ratings by case, protected by the lock on the case."""


def record_rating(answer: AnswerOutcome, main_id: UUID, uow: UnitOfWork) -> None:
    """Store an answer's rating. "Not fixed" counts as dissatisfied; "fixed" without a score is ignored."""
    if answer.fixed is False or (answer.fixed and answer.score is not None):
        is_satisfied = answer.fixed and (answer.score or 0) >= SATISFIED_FROM
        rating = MergedRating(main_id=main_id, at=uow.now, satisfied=is_satisfied)
        uow.store(MergedRatings).put(answer.case_id, rating)
