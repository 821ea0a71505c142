"""Views of background imports of long files."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import described
from contracts.registry.views.import_previews import (
    ClashingImport,
    ImportQuestions,
    MisplacedColumn,
    PreviewPage,
)
from contracts.registry.views.people import ColumnRead, ImportKind, NewPlaces, RowFault
from contracts.tables import TableMatch


class ImportState(StrEnum):
    """The state of an import."""

    QUEUED = "queued"  # 排队中
    CHECKING = "checking"  # 核对中
    WRITING = "writing"  # 写入中
    DONE = "done"  # 已完成
    REFUSED = "refused"  # 有错误，未导入
    FAILED = "failed"  # 未能完成，未导入


class ImportReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id under which an import can be followed, and how many rows its file has."""

    import_id: UUID
    state: ImportState
    rows: int


class RowMention(msgspec.Struct, frozen=True, kw_only=True):
    """The name in a row, and its text about a death or a move. Returned only by a dry run with `ask`."""

    row: int
    name: str
    words: str


class RowQuote(RowMention, frozen=True, kw_only=True):
    """The name in a row, and a cell that has a fault or a warning.

    Only an import with `ask` returns this.
    """

    column: str


class ImportView(msgspec.Struct, frozen=True, kw_only=True):
    """An import's progress and results.

    While it is `checking` or `writing`, `handled` is the number of rows done. `faulty` rows were not
    imported; `faults` and `warnings` are the first hundred. The result file lists all faults and warnings,
    and is available until `expires_at`.
    """

    import_id: UUID
    kind: ImportKind
    state: ImportState
    dry_run: bool
    requested_at: datetime
    expires_at: datetime
    rows: int
    handled: int
    new: int
    known: int
    corrected: int
    faulty: int
    faults: tuple[RowFault, ...]
    columns: tuple[ColumnRead, ...]
    passed_over: Annotated[tuple[int, ...], described("Rows with totals, notes or a repeated heading.")]
    other_phones: Annotated[tuple[int, ...], described("Rows whose phone differs from the record.")] = ()
    new_places: NewPlaces | None = None
    warnings: Annotated[
        tuple[RowFault, ...],
        described("Cells that are skipped or should be checked; their rows are still imported."),
    ] = ()
    warned: Annotated[int, described("How many rows have warnings.")] = 0
    completed: Annotated[int, described("How many of the known persons get facts that they lacked.")] = 0
    vacant: Annotated[int, described("How many flats are newly marked as empty.")] = 0
    questions: Annotated[tuple[int, ...], described("Faulty rows that `present_rows` can confirm.")] = ()
    mentions: tuple[RowMention, ...] = ()
    quotes: tuple[RowQuote, ...] = ()
    match: TableMatch | None = None
    preview: Annotated[PreviewPage | None, described("Only an import with `ask` has one.")] = None
    doubts: Annotated[tuple[ImportQuestions, ...], described("The questions that `answers` settles.")] = ()
    misplaced: Annotated[
        tuple[MisplacedColumn, ...], described("Choose other columns, or confirm `misplaced_column`.")
    ] = ()
    clash: Annotated[ClashingImport | None, described("If that import was wrong, undo it first.")] = None


class ImportFile(msgspec.Struct, frozen=True, kw_only=True):
    """The result of an import as a table, compressed and encrypted for the requester."""

    content: bytes


class ImportSample(msgspec.Struct, frozen=True, kw_only=True):
    """A workbook with the headings of an import and no rows yet."""

    content: bytes


class ImportKey(msgspec.Struct, frozen=True, kw_only=True):
    """The public key with which files are encrypted."""

    public: bytes
