"""Gives each reporter of a merged case the result, and asks whether their problem is fixed."""

from datetime import timedelta

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import Query, inline, text_at
from chassis.data.unit_of_work import UnitOfWork
from chassis.masking import mask_numbers
from chassis.processing.commands import command
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.intake.commands.corrections import AddText
from contracts.intake.commands.outcomes import AnswerOutcome, ShareResult
from contracts.intake.outcome_queries import GetOutcome, GetOutcomeCaller, ListCallBacks
from contracts.intake.views.cases import CaseReceipt
from contracts.intake.views.incidents import IncidentState
from services.intake.case.handlers.confidentiality import wrap_with_secrecy_check
from services.intake.case.handlers.later_words import add_reason
from services.intake.case.lifecycle import guards
from services.intake.case.model import validation
from services.intake.case.model.expressions import IS_OPEN
from services.intake.case.model.states import State
from services.intake.case.model.tables import cases, merged_answer
from services.intake.case.queries.cases import load_visible
from services.intake.case.store.repository import OF_CASE, CaseStore
from services.intake.case.store.saving import load_for_command, save
from services.intake.incident.answers import answering, queries, steps
from services.intake.incident.answers.repository import Answer, Answers, SharedResult, SharedResults
from services.intake.incident.answers.restorations import select_restored_at
from services.intake.incident.models import incidents

_BATCH_SIZE = 100
# An upgrade must not send messages about matters that ended long before it.
_ASK_WITHIN = timedelta(days=2)
_SINCE = sa.bindparam("since", type_=sa.DateTime(timezone=True))


def _select_unasked() -> Query:
    """Select the reports to ask, each with its main case and, in an incident, the time of its restoration.

    A reporter is asked again after a No if the case was merged again, and after an incident has resumed.
    """
    c, i, said = cases.c, incidents.c, merged_answer.c
    is_partly_over = sa.and_(i.ended_at.is_(None), sa.cast(text_at(i.progress, "at"), _SINCE.type) > _SINCE)
    is_answerable = sa.and_(
        IS_OPEN, c.state == inline(State.CHECKED), c.state_since > sa.bindparam("answerable")
    )
    finished = sa.union_all(
        sa.select(
            i.incident_id.label("main_id"),
            inline(steps.INCIDENT_CYCLE).label("cycle"),
            sa.true().label("by_place"),
        ).where(sa.or_(sa.and_(i.state == inline(IncidentState.ENDED), i.ended_at > _SINCE), is_partly_over)),
        sa.select(c.case_id, c.cycle, sa.false()).where(
            c.incident_id.is_distinct_from(c.case_id), sa.or_(c.closed_at > _SINCE, is_answerable)
        ),
    ).cte("finished")
    report = sa.select(c.case_id, c.version, c.rescue_of, c.building, c.grid)
    first = (
        report.add_columns(finished).where(c.master_id == finished.c.main_id).cte("members", recursive=True)
    )
    members = first.union_all(
        report.add_columns(first.c.main_id, first.c.cycle, first.c.by_place).where(
            c.master_id == first.c.case_id
        )
    )
    m = members.c
    restored_at = sa.case((m.by_place, select_restored_at(m.main_id, members)))
    is_asked = sa.exists().where(
        said.case_id == m.case_id,
        said.main_id == m.main_id,
        said.cycle == m.cycle,
        said.fixed.is_not(False),
        sa.or_(~m.by_place, said.asked_at >= restored_at),
    )
    return (
        sa.select(m.case_id, m.version, m.main_id, m.cycle, restored_at)
        .where(m.rescue_of.is_(None), ~is_asked, sa.or_(~m.by_place, restored_at.is_not(None)))
        .limit(_BATCH_SIZE)
    )


_UNASKED = _select_unasked()


def share_result(command: ShareResult, uow: UnitOfWork) -> CaseReceipt:
    """Save the result for a case's merged reports, with personal numbers masked. Raises: Forbidden."""
    load_visible(uow.connection, uow.principal, command.case_id, to_departments=True)
    main = load_for_command(uow, command.case_id)
    if not steps.may_share(main, uow.principal):
        raise Forbidden
    text = validation.clean_text(command.text, "text")
    guards.check_length(text)
    result = SharedResult(text=mask_numbers(text), at=uow.now, actor=uow.principal.account)
    uow.store(SharedResults).put((main.case_id, main.work.cycle), result)
    return main.receipt()


def ask_all_reporters(database: Database) -> None:
    """Ask every reporter whose main case or incident has ended, in batches."""
    while True:
        with database.writing(Context.for_system()) as uow:
            asked = _ask_batch(uow)
        if asked < _BATCH_SIZE:
            return


def _ask_batch(uow: UnitOfWork) -> int:
    """Ask the next batch of reporters, and return the number of cases that were locked for it."""
    params = {"since": uow.now - _ASK_WITHIN, "answerable": uow.now - guards.REOPENING_PERIOD}
    unasked = {
        (case_id, version): ((case_id, main_id, cycle), max(uow.now, restored_at or uow.now))
        for case_id, version, main_id, cycle, restored_at in uow.connection.execute(_UNASKED, params)
    }
    locked = uow.store(CaseStore).lock_unlocked([case_id for case_id, _ in unasked]) if unasked else []
    for case in locked:
        # A case that changed before it was locked may have been asked or answered meanwhile.
        if found := unasked.get((case.case_id, case.version)):
            key, asked_at = found
            uow.store(Answers).put(key, Answer(asked_at=asked_at))
            save(steps.ask(case, now=uow.now), uow)
    return len(locked)


def answer_outcome(command: AnswerOutcome, uow: UnitOfWork) -> CaseReceipt:
    """Record the answer for a merged report. The reason for a rating is added to the report."""
    receipt = answering.answer(command, uow)
    if not (command.fixed and command.reason.strip()):
        return receipt
    addition = AddText(command_id=command.command_id, case_id=command.case_id, text=command.reason)
    return wrap_with_secrecy_check(add_reason)(addition, uow)


COMMANDS = (
    command(AnswerOutcome, answer_outcome, loads=(OF_CASE,)),
    command(ShareResult, share_result, loads=(OF_CASE,)),
)
QUERIES = (
    answer(GetOutcome, queries.get_outcome),
    answer(GetOutcomeCaller, queries.get_outcome_caller),
    answer(ListCallBacks, queries.list_call_backs),
)
