"""Takes a report that was not fixed into an open incident of its kind."""

from chassis.data.unit_of_work import UnitOfWork
from services.intake.case.lifecycle.advancing import Actor, Outcome
from services.intake.case.model.case import Case
from services.intake.case.model.states import By, Step
from services.intake.case.steps.restoring import STILL_AFFECTED
from services.intake.case.store.repository import Timeline
from services.intake.incident.joining.attaching import attach, find_incident_to_join
from services.intake.incident.targets import OpenIncidents, find_target


def rejoin(case: Case, main: Case, uow: UnitOfWork) -> Outcome | None:
    """Return the step that attaches a report to an open incident after it left `main` as not fixed.

    A report stays apart once somebody has taken it out, or has given it to another department.
    """
    timeline = uow.store(Timeline).timeline_of(case)
    *_, left = (each for each in timeline if each.step is Step.UNMERGE)
    if left.detail["reason"] != STILL_AFFECTED or case.work.lead not in {None, main.work.lead}:
        return None
    former = find_target(uow.connection, main.case_id) if main.is_incident else None
    for incident in uow.store(OpenIncidents).all():
        is_same = (
            incident.is_like(former)
            if former
            else incident.is_about(main.classification.category, main.meaning)
        )
        if is_same and find_incident_to_join(case, timeline, uow=uow, chosen=incident.incident_id):
            return attach(case, incident, Actor(By.RULE, uow.now))
    return None
