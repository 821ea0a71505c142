"""The record of an application, a mediation or a petition: ids, codes and dates, but no free text."""

from datetime import date
from enum import StrEnum
from uuid import UUID

import msgspec

from contracts.intake.views.applications import Application
from contracts.intake.views.cases import CaseAction
from contracts.intake.views.mediation import Mediation
from contracts.intake.views.petitions import Petition
from contracts.procedures import Finding, Procedure


class PersonPart(StrEnum):
    """The part that somebody has in a case."""

    APPLICANT = "applicant"  # 申请人
    PARTY = "party"  # 当事人
    PETITIONER = "petitioner"  # 信访人
    MEDIATOR = "mediator"  # 调解员


class CasePerson(msgspec.Struct, frozen=True, kw_only=True):
    """Somebody who has a part in a case. Only registry knows the name."""

    person_id: UUID
    part: PersonPart


class Conclusion(msgspec.Struct, frozen=True, kw_only=True):
    """办理结论: what a department has found. Its text is in the timeline entry at `position`.

    `reference` is the number of the decision in the department's own system. A `copied` finding was taken
    from the department's result by whoever checks it.
    """

    finding: Finding
    cycle: int
    position: int
    on: date
    department: str
    reference: str = ""
    copied: bool = False


class CaseProceeding(msgspec.Struct, frozen=True, kw_only=True):
    """The record of a procedure. `waits_until` is the last day for the reporter's answer or the follow-up."""

    persons: tuple[CasePerson, ...] = ()
    waits_until: date | None = None
    conclusion: Conclusion | None = None
    broken_agreement: Conclusion | None = None
    application: Application | None = None
    mediation: Mediation | None = None
    petition: Petition | None = None


class ProceedingView(msgspec.Struct, frozen=True, kw_only=True):
    """A case's record, as far as the caller may read it, and the steps that the caller may take.

    Until the case is answered, only its lead gets the conclusion. `findings` are the conclusions that the
    procedure allows. The gateway adds `mediator_name` for staff. `facts` is the mediator's statement of
    the facts. `broken_terms` and `broken_facts` are those of the broken agreement.
    """

    case_id: UUID
    procedure: Procedure
    proceeding: CaseProceeding
    conclusion_text: str = ""
    facts: str = ""
    broken_terms: str = ""
    broken_facts: str = ""
    mediator_name: str = ""
    findings: tuple[Finding, ...] = ()
    actions: tuple[CaseAction, ...] = ()
