"""The catalogue of services 办事指南, and the record of an application 申请办事."""

from datetime import date
from uuid import UUID

import msgspec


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


class Application(msgspec.Struct, frozen=True, kw_only=True):
    """An application, with the service as it was described on the day when the window took it.

    `accepted_on` and `due_on` are set when the application is passed on for a decision. `voided` applies only
    to a certificate.
    """

    item: CatalogueItem
    taken_on: date
    missing: tuple[str, ...] = ()
    accepted_on: date | None = None
    due_on: date | None = None
    errand_id: UUID | None = None
    voided: bool = False


class ApplicationSummary(msgspec.Struct, frozen=True, kw_only=True):
    """An application in a list. Only the window gets the service's `name` and the `address`."""

    case_id: UUID
    number: str
    state: str
    needs_papers: bool
    name: str = ""
    address: str = ""
    household: str | None = None


class ApplicationList(msgspec.Struct, frozen=True, kw_only=True):
    """Up to 500 applications, newest first."""

    items: tuple[ApplicationSummary, ...]
