"""Gives the open cases of a street office to whoever answers for their place after a reorganisation."""

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import COMMUNITY_WORK
from services.intake.case.model.case import Case
from services.intake.case.steps.classification import correct_by_rule
from services.intake.case.steps.local_leads import find_street_office
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.reference.repository import CategoryStore, find_area, load_street_offices

_BATCH_SIZE = 100
# An office that has ended still names its street, so a case waits until its place has left that street.
_LEFT_BEHIND = """
WHERE closed_at IS NULL AND aside_at IS NULL AND NOT returned
AND state IN ('classified', 'in_progress', 'suspended')
AND lead IN (SELECT code FROM departments WHERE remit ->> 'kind' = 'street') AND EXISTS (
    SELECT FROM departments AS office, places AS place
    WHERE office.code = cases.lead AND place.code = cases.community AND (office.removed OR place.has_moved)
    AND NOT office.remit -> 'places' ?| ARRAY[place.parent, place.code, cases.grid, cases.building ->> 'code']
)
LIMIT %(limit)s FOR UPDATE SKIP LOCKED
"""


def follow_offices(database: Database) -> None:
    """Reassign the open cases of street offices that have ended, or have lost the case's community."""
    moved = _BATCH_SIZE
    while moved == _BATCH_SIZE:
        with database.writing(Context.for_system()) as uow:
            found = uow.store(CaseStore).lock_where(_LEFT_BEHIND, {"limit": _BATCH_SIZE})
            moved = sum(_hand_over(case, uow) for case in found)


def _hand_over(case: Case, uow: UnitOfWork) -> bool:
    """Give a case a new lead, and return whether the lead has changed.

    The first choice is the office of the case's street, then its community, then its category's department.
    """
    # The category may have ended since.
    category = uow.store(CategoryStore).get(case.classification.category or "")
    area = find_area(uow, case.place.community)
    if category is None or area is None:
        return False
    direct = COMMUNITY_WORK if area.is_local else category.department
    lead = find_street_office(case, load_street_offices(uow.connection)) or direct
    if lead == case.work.lead:
        return False
    outcome = correct_by_rule(case, category, lead=lead, now=uow.now, taken_from=case.work.lead)
    save(outcome._replace(case=outcome.case.with_changes(lead=lead)), uow)
    return True
