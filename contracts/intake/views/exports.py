"""Views of exports of case lists."""

from datetime import date, datetime
from enum import StrEnum
from typing import Annotated
from uuid import UUID

import msgspec

from contracts.limits import described

ReportedSince = Annotated[date, described("The first day of reporting.")]
ReportedUntil = Annotated[date, described("The day after the last day of reporting.")]


class ExportState(StrEnum):
    """The state of an export."""

    QUEUED = "queued"  # 排队中
    READY = "ready"  # 可下载
    TOO_LARGE = "too_large"  # 超出行数上限


class Encoding(StrEnum):
    """The encoding of a file."""

    UTF_8 = "utf-8"  # with a byte order mark, which spreadsheets look for
    GB18030 = "gb18030"


class Language(StrEnum):
    """The language of the headings and names."""

    ZH = "zh"
    EN = "en"


class ExportReceipt(msgspec.Struct, frozen=True, kw_only=True):
    """The id under which an export can be fetched."""

    export_id: UUID
    state: ExportState


class ExportView(msgspec.Struct, frozen=True, kw_only=True):
    """An export. Its file has up to `rows` cases, and can be fetched until `expires_at`."""

    export_id: UUID
    state: ExportState
    encoding: Encoding
    language: Language
    plain_codes: bool
    rows: int
    chunks: int
    requested_at: datetime
    expires_at: datetime


class ExportColumns(msgspec.Struct, frozen=True, kw_only=True):
    """The Chinese heading of each column. An English file has the columns' names as its headings."""

    headings: dict[str, str]


class ExportChunk(msgspec.Struct, frozen=True, kw_only=True):
    """A part of an export's cases."""

    case_ids: tuple[UUID, ...]
