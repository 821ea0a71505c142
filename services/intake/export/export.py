"""The immutable export value and its state changes. Pure."""

from datetime import datetime, timedelta
from typing import ClassVar
from uuid import UUID

import msgspec

from chassis.principal import Principal, require_account_id
from chassis.refusal import Forbidden, Refusal
from contracts.intake.commands.exports import ExportFilters, MakeExport
from contracts.intake.views.exports import Encoding, ExportReceipt, ExportState, ExportView, Language
from contracts.vocabulary import Role

MAX_UNFINISHED = 3
KEPT_FOR = timedelta(hours=24)
MAX_ROWS = 500_000


class TooManyExports(Refusal):
    """The account already has the maximum number of exports in progress."""

    code: ClassVar[str] = "too_many_exports"


class Export(msgspec.Struct, frozen=True, kw_only=True):
    """An export job.

    `filters` is erased when the job ends, since a search may name a person.
    """

    export_id: UUID
    principal: Principal
    filters: ExportFilters | None
    encoding: Encoding
    language: Language
    state: ExportState
    requested_at: datetime
    expires_at: datetime
    rows: int = 0
    chunks: int = 0
    plain_codes: bool = False

    @property
    def job_id(self) -> UUID:
        """The export's id."""
        return self.export_id

    @property
    def account_id(self) -> UUID:
        """The account that requested the export."""
        return require_account_id(self.principal)

    def to_receipt(self) -> ExportReceipt:
        """Return the receipt that answers the export command."""
        return ExportReceipt(export_id=self.export_id, state=self.state)

    def to_view(self) -> ExportView:
        """Return the export's state and progress."""
        return ExportView(
            export_id=self.export_id,
            state=self.state,
            encoding=self.encoding,
            language=self.language,
            plain_codes=self.plain_codes,
            rows=self.rows,
            chunks=self.chunks,
            requested_at=self.requested_at,
            expires_at=self.expires_at,
        )


def create(command: MakeExport, principal: Principal, unfinished: int, *, now: datetime) -> Export:
    """Return a new, queued export; `unfinished` is the number of the account's unfinished exports.

    Raises: Forbidden unless the caller is staff; TooManyExports if three are unfinished.
    """
    if not principal.roles - {Role.RESIDENT}:
        raise Forbidden("exports are for staff")
    if unfinished >= MAX_UNFINISHED:
        raise TooManyExports(at_a_time=MAX_UNFINISHED)
    return Export(
        export_id=command.export_id,
        principal=principal,
        filters=command.filters,
        encoding=command.encoding,
        language=command.language,
        plain_codes=command.plain_codes,
        state=ExportState.QUEUED,
        requested_at=now,
        expires_at=now + KEPT_FOR,
    )


def finish(export: Export, *, rows: int, chunks: int) -> Export:
    """Return the export as ready, or as too large if it has more than `MAX_ROWS` rows."""
    state = ExportState.READY if rows <= MAX_ROWS else ExportState.TOO_LARGE
    return msgspec.structs.replace(export, state=state, rows=rows, chunks=chunks, filters=None)
