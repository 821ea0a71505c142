"""Who may learn that a person of a case has died or left. It would tell them who that person is."""

from msgspec import UNSET
from msgspec.structs import replace
from sqlalchemy import Connection

from chassis.principal import COMMUNITY_WORK, Principal
from contracts.intake.views.absences import CaseAbsence
from contracts.intake.views.cases import CaseView
from contracts.procedures import CENTRE
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import Access, find_department_disclosure, find_disclosure
from services.intake.case.model.absence import is_secret, list_absences
from services.intake.case.model.case import Case
from services.intake.case.steps.reaching import is_kept_from_department
from services.intake.case.store.reads import is_responsible_for
from services.intake.reference.repository import DepartmentStore


def may_tell_department(connection: Connection, case: Case, department: str | None) -> bool:
    """Return whether a department of a case may know who is behind it."""
    if department is None or not case.work.handled_by(department):
        return False
    if department == COMMUNITY_WORK:
        return not is_secret(case)
    known = DepartmentStore.find(connection, [department]).get(department)
    return not is_kept_from_department(
        case,
        department_name="" if known is None else known.name,
        is_responsible=is_responsible_for(connection, department, case),
    )


def list_visible_absences(
    connection: Connection, case: Case, principal: Principal
) -> tuple[CaseAbsence, ...]:
    """Return a case's absent persons to those who deal with them: centre, window, hotline and departments."""
    if not case.absent:
        return ()
    own = find_disclosure(principal, case)
    is_reader = own is not None and own.access is Access.ORIGINAL
    is_window = principal.has(Role.CLERK, Role.HOTLINE) and not is_secret(case)
    if is_reader and (principal.has(*CENTRE) or is_window):
        return list_absences(case)
    is_handler = find_department_disclosure(principal, case) is not None
    if is_handler and may_tell_department(connection, case, principal.department_at(case.place.community)):
        return list_absences(case)
    return ()


def add_absences(connection: Connection, view: CaseView, case: Case, principal: Principal) -> CaseView:
    """Return the view of a case with the absences that the caller may know of."""
    return replace(view, absences=list_visible_absences(connection, case, principal) or UNSET)
