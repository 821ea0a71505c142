"""How a procedure may end after its applicant, a party or its petitioner has died or left. Pure."""

from collections.abc import Sequence

from chassis.refusal import Invalid
from contracts.intake.commands.proceedings import ConcludeCase
from contracts.intake.views.absences import AbsenceCause, CaseAbsence
from contracts.procedures import AGREEMENTS, Finding
from services.intake.case.model.absence import list_absent_subjects
from services.intake.case.model.case import Case

_GRANTS = frozenset({Finding.APPROVED, Finding.UPHELD, Finding.PARTLY_UPHELD})


def list_findings(case: Case, shown: Sequence[CaseAbsence]) -> tuple[Finding, ...]:
    """Return the conclusions that the caller may record, given the absences that they are `shown`."""
    known = _list_known(case, shown)
    findings = case.restriction.rules.findings
    if not known:
        return findings
    barred = AGREEMENTS if _bars_agreement(case, known) else ()
    return (*(each for each in findings if each not in barred), Finding.DISCONTINUED)


def check_conclusion(case: Case, command: ConcludeCase, shown: Sequence[CaseAbsence]) -> None:
    """Refuse an agreement by a party who has died, and a grant that does not acknowledge an absence.

    Raises: Invalid.
    """
    known = _list_known(case, shown)
    if command.finding in AGREEMENTS and _bars_agreement(case, known):
        raise Invalid(
            "a party has died; name the heirs as parties, or discontinue the mediation", field="finding"
        )
    named = [each for each in list_absent_subjects(case) if each.person_id]
    if command.finding in AGREEMENTS and _bars_agreement(case, named):
        raise Invalid("no agreement can be recorded now; ask the guidance centre", field="finding")
    if command.finding is Finding.DISCONTINUED and not known:
        raise Invalid("not one of the choices", field="finding")
    if command.finding in _GRANTS and known and not command.absence_noted:
        raise Invalid(
            "this person has died or left; confirm that you decide knowing this, or discontinue the case",
            field="absence_noted",
        )


def _list_known(case: Case, shown: Sequence[CaseAbsence]) -> list[CaseAbsence]:
    return [each for each in list_absent_subjects(case) if each in shown]


def _bars_agreement(case: Case, absences: Sequence[CaseAbsence]) -> bool:
    """Return whether a party has died without having agreed. An earlier agreement can still be corrected."""
    has_agreed = case.conclusion is not None and case.conclusion.finding in AGREEMENTS
    return not has_agreed and any(each.cause is AbsenceCause.DECEASED for each in absences)
