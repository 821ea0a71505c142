"""The CSV content of an export, which has no free text, reporter or address. Pure."""

import csv
import io
from collections.abc import Iterable, Sequence
from typing import Any

from chassis.spreadsheet import format_cell
from contracts.intake.commands.exports import Language
from contracts.intake.views.cases import CaseSummary
from contracts.intake.views.exports import Encoding
from contracts.vocabulary import SATISFIED_FROM

# The columns that an export needs in addition to a case's summary.
EXTRA_COLUMNS = ("closed_at", "closure", "score")
_COLUMNS = {
    "number": "案件编号",
    "state": "状态",
    "step": "步骤",
    "category": "类别",
    "community": "社区",
    "grid": "网格",
    "lead": "主办部门",
    "urgency": "紧急程度",
    "cycle": "办理轮次",
    "reported_at": "上报时间",
    "due_at": "到期时间",
    "closed_at": "结案时间",
    "closure": "结案方式",
    "score": "评分",
}
# In place of the closure `satisfied`, which stands for any score.
_RATED = "rated"
_MARK = "\ufeff"


def encode_header(language: Language, encoding: Encoding) -> bytes:
    """Return the start of the file: the byte order mark for UTF-8, and the header row."""
    names = _COLUMNS.values() if language is Language.ZH else _COLUMNS
    mark = _MARK if encoding is Encoding.UTF_8 else ""
    return mark.encode(encoding) + _encode_csv([list(names)], encoding)


def encode_rows(
    lines: Iterable[tuple[CaseSummary, Sequence[Any]]], encoding: Encoding, *, plain_codes: bool = False
) -> bytes:
    """Return the CSV rows of cases, each including the `EXTRA_COLUMNS` columns."""
    rows = ([format_cell(value, plain_codes=plain_codes) for value in _build_row(*line)] for line in lines)
    return _encode_csv(rows, encoding)


def _build_row(summary: CaseSummary, further: Sequence[Any]) -> list[object]:
    values = dict(zip(EXTRA_COLUMNS, further, strict=True))
    if values["score"] is not None and values["score"] < SATISFIED_FROM:
        values["closure"] = _RATED
    return [values[name] if name in values else getattr(summary, name) for name in _COLUMNS]


def _encode_csv(rows: Iterable[list[str]], encoding: Encoding) -> bytes:
    stream = io.StringIO()
    csv.writer(stream, lineterminator="\r\n").writerows(rows)
    return stream.getvalue().encode(encoding)
