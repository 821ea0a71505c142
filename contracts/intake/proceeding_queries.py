"""Queries about the record of an application, a mediation or a petition."""

from typing import ClassVar
from uuid import UUID

from contracts.intake.queries import IntakeQuery
from contracts.intake.views.petitions import OpenPetitions
from contracts.intake.views.proceedings import ProceedingView


class ListOpenPetitions(IntakeQuery[OpenPetitions]):
    """The district's open petitions with their statutory dates, for the guidance centre."""

    method: ClassVar[str] = "list_open_petitions"


class GetProceeding(IntakeQuery[ProceedingView]):
    """The record of a case's application, mediation or petition.

    The record is empty if the caller may see only the case's progress. A party of a mediation other than its
    reporter gets only the days of the meetings and the agreement, and nothing if the dispute is confidential
    or violent.
    """

    method: ClassVar[str] = "case_proceeding"
    case_id: UUID
