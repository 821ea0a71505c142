"""Who may learn the names of a case's applicant, parties or petitioner."""

from uuid import UUID

from msgspec.structs import replace

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import NotFound
from contracts.categories import Flag
from contracts.intake.queries import GetCasePersons
from contracts.intake.views.cases import PersonsOfCase
from contracts.intake.views.proceedings import PersonPart
from contracts.procedures import CENTRE, Procedure
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import Access, find_department_disclosure, find_disclosure
from services.intake.case.lifecycle.permissions import is_window
from services.intake.case.model.case import Case
from services.intake.case.model.states import STILL_OPEN
from services.intake.case.steps.reaching import is_kept_from_department
from services.intake.case.store import reads
from services.intake.case.store.reads import is_responsible_for

_WITH_PERSONS = frozenset({Procedure.APPLICATION, Procedure.DISPUTE, Procedure.PETITION})


def list_visible_parties(
    case: Case, principal: Principal, *, department_name: str, is_responsible: bool
) -> PersonsOfCase:
    """Return the parties whose names the caller may see. Raises: NotFound.

    A department may see the names until the case closes, because it prints its answer only after recording
    it.
    """
    disclosure = find_disclosure(principal, case) or find_department_disclosure(principal, case)
    if disclosure is None:
        raise NotFound
    # Clerks read the log of disclosures, and must not learn from it who has petitioned.
    is_secret = case.confidential or Role.CLERK not in case.restriction.rules.reads
    nobody = PersonsOfCase(person_ids=(), number=case.number, confidential=is_secret)
    if case.procedure not in _WITH_PERSONS or disclosure.access not in {Access.ORIGINAL, Access.MASKED}:
        return nobody
    everybody = replace(
        nobody,
        person_ids=_list_person_ids(case),
        with_contact=True,
        with_identity=case.procedure is Procedure.APPLICATION
        and not case.traits.has(Flag.ENQUIRY)
        and principal.has(Role.CLERK, Role.DEPARTMENT),
    )
    if case.report.submitter_id not in {None, case.report.reporter_id} and is_window(case, principal):
        everybody = replace(everybody, submitter_id=case.report.submitter_id)
    if principal.has(*CENTRE):
        return everybody
    if principal.has(Role.DEPARTMENT):
        is_kept = is_kept_from_department(
            case, department_name=department_name, is_responsible=is_responsible
        )
        return nobody if is_kept or case.work.returned or case.state not in STILL_OPEN else everybody
    if principal.has(Role.CLERK, Role.COMMITTEE, Role.GRID_WORKER):
        return replace(everybody, community=case.place.community)
    if case.report.submitter_id is not None and case.is_reported_by(principal.account):
        # The name alone, so that somebody who has applied for both parents can tell the two apart.
        return replace(nobody, person_ids=everybody.person_ids)
    return replace(
        nobody, person_ids=tuple(each for each in everybody.person_ids if each == principal.account)
    )


def _list_person_ids(case: Case) -> tuple[UUID, ...]:
    named = () if case.proceeding is None else case.proceeding.persons
    if case.procedure is Procedure.APPLICATION:
        # The parties of a former dispute have applied for nothing.
        named = tuple(each for each in named if each.part is PersonPart.APPLICANT)
    return tuple(dict.fromkeys(each.person_id for each in named)) or tuple(
        filter(None, [case.report.reporter_id])
    )


def get_case_persons(database: Database, principal: Principal, query: GetCasePersons) -> PersonsOfCase:
    """Return the persons of a case whose names the caller may see. Raises: NotFound."""
    with database.reading() as connection:
        case = reads.find_case(connection, query.case_id)
        if case is None:
            raise NotFound
        is_responsible = is_responsible_for(connection, principal.department, case)
    return list_visible_parties(
        case, principal, department_name=query.department_name, is_responsible=is_responsible
    )


QUERIES = (answer(GetCasePersons, get_case_persons),)
