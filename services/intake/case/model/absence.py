"""What it means for a case that one of its persons has died or left. Pure."""

from uuid import UUID

from contracts.intake.views.absences import AbsenceCause, CaseAbsence
from contracts.intake.views.proceedings import PersonPart
from contracts.procedures import AUDIENCES, Procedure
from contracts.vocabulary import Role
from services.intake.case.model.case import Case
from services.intake.case.model.errors import ReporterUnknown
from services.intake.case.model.values import Absence

REPORTER = "reporter"
# The part that the reporter has as long as the procedure names nobody.
_MAIN_PARTS = {
    Procedure.APPLICATION: PersonPart.APPLICANT,
    Procedure.DISPUTE: PersonPart.PARTY,
    Procedure.PETITION: PersonPart.PETITIONER,
}


def find_cause(case: Case, person_id: UUID | None) -> AbsenceCause | None:
    """Return why a person of a case is absent, or None if they are not."""
    return next((each.cause for each in case.absent if each.person_id == person_id), None)


def set_absence(case: Case, absence: Absence) -> Case:
    """Return a case in which a person's absence is recorded or cleared."""
    if find_cause(case, absence.person_id) is absence.cause:
        return case
    others = tuple(each for each in case.absent if each.person_id != absence.person_id)
    return case.with_changes(absent=(*others, absence) if absence.cause else others)


def is_reporter_absent(case: Case) -> bool:
    """Return whether the reporter has died or left, so that the case must not wait for them."""
    return find_cause(case, case.report.reporter_id) is not None


def has_reporter_died(case: Case) -> bool:
    """Return whether the reporter, who in an application is the applicant, is on record as dead."""
    return find_cause(case, case.report.reporter_id) is AbsenceCause.DECEASED


def get_reporter_to_contact(case: Case) -> UUID:
    """Return the reporter's account, unless they have died or were deleted. Raises: ReporterUnknown."""
    reporter = case.report.reporter_id
    if reporter is None or find_cause(case, reporter) in {AbsenceCause.DECEASED, AbsenceCause.DELETED}:
        raise ReporterUnknown
    return reporter


def is_secret(case: Case) -> bool:
    """Return whether local staff must not learn who reported a case, even from news of a death or move."""
    is_local = Role.CLERK in AUDIENCES[case.lasting_audience].reads
    return case.confidential or case.may_accuse_unread or not is_local


def list_absences(case: Case) -> tuple[CaseAbsence, ...]:
    """Return the absent persons of a case with their parts."""
    main = _MAIN_PARTS.get(case.procedure)
    named = case.proceeding.persons if main and case.proceeding else ()
    named = tuple(each for each in named if main is PersonPart.PARTY or each.part is main)
    found = [
        CaseAbsence(part=each.part, cause=cause, person_id=each.person_id)
        for each in named
        if (cause := find_cause(case, each.person_id))
    ]
    cause = find_cause(case, case.report.reporter_id)
    if cause and all(each.person_id != case.report.reporter_id for each in named):
        is_own_matter = not named and cause is not AbsenceCause.LEFT_POST
        found.append(CaseAbsence(part=main if main and is_own_matter else REPORTER, cause=cause))
    return tuple(found)


def list_absent_subjects(case: Case) -> tuple[CaseAbsence, ...]:
    """Return the absent applicant, parties or petitioner."""
    return tuple(each for each in list_absences(case) if each.part == _MAIN_PARTS.get(case.procedure))
