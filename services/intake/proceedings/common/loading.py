"""Loads the case of a procedure's command."""

from uuid import UUID

from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import NotFound
from services.intake.case.access.disclosure import find_department_disclosure, find_disclosure
from services.intake.case.model.case import Case
from services.intake.case.store.saving import load_for_command


def load_for_caller(uow: UnitOfWork, case_id: UUID) -> Case:
    """Load a case that the caller may see. Raises: NotFound."""
    case = load_for_command(uow, case_id)
    if not (find_disclosure(uow.principal, case) or find_department_disclosure(uow.principal, case)):
        raise NotFound
    return case
