"""Applies a resident's death, move or deletion to the cases that name them."""

import msgspec
import sqlalchemy as sa

from chassis.context import Context
from chassis.data.engine import Database
from chassis.data.unit_of_work import UnitOfWork
from chassis.data.working_years import WorkingYears
from chassis.processing.events import on
from contracts.changes import LOCAL_MOVES, PersonStatus
from contracts.intake.events import MovedWith
from contracts.intake.views.absences import AbsenceCause
from contracts.intake.views.proceedings import CasePerson, PersonPart
from contracts.registry.events import PersonChanged, PersonDeleted
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.lifecycle.time_limits import start_wait
from services.intake.case.model.absence import is_secret
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_application, get_record
from services.intake.case.model.states import STILL_OPEN, State
from services.intake.case.model.values import Absence
from services.intake.case.steps import triage
from services.intake.case.store.repository import CaseStore, Timeline, WaitStore
from services.intake.case.store.saving import save
from services.intake.changes import steps
from services.intake.changes.absent_persons import AbsenceStore
from services.intake.changes.disclosure import may_tell_department
from services.intake.changes.places import transfer
from services.intake.reference.repository import find_grid

_CAUSES = {PersonStatus.DECEASED: AbsenceCause.DECEASED, PersonStatus.MOVED_AWAY: AbsenceCause.MOVED_AWAY}
# Cases that have ended are included, because they can be reopened or restored.
_NAMING = sa.text("""
SELECT case_id FROM cases WHERE archived_at IS NULL AND (
    reporter_id = :person_id OR (proceeding IS NOT NULL AND proceeding -> 'persons' @> CAST(:named AS jsonb))
)
""")
# Without a condition on `proceeding`, which would make PostgreSQL read an index of all years' procedures.
_UNNOTED = sa.text("""
SELECT DISTINCT person_id FROM cases, jsonb_to_recordset(proceeding -> 'persons') AS named (person_id uuid)
JOIN absent_person AS known USING (person_id)
WHERE closed_at IS NULL AND aside_at IS NULL AND known.cause IS NOT NULL
AND NOT absent @> jsonb_build_array(jsonb_build_object('person_id', person_id))
""")


def apply_person_change(event: PersonChanged, uow: UnitOfWork) -> None:
    """Record that somebody has died, left or returned. After a local move, their applications follow."""
    cases = _record(Absence(person_id=event.person_id, cause=_CAUSES.get(event.status)), uow)
    if event.status is PersonStatus.RESIDENT:
        for case in cases:
            _follow_applicant(case, event, uow)


def apply_deletion(event: PersonDeleted, uow: UnitOfWork) -> None:
    """Record that somebody's data was deleted. Somebody who had died stays on record as dead."""
    known = uow.store(AbsenceStore).get(event.person_id)
    if known is None or known.cause is not AbsenceCause.DECEASED:
        _record(Absence(person_id=event.person_id, cause=AbsenceCause.DELETED), uow)


def note_missed_absences(database: Database) -> None:
    """Add absences to the cases that missed them, because they were being saved at the same moment."""
    with database.writing(Context.for_system()) as uow:
        for person_id in uow.connection.scalars(_UNNOTED).all():
            if absence := uow.store(AbsenceStore).get(person_id):
                _record(absence, uow)


def note_absence(case: Case, absence: Absence, uow: UnitOfWork) -> Case:
    """Save an absence in a locked case, and stop or resume waiting for its reporter accordingly."""
    tells_lead = not case.work.returned and may_tell_department(uow.connection, case, case.work.lead)
    outcome = steps.note_absence(case, absence, tells_lead=tells_lead, now=uow.now)
    if outcome.case is case:
        return case
    save(outcome, uow)
    case = outcome.case
    wait = uow.store(WaitStore).get(case.case_id) if case.state is State.AWAITING_REPORTER else None
    resumed = wait and (
        steps.return_to_window(case, now=uow.now) or triage.resume_unanswered(case, wait, now=uow.now)
    )
    if resumed:
        save(resumed, uow)
    elif absence.cause is None and case.state is State.REPORTED:
        _resume_wait(case, uow)
    return uow.store(CaseStore).get(case.case_id) or case


def _resume_wait(case: Case, uow: UnitOfWork) -> None:
    """Let a case wait again for a reporter who is back, if their absence had ended that wait."""
    if resumed := steps.resume_wait(case, uow.store(Timeline).timeline_of(case), now=uow.now):
        save(resumed, uow)
        # Saving has started a new time limit. Replace it with one that runs from when the wait first began.
        uow.store(WaitStore).put(case.case_id, start_wait(resumed.case, uow.store(WorkingYears).calendar))


def _record(absence: Absence, uow: UnitOfWork) -> list[Case]:
    """Save a person's absence or presence, and return their cases."""
    known = uow.store(AbsenceStore).get(absence.person_id)
    if absence.cause is not None or known is not None:
        uow.store(AbsenceStore).put(absence.person_id, absence)
    named = msgspec.json.encode([{"person_id": absence.person_id}]).decode()
    ids = uow.connection.scalars(_NAMING, {"person_id": absence.person_id, "named": named}).all()
    store = uow.store(CaseStore)
    store.prefetch(ids)
    return [note_absence(case, absence, uow) for case in map(store.get, ids) if case is not None]


def _follow_applicant(case: Case, event: PersonChanged, uow: UnitOfWork) -> None:
    """Move an application to its applicant's new grid; `doors.py` adds the address later.

    The case remembers the new building, so that it moves with it. A cancelled or refused case moves only when
    it is restored.
    """
    applicant = CasePerson(person_id=event.person_id, part=PersonPart.APPLICANT)
    if not (applicant in get_record(case).persons and get_application(case)):
        return
    # A rescuer needs the place of the danger, and a move would reveal a secret applicant.
    if is_secret(case) or case.danger.is_active or (grid := find_grid(uow, event.grid or "")) is None:
        return
    building = case.place.building.code if case.place.building else case.place.watch_building
    if event.change not in LOCAL_MOVES and building == event.building:
        return
    moved = case.with_changes(
        address="", point=None, building=None, household=None, watch_building=event.building
    )
    if case.state in STILL_OPEN:
        transfer(moved, grid, MovedWith.APPLICANT, uow)
    elif case.state in {State.CANCELLED, State.REFUSED}:
        save(Outcome(moved, (), ()), uow)


EVENTS = (on(PersonChanged, apply_person_change), on(PersonDeleted, apply_deletion))
