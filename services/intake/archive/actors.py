"""The query for the staff who acted on a case, which an auditor's dossier lists."""

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, NotFound
from contracts.intake.queries import ListStepActors
from contracts.intake.views.review import StepActor, StepActors
from contracts.vocabulary import Role
from services.intake.case.access.authority import is_staff_for
from services.intake.case.model.states import By, Step
from services.intake.case.store import reads

_NEVER_NAMED = (By.RESIDENT, By.REPORTER)


def list_step_actors(database: Database, principal: Principal, query: ListStepActors) -> StepActors:
    """Return the account behind each step that staff took. Raises: Forbidden, NotFound."""
    if not principal.has(Role.ARCHIVIST, Role.INSPECTOR):
        raise Forbidden
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        entries = reads.load_timeline(connection, query.case_id)
    if case is None or not is_staff_for(principal, case.access_scope):
        raise NotFound
    # A grid worker can report in confidence too.
    was_confidential = case.confidential or any(each.step is Step.LIFT_CONFIDENTIALITY for each in entries)
    is_hidden = was_confidential or case.report.reporter_id is None
    hidden = {case.report.reporter_id, entries[0].actor} if is_hidden else set()
    return StepActors(
        items=tuple(
            StepActor(position=each.position, account_id=each.actor)
            for each in entries
            if each.actor is not None and each.actor not in hidden and each.role not in _NEVER_NAMED
        )
    )


QUERIES = (answer(ListStepActors, list_step_actors),)
