"""Intake's copy of who has died or left, and the check of the persons that a step names."""

from uuid import UUID

import sqlalchemy as sa

from chassis.data.table_store import TableStore
from chassis.data.unit_of_work import UnitOfWork
from chassis.refusal import Conflict, Invalid
from contracts.intake.views.absences import AbsenceCause
from contracts.intake.views.proceedings import PersonPart
from services.intake.case.lifecycle.advancing import Outcome
from services.intake.case.model.absence import set_absence
from services.intake.case.model.case import Case
from services.intake.case.model.proceeding import get_mediation, get_record
from services.intake.case.model.tables import metadata
from services.intake.case.model.values import Absence

absent_persons = sa.Table(
    "absent_person",
    metadata,
    sa.Column("person_id", sa.UUID, primary_key=True),
    sa.Column("cause", sa.Text),
)


class AbsenceStore(TableStore[UUID, Absence], table=absent_persons, upsert=True):
    """The persons who have died, left the district or been deleted, by id."""


def admit_persons(step: Outcome, before: Case | None, uow: UnitOfWork) -> Outcome:
    """Copy the known absences of the persons that a step has just named into its case.

    Raises: Invalid if one of them has died, and Conflict if a newly named one was deleted, unless the step
    reports a danger or violence.
    """
    case = step.case
    named = () if case.proceeding is None else case.proceeding.persons
    if not named or (before is not None and get_record(before).persons is named):
        return step
    store = uow.store(AbsenceStore)
    store.prefetch(each.person_id for each in named)
    for person in named:
        if (absence := store.get(person.person_id)) is None:
            continue
        if absence.cause is AbsenceCause.DECEASED and not _is_emergency(case, before):
            _refuse(person.part)
        is_new = before is None or all(e.person_id != person.person_id for e in get_record(before).persons)
        if absence.cause is AbsenceCause.DELETED and is_new and not _is_emergency(case, before):
            raise Conflict("somebody named here is off the register, or about to be; ask the service centre")
        case = set_absence(case, absence)
    return step._replace(case=case)


def _is_emergency(case: Case, before: Case | None) -> bool:
    if before is None:
        return case.danger.is_active or get_mediation(case).violence
    return get_mediation(case).violence and not get_mediation(before).violence


def _refuse(part: PersonPart) -> None:
    if part is PersonPart.APPLICANT:
        raise Invalid(
            "this person is on record as dead; apply in a relative's name, or correct the register first",
            field="applicant",
        )
    raise Invalid(
        "somebody named here is on record as dead; name an heir or another person, or correct the register",
        field="parties",
    )
