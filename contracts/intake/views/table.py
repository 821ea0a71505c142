"""The table of cases 案件表: its pages, and the rows of its export."""

from datetime import datetime
from uuid import UUID

import msgspec
from msgspec import UNSET, UnsetType

from contracts.categories import Meaning
from contracts.intake.views.cases import CasePart, CaseSummary, Channel
from contracts.vocabulary import Building

EXPORT_BATCH_SIZE = 500


class TableRow(CaseSummary, frozen=True, kw_only=True):
    """A case in the table. In the list for a rate, `counts` says whether it is in the numerator.

    `building` and `household` are None if the caller may not know the exact place.
    `is_incident` marks an incident's main case, whose `grid` lies in only one of the incident's `places`.
    """

    order_id: UUID | None = None
    counts: bool | None = None
    building: Building | UnsetType | None = UNSET
    household: str | UnsetType | None = UNSET
    is_incident: bool | UnsetType = UNSET


class TablePage(msgspec.Struct, frozen=True, kw_only=True):
    """A page of the table. `total`, `open` and `late` count all cases that match the filters.

    `related` counts the related cases that are listed after the exact matches; it is 0 on every page before
    the last page of exact matches.
    """

    items: tuple[TableRow, ...]
    total: int
    open: int
    late: int
    related: int = 0


class TicketLabels(msgspec.Struct, frozen=True, kw_only=True):
    """The commonest values for the filters `source` and `ticket_kind`, as the city writes them.

    `has_tickets` says whether there are any tickets from the city, with or without such values.
    """

    sources: tuple[str, ...]
    kinds: tuple[str, ...]
    has_tickets: bool


class ExportedCase(msgspec.Struct, frozen=True, kw_only=True):
    """A case with as much of its text and address as the caller may read.

    The gateway adds the lead's answer, `result`, and when its order was signed for and answered. The numbers
    of places and of the lead are the district's own. The `city_` fields are those of the city's ticket.
    An empty field of one of the `withheld_parts` says nothing.
    """

    case_id: UUID
    number: str
    state: str
    category: str | None
    community: str
    grid: str
    lead: str | None
    text: str
    address: str
    reported_at: datetime
    due_at: datetime | None
    waits_for: str | None
    closed_at: datetime | None
    closure: str | None
    score: int | None
    order_id: UUID | None
    result: str | None = None
    signed_at: datetime | None = None
    answered_at: datetime | None = None
    street: str | None = None
    channel: Channel | None = None
    city_number: str | None = None
    city_source: str | None = None
    city_kind: str | None = None
    step: int | None = None
    urgency: str | None = None
    cycle: int = 0
    late: bool = False
    category_group: str | None = None
    category_subgroup: str | None = None
    community_number: str | None = None
    grid_number: str | None = None
    lead_number: str | None = None
    confidential: bool = False
    meaning: Meaning | UnsetType = UNSET
    withheld_parts: tuple[CasePart, ...] = ()


class ExportedCases(msgspec.Struct, frozen=True, kw_only=True):
    """The requested cases that the caller may see, in the order of the request."""

    items: tuple[ExportedCase, ...]
