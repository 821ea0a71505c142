"""The queries for the catalogue of services and for applications."""

from typing import ClassVar
from uuid import UUID

from msgspec import UNSET, UnsetType

from contracts.intake.queries import IntakeQuery
from contracts.intake.views.applications import ApplicationList, Catalogue
from contracts.rpc import WritingQuery
from contracts.vocabulary import ChosenPlace


class GetCatalogue(IntakeQuery[Catalogue]):
    """办事指南: the services that people can apply for at a community's window."""

    method: ClassVar[str] = "service_catalogue"


class ListApplications(IntakeQuery[ApplicationList]):
    """The open applications of your community or grids; with `errand`, all submitted through that errand.

    With `applicant`, a clerk gets all applications of that resident, wherever in the district they were made.
    With `mine`, anybody gets only those that are in their own name or that they have submitted.
    """

    method: ClassVar[str] = "list_applications"
    errand: UUID | None = None
    applicant: UUID | None = None
    mine: bool | UnsetType = UNSET


class ListMovedApplicants(IntakeQuery[tuple[UUID, ...]]):
    """The applicants who have moved, and whose applications do not have the new address yet."""

    method: ClassVar[str] = "moved_applicants"


class NoteApplicantHomes(IntakeQuery[None], WritingQuery[None]):
    """Write these persons' homes into their applications that lack an address."""

    method: ClassVar[str] = "note_applicant_homes"
    homes: dict[UUID, ChosenPlace]
