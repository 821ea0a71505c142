"""Names what a disclosure withholds, so that no page or paper takes it for absent. Pure."""

from chassis.principal import Principal
from contracts.intake.views.cases import CasePart
from contracts.vocabulary import Role
from services.intake.case.access.disclosure import OF_OTHER_RESIDENTS, Access, Disclosure, find_disclosure
from services.intake.case.model.case import Case

# Inspectors come first, because they can export a dossier.
_WHOM_TO_ASK = (Role.INSPECTOR, Role.DISPATCHER, Role.CLERK)


def list_withheld(case: Case, disclosure: Disclosure) -> tuple[CasePart, ...]:
    """Return the parts of a case that a reader does not get, whether or not they are empty."""
    sees_only_progress = disclosure.access is Access.PROGRESS
    reads_report = disclosure.access in {Access.ORIGINAL, Access.MASKED}
    is_withheld = {
        CasePart.REPORT: not reads_report,
        CasePart.LATER_WORDS: reads_report and case.privacy.held is not None and not disclosure.held_words,
        CasePart.PAPERS: case.has_papers and not (reads_report and disclosure.papers),
        CasePart.PLACE: not disclosure.exactly,
        CasePart.RESULT: sees_only_progress or not disclosure.results,
        CasePart.SCORE: sees_only_progress,
    }
    return tuple(part for part in CasePart if is_withheld[part])


def find_readers_of_withheld(case: Case, disclosure: Disclosure) -> dict[CasePart, Role]:
    """Return whom the caller can ask about each withheld part: the first staff role that may read it.

    If no staff role may, the answer is `DEPARTMENT`.
    """
    parts = list_withheld(case, disclosure)
    if not parts:
        return {}
    lacking = {role: _list_withheld_from(role, case) for role in _WHOM_TO_ASK}
    return {
        part: next((role for role in _WHOM_TO_ASK if part not in lacking[role]), Role.DEPARTMENT)
        for part in parts
    }


def _list_withheld_from(role: Role, case: Case) -> tuple[CasePart, ...]:
    """Return the parts of a case that an imaginary member of staff with just this role would not get."""
    staff = Principal(subject=role, roles=frozenset({role}), scope={"community": case.place.community})
    withheld = list_withheld(case, find_disclosure(staff, case) or OF_OTHER_RESIDENTS)
    # Whoever may not read the report may not read its additions either.
    return (*withheld, CasePart.LATER_WORDS) if CasePart.REPORT in withheld else withheld
