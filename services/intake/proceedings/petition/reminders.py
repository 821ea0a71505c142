"""The timer job that sends reminders before and after the last day for a petition's notice of acceptance."""

from datetime import timedelta

import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.sql import inline, text_at
from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from contracts.procedures import Procedure
from contracts.vocabulary import Card
from services.intake.case.lifecycle.advancing import Actor
from services.intake.case.lifecycle.guard_input import GuardInput
from services.intake.case.lifecycle.table import CASE
from services.intake.case.lifecycle.time_limits import compute_end_of_day
from services.intake.case.model.case import Case
from services.intake.case.model.expressions import IS_OPEN, PROCEDURE
from services.intake.case.model.proceeding import get_petition
from services.intake.case.model.states import By, Step
from services.intake.case.model.tables import cases
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.proceedings.petition import rules, steps

_REMIND_AFTER = timedelta(days=10)
_UNACCEPTED = sa.select(cases.c.case_id).where(
    IS_OPEN,
    cases.c.reported_at < sa.bindparam("before"),
    inline(Procedure.PETITION) == PROCEDURE,
    text_at(cases.c.proceeding, "petition", "accepted_on").is_(None),
    text_at(cases.c.proceeding, "petition", "notice_card").is_distinct_from(inline(Card.RED)),
)


def remind_of_notices(database: Database) -> None:
    """Issue each card that is due, once."""
    with database.writing(Context.for_system()) as uow:
        ids = list(uow.connection.scalars(_UNACCEPTED, {"before": uow.now - _REMIND_AFTER}))
        for case in uow.store(CaseStore).lock_unlocked(ids):
            _remind(case, uow)


def _remind(case: Case, uow: UnitOfWork) -> None:
    due_at = compute_end_of_day(rules.compute_notice_day(case), uow.store(WorkingYears).calendar).at
    card = Card.RED if uow.now > due_at else Card.YELLOW
    is_new = get_petition(case).notice_card not in {card, Card.RED}
    facts = GuardInput(Actor(By.DISPATCHER, uow.now), case)
    if is_new and CASE.is_offered(case.state, Step.ACCEPT_PETITION, facts):
        save(steps.remind(case, card, due_at, now=uow.now), uow)
