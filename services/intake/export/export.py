"""The immutable export value and its state changes. Pure."""

from datetime import datetime, timedelta
from typing import ClassVar
from uuid import UUID

import msgspec

from chassis.principal import Principal, require_account_id
from chassis.refusal import Forbidden, Refusal
from contracts.intake.commands.exports import ExportFilters, Language, MakeExport
from contracts.intake.views.cases import PageOrder
from contracts.intake.views.exports import Encoding, ExportReceipt, ExportState, ExportView
from contracts.vocabulary import Role
from services.intake.case.authority import COMMUNITY, Visibility, get_location_visibility, get_visibility
from services.intake.case.lists.conditions import Listing
from services.intake.case.lists.filters import Cursor, parse_filters

MAX_UNFINISHED = 3
KEPT_FOR = timedelta(hours=24)
MAX_ROWS = 500_000
_DISTRICT_ROLES = (Role.DISPATCHER, Role.INSPECTOR)


class TooManyExports(Refusal):
    """The account already has the maximum number of exports in progress."""

    code: ClassVar[str] = "too_many_exports"


class Export(msgspec.Struct, frozen=True, kw_only=True):
    """An export job.

    `behind` is the cursor of the last case written. `filters` is erased when the job finishes. `size_bytes`
    and `chunks` measure the part of the file written so far. `sha256` is the hash (hex) of the complete file.
    """

    export_id: UUID
    principal: Principal
    filters: ExportFilters | None
    encoding: Encoding
    language: Language
    state: ExportState
    requested_at: datetime
    expires_at: datetime
    worked_at: datetime
    rows: int = 0
    size_bytes: int = 0
    chunks: int = 0
    sha256: str | None = None
    behind: Cursor | None = None
    plain_codes: bool | None = None

    @property
    def job_id(self) -> UUID:
        """The export's id."""
        return self.export_id

    @property
    def account_id(self) -> UUID:
        """The account that requested the export."""
        return require_account_id(self.principal)

    @property
    def listing(self) -> Listing:
        """The list to export, with the permissions that the caller had at the time of the request."""
        assert self.filters is not None, "a finished export is never claimed"
        return Listing(
            visibility=_find_exportable_cases(self.principal),
            places=get_location_visibility(self.principal),
            filters=parse_filters(self.principal, self.filters),
            order=PageOrder.NEWEST,
        )

    def to_receipt(self) -> ExportReceipt:
        """Return the receipt that answers the export command."""
        return ExportReceipt(export_id=self.export_id, state=self.state)

    def to_view(self) -> ExportView:
        """Return the export's state and progress."""
        return ExportView(
            export_id=self.export_id,
            state=self.state,
            encoding=self.encoding,
            rows=self.rows,
            size_bytes=self.size_bytes,
            chunks=self.chunks,
            sha256=self.sha256,
            requested_at=self.requested_at,
            expires_at=self.expires_at,
        )


def create(command: MakeExport, principal: Principal, unfinished: int, *, now: datetime) -> Export:
    """Return a new, queued export; `unfinished` is the number of the account's unfinished exports.

    Raises: Forbidden unless the caller is a dispatcher, inspector or clerk; Invalid for malformed filters;
    TooManyExports if the account already has three unfinished exports.
    """
    _find_exportable_cases(principal)
    parse_filters(principal, command.filters)
    if unfinished >= MAX_UNFINISHED:
        raise TooManyExports(at_a_time=MAX_UNFINISHED)
    return Export(
        export_id=command.export_id,
        principal=principal,
        filters=command.filters,
        encoding=command.encoding,
        language=command.language,
        plain_codes=command.plain_codes is True,
        state=ExportState.QUEUED,
        requested_at=now,
        expires_at=now + KEPT_FOR,
        worked_at=now,
    )


def add_chunk(export: Export, *, rows: int, size_bytes: int, last: Cursor | None, now: datetime) -> Export:
    """Return the export after one more chunk has been written."""
    return msgspec.structs.replace(
        export,
        state=ExportState.RUNNING,
        rows=export.rows + rows,
        size_bytes=export.size_bytes + size_bytes,
        chunks=export.chunks + 1,
        behind=last or export.behind,
        worked_at=now,
    )


def mark_ready(export: Export, *, sha256: str) -> Export:
    """Return the export marked as ready. Its filters are erased, since a search may name a person."""
    return msgspec.structs.replace(export, state=ExportState.READY, sha256=sha256, filters=None)


def mark_too_large(export: Export) -> Export:
    """Return the export marked as over the row limit, without a file."""
    return msgspec.structs.replace(
        export, state=ExportState.TOO_LARGE, size_bytes=0, chunks=0, filters=None, behind=None
    )


def _find_exportable_cases(principal: Principal) -> Visibility:
    """Return the cases that the caller may export: the district's or their community's.

    Raises: Forbidden.
    """
    visibility = Visibility(
        district=principal.has(*_DISTRICT_ROLES),
        community=principal.scope.get(COMMUNITY) if principal.has(Role.CLERK) else None,
        grids=(),
        reporter_id=None,
        department=None,
        confidential=get_visibility(principal).confidential,
        roles=principal.roles,
    )
    if not visibility.district and visibility.community is None:
        raise Forbidden("exports are for dispatchers, inspectors and clerks")
    return visibility
