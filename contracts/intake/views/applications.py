"""The catalogue of services 办事指南, and the record of an application 申请办事."""

from datetime import date, datetime
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.procedures import Finding


class CatalogueItem(msgspec.Struct, frozen=True, kw_only=True):
    """A service: who qualifies, which papers it takes, who decides and within how many working days.

    If `certificate_text` is set, the service is a certificate that the window issues. An item that is marked
    as an example has not been checked by the district. An item is not `offered` if it is withdrawn, or its
    category or department is gone.
    """

    code: str
    name: str
    eligibility: str
    papers: tuple[str, ...]
    category: str
    department: str = ""
    working_days: int
    certificate_text: str = ""
    is_example: bool = False
    withdrawn: bool = False
    offered: bool = True


class Catalogue(msgspec.Struct, frozen=True, kw_only=True):
    """The district's services, and the `categories` that a service can have."""

    items: tuple[CatalogueItem, ...]
    categories: tuple[str, ...]


class CatalogueReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The code of a saved service."""

    code: str


class PaperPhoto(msgspec.Struct, frozen=True, kw_only=True):
    """Says which paper one of an application's files shows."""

    paper: str
    media_id: UUID


class Application(msgspec.Struct, frozen=True, kw_only=True):
    """An application, with the service as it was described on the day when the window took it.

    `accepted_on` and `due_on` are set when the application is passed on for a decision. `voided` applies only
    to a certificate. `to_check` is true from when a resident sends it, or a paper for it, until the window
    has looked. Until then, a paper with one of the `photos` does not count as missing, and is
    `unchecked` if its photo has come since the window last looked. The missing papers are
    `waived` if the window passed the application on without them after the applicant's death.
    """

    item: CatalogueItem
    taken_on: date
    missing: tuple[str, ...] = ()
    accepted_on: date | None = None
    due_on: date | None = None
    errand_id: UUID | None = None
    voided: bool = False
    to_check: bool = False
    photos: tuple[PaperPhoto, ...] = ()
    unchecked: tuple[str, ...] = ()
    waived: bool | UnsetType = UNSET


class ApplicationSummary(msgspec.Struct, frozen=True, kw_only=True):
    """An application in a list. Only the window gets the service's `name`, the `address` and the decision.

    `check_by` is the window's deadline for papers that it has `to_check`. An application of another community
    is `elsewhere`, and cannot be opened. The list of one applicant has the code of the service in `item`.
    """

    case_id: UUID
    number: str
    state: str
    needs_papers: bool
    name: str = ""
    address: str = ""
    household: str | None = None
    to_check: bool | UnsetType = UNSET
    check_by: datetime | UnsetType = UNSET
    finding: Finding | UnsetType = UNSET
    decided_on: date | UnsetType = UNSET
    elsewhere: bool | UnsetType = UNSET
    item: str | UnsetType = UNSET


class ApplicationList(msgspec.Struct, frozen=True, kw_only=True):
    """Up to 500 applications, newest first."""

    items: tuple[ApplicationSummary, ...]
