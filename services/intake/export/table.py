"""The CSV content of an export, which has no free text, reporter or address. Pure."""

import csv
import io
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from chassis.spreadsheet import format_cell
from contracts.intake.commands.exports import Language
from contracts.intake.views.cases import CaseSummary
from contracts.intake.views.exports import Encoding
from contracts.vocabulary import SATISFIED_FROM
from services.intake.reference.meanings import FIRST_MEANING
from services.intake.reference.values import Category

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
    "category_name": "类别名称",
    "category_group": "大类编码",
    "category_subgroup": "中类编码",
    "community_number": "社区编码",
    "grid_number": "网格编码",
    "lead_number": "主办部门编号",
}
_CODES = ("category", "category_group", "category_subgroup", "community_number", "grid_number", "lead_number")
# A spreadsheet would take these codes for a date, a fraction or a power of ten.
_NOT_A_NUMBER = re.compile(r"\d+([-./]\d+){1,2}|\d+[eE]\d+")
# In place of the closure `satisfied`, which stands for any score.
_RATED = "rated"
_MARK = "\ufeff"


class Reference(NamedTuple):
    """The categories, and the district's own numbers of places and departments, by their codes."""

    categories: Mapping[str, Category]
    numbers: Mapping[str, str]


def encode_header(language: Language, encoding: Encoding) -> bytes:
    """Return the start of the file: the byte order mark for UTF-8, and the header row."""
    names = _COLUMNS.values() if language is Language.ZH else _COLUMNS
    mark = _MARK if encoding is Encoding.UTF_8 else ""
    return mark.encode(encoding) + _encode_csv([list(names)], encoding)


def encode_rows(
    lines: Iterable[tuple[CaseSummary, Sequence[Any]]],
    encoding: Encoding,
    reference: Reference,
    *,
    plain_codes: bool = False,
) -> bytes:
    """Return the CSV rows of cases, each including the `EXTRA_COLUMNS` columns."""
    rows = (
        [
            _format(name, value, plain_codes=plain_codes)
            for name, value in _build_row(*line, reference).items()
        ]
        for line in lines
    )
    return _encode_csv(rows, encoding)


def _format(column: str, value: object, *, plain_codes: bool) -> str:
    text = format_cell(value, plain_codes=plain_codes)
    return f"{text}\t" if not plain_codes and column in _CODES and _NOT_A_NUMBER.fullmatch(text) else text


def _build_row(summary: CaseSummary, further: Sequence[Any], reference: Reference) -> dict[str, object]:
    values = dict(zip(EXTRA_COLUMNS, further, strict=True))
    if values["score"] is not None and values["score"] < SATISFIED_FROM:
        values["closure"] = _RATED
    category = reference.categories.get(summary.category or "")
    meaning = summary.traits.meaning if summary.traits else FIRST_MEANING
    # Where the code stands today says nothing about an earlier meaning.
    groups = category.groups if category and category.traits.meaning == meaning else ()
    group, subgroup, *_ = (*groups, None, None)
    values |= {
        "category_name": category and category.get_name(meaning),
        "category_group": group,
        "category_subgroup": subgroup,
    }
    for name in ("community", "grid", "lead"):
        values[f"{name}_number"] = reference.numbers.get(getattr(summary, name))
    return {name: values[name] if name in values else getattr(summary, name) for name in _COLUMNS}


def _encode_csv(rows: Iterable[list[str]], encoding: Encoding) -> bytes:
    stream = io.StringIO()
    csv.writer(stream, lineterminator="\r\n").writerows(rows)
    return stream.getvalue().encode(encoding)
