"""Looks up the category that a case already has. Once its code means something else, the case has none."""

from sqlalchemy import Connection

from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.case import Case
from services.intake.case.categorising import is_category_of
from services.intake.reference.repository import CategoryStore, find_category
from services.intake.reference.values import Category


def find_own_category(uow: UnitOfWork, case: Case) -> Category | None:
    """Return a case's category if it is in force, so that a rule may route the case by it."""
    category = find_category(uow, case.category)
    return category if is_category_of(case, category) else None


def is_responsible_for(connection: Connection, department: str | None, case: Case) -> bool:
    """Return whether a department is the usual lead of a case's category."""
    found = CategoryStore.find(connection, [case.category or ""]).values()
    return any(each.department == department and is_category_of(case, each) for each in found)
