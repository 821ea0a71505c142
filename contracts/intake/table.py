"""Queries of the table of cases 案件表."""

from datetime import date
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.intake.queries import IntakeQuery, Related, WithoutPrivate
from contracts.intake.views.exports import ReportedSince, ReportedUntil
from contracts.intake.views.table import EXPORT_BATCH_SIZE, ExportedCases, TablePage, TicketLabels
from contracts.limits import Code, PageSize, Search, Street, described, limited, one_of

_Figure = Annotated[Code, described("The cases behind this figure, from `since` until `until`.")]
_Work = Annotated[
    str,
    one_of("reported", "closed", "open", "late"),
    described("The cases behind this number of `GET /figures/workload`, from `since` until `until`."),
]
_Label = Annotated[str, limited(maxLength=64)]
_Sort = Annotated[str, one_of("reported", "due", "department", "place", "category", "step")]


class TableFilters(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The filters and the order of the table of cases. Without `sort`, the newest case comes first.

    To list the cases behind a figure, name it in `figure`. `scope` and `group` then choose its row: `scope`
    is what the figure is grouped by, such as `community`, and `group` is the code of that community.
    """

    q: Search | None = None
    state: Code | None = None
    step: Annotated[int, limited(minimum=1, maximum=6)] | None = None
    open: Annotated[bool, described("Neither closed nor set aside.")] = False
    due: Annotated[str, one_of("late", "today")] | None = None
    category: Code | None = None
    street: Street | None = None
    community: Code | None = None
    ever_in: Annotated[Code, described("Where the case is, or was before a reorganisation.")] | None = None
    grid: Code | None = None
    lead: Code | None = None
    department: Annotated[Code, described("The department that has the case now.")] | None = None
    since: ReportedSince | None = None
    until: ReportedUntil | None = None
    source: Annotated[_Label, described("The source of the city's ticket, such as 市长信箱.")] | None = None
    ticket_kind: Annotated[_Label, described("The kind of the city's ticket, such as 咨询.")] | None = None
    received_since: Annotated[date, described("The first day on which the city received it.")] | None = None
    received_until: Annotated[date, described("The day after the last such day.")] | None = None
    handed_over: Annotated[bool, described("Handed over to you, and not archived yet.")] = False
    archivable: Annotated[bool, described("Closed, and the archivist can archive it now.")] = False
    figure: _Figure | None = None
    scope: (
        Annotated[str, one_of("district", "street", "community", "department", "category", "grid", "unit")]
        | None
    ) = None
    group: Code | None = None
    counts: Annotated[bool, described("Only cases in the figure's numerator, or only others.")] | None = None
    work: _Work | None = None
    sort: _Sort | None = None
    descending: bool = False
    without_private: WithoutPrivate = False


class GetTablePage(IntakeQuery[TablePage], TableFilters):
    """A page of the table of cases, with the totals of the whole view."""

    method: ClassVar[str] = "table_page"
    offset: Annotated[int, limited(minimum=0, maximum=10_000_000)] = 0
    limit: PageSize = 50
    related: Related = False


class ListTicketLabels(IntakeQuery[TicketLabels]):
    """The sources and kinds of the tickets that the caller sees."""

    method: ClassVar[str] = "ticket_labels"


class ListExportedCases(IntakeQuery[ExportedCases]):
    """Cases as rows of an export."""

    method: ClassVar[str] = "exported_cases"
    case_ids: Annotated[tuple[UUID, ...], limited(maxItems=EXPORT_BATCH_SIZE)]
