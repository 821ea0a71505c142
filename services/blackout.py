"""Blacks out words in the stored texts of a case, for intake and dispatch."""

import re
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple
from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB

from chassis.data.sql import Condition
from chassis.folding import match_both_scripts
from chassis.masking import find_number_spans
from contracts.intake.erasure import Wording
from contracts.intake.views.erasure import BLACK, Mark

# The keys of JSON objects under which people's words are stored.
_WRITTEN = frozenset(
    {
        "text",
        "reason",
        "afar_reason",
        "question",
        "answer",
        "facts",
        "note",
        "instructed_by",
        "progress",
        "transcript",
    }
)
# Some steps store a code as their reason, and figures are computed from it.
_CODE = re.compile("[a-z_]+")
_BLACK_RUN = re.compile(f"{BLACK}+")
# The id of the case, for the condition `TextTable.of_case`.
CASE_ID = sa.bindparam("of_case", type_=sa.Uuid)


class TextTable(NamedTuple):
    """A table's text and JSON `columns`; `key` tells apart the rows that `of_case` selects."""

    name: str
    key: str
    columns: tuple[str, ...]
    of_case: Condition = sa.column("case_id") == CASE_ID


def black_out(text: str, wording: Wording) -> str:
    """Replace the passages and numbers of a wording in a text by black marks of the same length."""
    passages = (found.span() for each in wording.passages for found in _compile_passage(each).finditer(text))
    numbers = (span for each in wording.numbers for span in find_number_spans(text, each))
    return _black_out_spans(text, (*passages, *numbers))


def _compile_passage(passage: str) -> re.Pattern[str]:
    """Match a passage whatever its spacing, case and script, but not in a Latin word: Li in "light"."""
    spaced = match_both_scripts(r"\s*".join(map(re.escape, "".join(passage.split()))))
    edge = "(?:(?<![a-z])|(?![a-z]))"
    return re.compile(f"{edge}{spaced}{edge}", re.IGNORECASE)


def _black_out_spans(text: str, spans: Iterable[tuple[int, int]]) -> str:
    for start, end in spans:
        text = text[:start] + BLACK * (end - start) + text[end:]
    return text


def black_out_case(
    connection: Connection,
    tables: Sequence[TextTable],
    case_id: UUID,
    *,
    wording: Wording,
    marks: Sequence[Mark],
) -> tuple[Mark, ...]:
    """Black out a wording, and the places given by earlier marks, in a case's texts.

    Returns the marks of everything that is blacked out, so a repeated call returns the same marks.
    """
    earlier = {(each.location, each.length): each.spans for each in marks}
    found = []

    def rewrite(location: str, text: str) -> str:
        text = _black_out_spans(black_out(text, wording), earlier.get((location, len(text)), ()))
        if spans := tuple(each.span() for each in _BLACK_RUN.finditer(text)):
            found.append(Mark(location=location, length=len(text), spans=spans))
        return text

    for table in tables:
        _rewrite_table(connection, table, case_id, rewrite)
    return tuple(found)


def _rewrite_table(
    connection: Connection, table: TextTable, case_id: UUID, rewrite: Callable[[str, str], str]
) -> None:
    """Lock a case's rows in one table, and save each text or JSON value that `rewrite` changes."""
    name, key, columns, of_case = table
    stored = sa.table(name, *map(sa.column, (key, *columns)))
    select = sa.select(stored).where(of_case).order_by(stored.c[key]).with_for_update()
    for row, *values in connection.execute(select, {"of_case": case_id}).all():
        for column, old in zip(columns, values, strict=True):
            new = _rewrite_value(old, f"{name}/{row}/{column}", rewrite)
            if new != old:
                value = sa.literal(new, sa.Text if isinstance(new, str) else JSONB)
                update = sa.update(stored).where(of_case, stored.c[key] == row).values({column: value})
                connection.execute(update, {"of_case": case_id})


def _rewrite_value(value: object, location: str, rewrite: Callable[[str, str], str]) -> object:
    """Apply `rewrite` to a text, or to the user-written texts within a JSON value."""
    match value:
        case str():
            return rewrite(location, value)
        case list():
            return [_rewrite_value(each, f"{location}/{at}", rewrite) for at, each in enumerate(value)]
        case dict():
            return {
                key: _rewrite_value(each, f"{location}/{key}", rewrite) if _may_hold_text(key, each) else each
                for key, each in value.items()
            }
        case _:
            return value


def _may_hold_text(key: str, value: object) -> bool:
    if isinstance(value, str):
        return key in _WRITTEN and not (key == "reason" and _CODE.fullmatch(value))
    return isinstance(value, dict)
