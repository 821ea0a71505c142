"""Builds an import's result file: how each column was read, and the rows with faults or warnings.

Those rows appear as in the original, with their number and their faults, so that they can be corrected and
imported again. Pure.
"""

import csv
import io
from collections import defaultdict
from collections.abc import Iterable, Sequence

from chassis.spreadsheet import format_cell
from chassis.tables.cells import Cell
from chassis.tables.heading import Column
from chassis.tables.reader import Line, Table
from contracts.intake.views.exports import Language
from contracts.registry.views.people import ImportReport, RowFault
from contracts.row_faults import COLUMNS, describe_row_fault
from contracts.text import Text
from services.registry.residents.imports.job import Job
from services.registry.residents.imports.presence import get_column_role

# Spreadsheets keep fifteen digits of a number.
_DIGITS = 15
_MARK = "\ufeff"
_NUMBER, _WRONG = Text("row of the file", "原文件行号"), Text("what is wrong", "原因")
_READ_AS = Text("read as", "这一列读作")
_IGNORED = Text("(not used)", "（未使用）")
_QUOTED = Text("“{}”", "“{}”")
# A text file has no struck or merged cells, and too few rows to show a slip. The note raises a question.
_UNSEEN_IN_TEXT = frozenset({"care_merged", "phones_slipped", "struck_cell"})
_STRUCK = "（原表已划掉，是否去世或迁出）"
_DONE = Text(
    "Rows: {rows}. New: {new}, corrected: {corrected}, on record before: {known}, not imported: {faulty}",
    "共{rows}行：新登记{new}，更正{corrected}，原已登记{known}，未导入{faulty}",
)
_REFUSED = Text(
    "Rows: {rows}. {faulty} of them have errors, so nothing was imported",
    "共{rows}行，其中{faulty}行有错误，因此一行也没有导入",
)
_TRIED = Text("Checked only, nothing was imported. ", "仅核对，没有导入。")


def build_result_file(table: Table, lines: Iterable[Line], report: ImportReport, job: Job) -> bytes:
    """Return a CSV file that spreadsheets open; `lines` are the rows of the table, as they were read."""
    chinese = job.language is Language.ZH
    faults: dict[int, list[RowFault]] = defaultdict(list)
    for each in (*report.faults, *report.warnings):
        faults[each.row].append(each)
    stream = io.StringIO()
    write = csv.writer(stream, lineterminator="\r\n").writerow
    write([_format_summary(report, len(faults) - report.warned, job, chinese=chinese)])
    write([_READ_AS[chinese], "", *(_describe_column(column, chinese=chinese) for column in table.columns)])
    write([_NUMBER[chinese], _WRONG[chinese], *(format_cell(column.heading) for column in table.columns)])
    for line in lines:
        if line.number in faults:
            wrong = ("；" if chinese else "; ").join(
                describe_row_fault(each.column, each.code, chinese=chinese) for each in faults[line.number]
            )
            texts = (_keep_doubt(line, column, faults[line.number]) for column in table.columns)
            write([line.number, wrong, *texts])
    return (_MARK + stream.getvalue()).encode()


def _format_summary(report: ImportReport, faulty: int, job: Job, *, chinese: bool) -> str:
    said = _REFUSED if faulty and not job.skip_faulty else _DONE
    counts = {name: getattr(report, name) for name in ("rows", "new", "corrected", "known")}
    return (_TRIED[chinese] if job.dry_run else "") + said[chinese].format(faulty=faulty, **counts)


def _describe_column(column: Column, *, chinese: bool) -> str:
    if (name := get_column_role(column)) is None:
        return _IGNORED[chinese]
    return _QUOTED[chinese].format(COLUMNS[name][chinese])


def _keep_doubt(line: Line, column: Column, faults: Sequence[RowFault]) -> str:
    """Return a cell's text, marked if it is doubted, so that importing the result file asks again."""
    text = _get_cell_text(line, column)
    role = get_column_role(column)
    if text and role in {"name", "owner_name"} and any(each.code == "struck_row" for each in faults):
        return text + _STRUCK
    is_doubted = any(each.column == role and each.code in _UNSEEN_IN_TEXT for each in faults)
    return f"？{text}" if text and is_doubted else text


def _get_cell_text(line: Line, column: Column) -> str:
    """Return a cell's original text or, if it was empty, the value taken from a merged cell."""
    found = _get_cell(line.row, column.position)
    if not found.text and column.name is not None:
        found = line.cells.get(column.name, found)
    if found.numeric and found.text.isdigit() and len(found.text) > _DIGITS:
        # Its last digits are lost. As a plain text it would look like a number that is complete.
        return f"{int(found.text):.{_DIGITS - 1}E}"
    return format_cell(found.text)


def _get_cell(row: Sequence[Cell], position: int) -> Cell:
    return row[position] if position < len(row) else Cell("")
