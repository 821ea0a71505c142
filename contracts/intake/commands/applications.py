"""The commands of the catalogue of services, and of applications 申请办事."""

from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

from msgspec import UNSET, Struct, UnsetType

from contracts.intake.commands.cases import CaseCommand, IntakeCommand
from contracts.intake.views.applications import CatalogueReceipt
from contracts.limits import MAX_TEXT_LENGTH, Code, Version, described, limited, words
from contracts.readers import Readers, read_by
from contracts.vocabulary import ChosenPlace, Evidence

_Name = Annotated[str, limited(minLength=1, maxLength=60)]
_Papers = Annotated[tuple[_Name, ...], limited(maxItems=20)]
_Received = Annotated[_Papers, described("All papers that the window has seen, as the service names them.")]


class SentPhoto(Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Says which paper one file of `evidence` shows."""

    paper: _Name
    media_id: UUID


_Photos = Annotated[tuple[SentPhoto, ...], limited(maxItems=100), described("For residents only.")]


class SaveCatalogueItem(IntakeCommand[CatalogueReceipt]):
    """Add a service to the catalogue, or give a `code` to change or withdraw an existing service.

    Applications that are under way keep the terms under which they were taken.
    """

    method: ClassVar[str] = "save_catalogue_item"
    command_id: UUID
    code: Code | None = None
    name: _Name
    eligibility: Annotated[str, limited(minLength=1, maxLength=1000)]
    papers: _Papers = ()
    category: Code
    department: Code
    working_days: Annotated[int, limited(minimum=1, maximum=120)]
    certificate_text: Annotated[str, limited(maxLength=1000)] = ""
    withdrawn: bool = False


class TakeApplication(CaseCommand):
    """一口受理: take an application for a service of the catalogue; give the `household`, or else a `grid`.

    If the papers are complete, the application is passed on for a decision, or the certificate is issued.
    Otherwise the application waits 30 days for the missing papers, unless its category is urgent.

    A resident applies for a member of their own household, with `photos` and without a place or `received`.
    The application then waits for the window to check it.
    """

    method: ClassVar[str] = "take_application"
    worked_out: ClassVar[tuple[str, ...]] = ("found_grid", "found_place")
    item: Code
    applicant: Annotated[UUID, described("A resident, or somebody noted by `POST /people/callers/notes`.")]
    household: Code | None = None
    grid: Code | None = None
    received: _Received = ()
    evidence: tuple[Evidence, ...] = ()
    text: Annotated[
        str, limited(maxLength=2000), described("A remark for those who decide."), read_by(Readers.REPORTER)
    ] = ""
    errand: Annotated[UUID, described("The errand that has brought the application.")] | None = None
    photos: _Photos | UnsetType = UNSET
    found_grid: Code | UnsetType = UNSET
    found_place: ChosenPlace | UnsetType = UNSET


class OnAbsence(StrEnum):
    """What the window does with an application whose applicant has died or left."""

    DISCONTINUE = "discontinue"
    PASS_ON = "pass_on"  # noqa: S105 - no password


class SupplyPapers(CaseCommand):
    """补交材料: record papers that were missing. A complete application is passed on for a decision.

    The window also uses this to check what a resident has sent: it names the papers that it accepts. The
    applicant, and whoever applied for them, send `photos` in place of `received`.

    If the applicant has died or left before the application was passed on, the window can `discontinue` it.
    Nobody is asked for the papers of the dead: with `pass_on`, the department gets the application as it is.
    """

    method: ClassVar[str] = "supply_papers"
    received: _Received = ()
    evidence: tuple[Evidence, ...] = ()
    photos: _Photos | UnsetType = UNSET
    text: (
        Annotated[
            str,
            limited(maxLength=500),
            described("The window's note for the applicant."),
            read_by(Readers.REPORTER),
        ]
        | UnsetType
    ) = UNSET
    on_absence: OnAbsence | UnsetType = UNSET
    expected_version: Version | None = None


class VoidCertificate(CaseCommand):
    """作废证明: void a certificate that was issued by mistake, until its case is archived."""

    method: ClassVar[str] = "void_certificate"
    reason: Annotated[str, words(1, MAX_TEXT_LENGTH), read_by(Readers.REPORTER)]
    expected_version: Version | None = None
