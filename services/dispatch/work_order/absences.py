"""Keeps a department from completing an order unaware that its applicant or a party has died or left."""

from uuid import UUID

import msgspec
import sqlalchemy as sa

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.processing.events import on
from contracts.intake.events import CaseAbsenceNoted
from contracts.procedures import Procedure
from contracts.vocabulary import Urgency
from services.dispatch.work_order.errors import PersonAbsent
from services.dispatch.work_order.models import metadata
from services.dispatch.work_order.work_order import WorkOrder

case_absence = sa.Table(
    "case_absence",
    metadata,
    sa.Column("case_id", sa.UUID, primary_key=True),
    sa.Column("needs_conclusion", sa.Boolean, nullable=False),
)


class CaseAbsence(msgspec.Struct, frozen=True):
    """Whether somebody's death or departure means that a case's order needs a conclusion to be completed."""

    case_id: UUID
    needs_conclusion: bool


class CaseAbsences(TableStore[UUID, CaseAbsence], table=case_absence, upsert=True):
    """The latest news about the persons of each case."""


def save_absence(event: CaseAbsenceNoted, uow: UnitOfWork) -> None:
    """Remember whether a case needs a conclusion."""
    if event.needs_conclusion is not msgspec.UNSET:
        uow.store(CaseAbsences).put(event.case_id, CaseAbsence(event.case_id, event.needs_conclusion))


def check_plain_completion(order: WorkOrder, uow: UnitOfWork) -> None:
    """Refuse to complete an order without a conclusion if it needs one. Urgent work never does.

    Raises: PersonAbsent.
    """
    is_urgent = order.danger or order.urgency is Urgency.URGENT
    if order.procedure in {Procedure.APPLICATION, Procedure.DISPUTE} and not is_urgent:
        found = uow.store(CaseAbsences).get(order.case_id)
        if found is not None and found.needs_conclusion:
            raise PersonAbsent


EVENTS = (on(CaseAbsenceNoted, save_absence),)
