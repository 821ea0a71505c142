"""Takes the cases that a member of staff holds by name away from them when they leave their post."""

import sqlalchemy as sa

from chassis.data.unit_of_work import UnitOfWork
from chassis.principal import COMMUNITY_WORK
from chassis.processing.events import on
from contracts.intake.views.absences import AbsenceCause
from contracts.registry.events import AccountOpened
from contracts.vocabulary import Role
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_mediation
from services.intake.case.model.states import By
from services.intake.case.model.values import Absence
from services.intake.case.store.repository import CaseStore
from services.intake.case.store.saving import save
from services.intake.changes.persons import note_absence
from services.intake.changes.steps import release_mediator

_LOCAL_ROLES = frozenset({Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER})
_HELD = sa.text("""
SELECT case_id FROM cases WHERE closed_at IS NULL AND aside_at IS NULL AND (
    (reporter_id = :account AND reported_by = 'grid_worker')
    OR proceeding -> 'mediation' ->> 'mediator_id' = CAST(:account AS text)
)
""")


def apply_staff_change(event: AccountOpened, uow: UnitOfWork) -> None:
    """Release a mediator who has left the lead, and stop waiting for a former grid worker's answers."""
    if event.roles == (Role.RESIDENT,):
        return
    store = uow.store(CaseStore)
    ids = uow.connection.scalars(_HELD, {"account": event.account_id}).all()
    store.prefetch(ids)
    absence = Absence(person_id=event.account_id, cause=None if event.roles else AbsenceCause.LEFT_POST)
    for found in filter(None, map(store.get, ids)):
        is_own_report = found.report.reported_by is By.GRID_WORKER and found.is_reported_by(event.account_id)
        case = note_absence(found, absence, uow) if is_own_report else found
        if get_mediation(case).mediator_id == event.account_id and not _works_for_lead(event, case):
            save(release_mediator(case, now=uow.now), uow)


def _works_for_lead(account: AccountOpened, case: Case) -> bool:
    if case.work.lead == COMMUNITY_WORK:
        return account.community == case.place.community and not _LOCAL_ROLES.isdisjoint(account.roles)
    return Role.DEPARTMENT in account.roles and account.department == case.work.lead


EVENTS = (on(AccountOpened, apply_staff_change),)
