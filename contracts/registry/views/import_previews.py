"""The preview of an import of residents or owners: its rows as they were understood, and its questions."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import described
from contracts.registry.views.people import RowFault


class ImportAnswer(StrEnum):
    """An answer to a question about a row. `first` and `second` choose one of two phones."""

    YES = "yes"
    NO = "no"
    FIRST = "first"
    SECOND = "second"


class ImportQuestion(msgspec.Struct, frozen=True, kw_only=True):
    """A doubtful cell, with the name in its row. `key` names it among an import's `answers`."""

    key: str
    row: int
    name: str
    words: str
    answer: ImportAnswer | None


class ImportQuestions(msgspec.Struct, frozen=True, kw_only=True):
    """The questions of one kind. An answer under `code` counts for all that have none of their own."""

    code: str
    count: int
    unanswered: int
    items: Annotated[tuple[ImportQuestion, ...], described("The first hundred, unanswered ones first.")]


class MisplacedColumn(msgspec.Struct, frozen=True, kw_only=True):
    """A column that is read as `field`, although most of its cells look like another field."""

    heading: str
    field: str
    looks_like: str


class ClashingImport(msgspec.Struct, frozen=True, kw_only=True):
    """An earlier import that the caller may undo; `rows` counts faulty rows about people that it wrote."""

    import_id: UUID
    imported_at: datetime
    rows: int


class PreviewList(StrEnum):
    """Which rows of a preview are listed. `changed` are those that change something on record."""

    ALL = "all"
    CHANGED = "changed"
    FAULTY = "faulty"
    WARNED = "warned"


class RowOutcome(StrEnum):
    """What an import does with a row."""

    NEW = "new"  # 新登记
    CORRECTED = "corrected"  # 更正
    COMPLETED = "completed"  # 补充信息
    KNOWN = "known"  # 原已登记
    FAULTY = "faulty"  # 不导入


class FieldChange(msgspec.Struct, frozen=True, kw_only=True):
    """A field's masked value on record, and its value after the import."""

    field: str
    before: str | None
    after: str | None


class PreviewRow(msgspec.Struct, frozen=True, kw_only=True):
    """A row as it was understood, by field and masked as in the register.

    `notes` are its faults or warnings, and `quotes` the cells that they are about. A row with notes has its
    name in full, so that it can be found in the file.
    """

    row: int
    outcome: RowOutcome
    values: dict[str, str]
    changes: tuple[FieldChange, ...] = ()
    notes: tuple[RowFault, ...] = ()
    quotes: dict[str, str] = {}


class PreviewPage(msgspec.Struct, frozen=True, kw_only=True):
    """Fifty rows of one list, and the length of every list.

    A dry run keeps all rows, and an import only those with faults or warnings.
    """

    totals: dict[str, int]
    items: tuple[PreviewRow, ...]
