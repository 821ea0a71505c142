"""The timer job that reminds of a petition's notice of acceptance, before its last day and after it."""

from datetime import timedelta

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from contracts.procedures import Procedure
from contracts.vocabulary import Card
from services.intake.case.advancing import Actor
from services.intake.case.case import Case
from services.intake.case.guard_input import GuardInput
from services.intake.case.lifecycle import CASE
from services.intake.case.lists.conditions import PROCEDURE
from services.intake.case.persistence import save
from services.intake.case.records import get_petition
from services.intake.case.repository import CaseStore
from services.intake.case.states import By, Step
from services.intake.case.time_limits import end_of
from services.intake.proceedings.petition import rules, steps

_REMIND_AFTER = timedelta(days=10)
_UNACCEPTED = f"""WHERE case_id IN (
    SELECT c.case_id FROM cases c
    WHERE c.closed_at IS NULL AND c.aside_at IS NULL AND c.reported_at < %(before)s
        AND {PROCEDURE} = %(procedure)s AND c.proceeding -> 'petition' ->> 'accepted_on' IS NULL
        AND c.proceeding -> 'petition' ->> 'notice_card' IS DISTINCT FROM %(last)s
)"""  # noqa: S608 - a constant


def remind_of_notices(database: Database) -> None:
    """Issue each card that is due, once."""
    with database.writing(Context.for_system()) as uow:
        given = {
            "procedure": Procedure.PETITION.value,
            "before": uow.now - _REMIND_AFTER,
            "last": Card.RED.value,
        }
        found = CaseStore.read(uow.connection, _UNACCEPTED, given)
        for case in uow.store(CaseStore).lock_unlocked([each.case_id for each in found]):
            _remind(case, uow)


def _remind(case: Case, uow: UnitOfWork) -> None:
    due_at = end_of(rules.notice_by(case), uow.store(WorkingYears).calendar).at
    card = Card.RED if uow.now > due_at else Card.YELLOW
    is_new = get_petition(case).notice_card not in {card, Card.RED}
    facts = GuardInput(Actor(By.DISPATCHER, uow.now), case)
    if is_new and CASE.is_offered(case.state, Step.ACCEPT_PETITION, facts):
        save(steps.remind(case, card, due_at, now=uow.now), uow)
