"""Writes the results of tickets into the rows in which the city sent them."""

from collections.abc import Container, Mapping, Sequence
from datetime import datetime

from chassis.local_time import SHANGHAI
from chassis.spreadsheet import Worksheet, write_workbook
from chassis.tables.cells import Cell
from contracts.intake.ticket_imports import SheetCause
from contracts.intake.views.hotline import WITH_OUTCOME, TicketCase, TicketWithdrawal
from contracts.intake.views.ticket_replies import ReplyRecord
from contracts.terms import TERMS
from gateway.category_names import find_name_key
from gateway.tickets.labels import Labels
from gateway.tickets.sheet import Sheet

# The file goes to the city, so it is in Chinese whatever the reader's language.
RESULT = "办理结果"
_OF_CASE = (
    "区案件编号",
    "区办理状态",
    "区承办部门",
    RESULT,
    "区结案时间",
    "区回访评分",
    "区类别编码",
    "区类别",
    "区承办部门编号",
    "区网格编码",
)
HEADINGS = (*_OF_CASE, "区答复", "区答复确认")
_CAUSES = {
    SheetCause.NO_NUMBER: "没有编号",
    SheetCause.NUMBER: "编号太长或不完整",
    SheetCause.REPEATED: "编号与上面的行重复",
    SheetCause.OTHER_TEXT: "编号已用于内容不同的工单",
    SheetCause.NO_TEXT: "没有内容",
    SheetCause.TOO_LONG: "内容或地址太长",
    SheetCause.COLUMNS_DIFFER: "标题相同的两列内容不同",
    SheetCause.SURPLUS: "格数比表头多",
}
REFUSALS = {
    "in_court": "已进入诉讼",
    "in_arbitration": "已进入仲裁",
    "discipline": "属纪检监察",
    "petition_under_way": "信访事项办理中",
    "other_district": "不属本区",
    "not_public": "不属公共管理事项",
}
# Longer numbers would be shown as 1.38E+10.
_SHORT_NUMBER = 9
_SHEET_NAME = "工单"


def format_result(ticket: TicketCase, labels: Labels, *, result: str) -> tuple[str, ...]:
    """Return what a ticket's row says of its case."""
    lead, category = ticket.lead or "", ticket.category or ""
    return (
        ticket.number,
        TERMS.life_cycles["case"].states[ticket.state].zh,
        labels.departments.get(lead, lead),
        result,
        _format_minute(ticket.closed_at),
        "" if ticket.score is None else str(ticket.score),
        category,
        labels.categories.get(find_name_key(labels.categories, category, ticket.meaning), ""),
        labels.numbers.get(lead, ""),
        labels.numbers.get(ticket.grid or "", ""),
    )


def format_withdrawal(ticket: TicketCase, withdrawal: TicketWithdrawal) -> tuple[str, ...]:
    """Return the result cells of a ticket that the hotline has returned, answered or withdrawn."""
    return _pad(ticket.number, "热线已处理", "", withdrawal.text, _format_minute(withdrawal.at))


def format_new_return(ticket: TicketCase) -> tuple[str, ...]:
    """Return the cells of a row whose return is not imported yet. The rejected result is left out."""
    return (*_pad(ticket.number, "未导入：退回重办待热线导入"), "", "未确认")


def format_reply(ticket: TicketCase, record: ReplyRecord) -> tuple[str, str]:
    """Return a row's last cells: the confirmed reply, and whether there is one. No draft goes to the city."""
    if record.current:
        confirmed = "已确认" if ticket.state in WITH_OUTCOME else "已确认（办理进展）"
        return record.current.text, f"{confirmed} {_format_minute(record.current.at)}"
    is_outdated = any(each.round == record.round for each in record.earlier)
    return "", "未确认：办理结果有变" if is_outdated else "未确认"


def _format_minute(at: datetime | None) -> str:
    return f"{at.astimezone(SHANGHAI):%Y-%m-%d %H:%M}" if at else ""


def format_not_imported(cause: SheetCause | None) -> tuple[str, ...]:
    """Return what a row without a case says under `HEADINGS`."""
    reason = (_CAUSES.get(cause) if cause else None) or "待热线导入或登记"
    return (*_pad("", f"未导入：{reason}"), "", "")


def _pad(*cells: str) -> tuple[str, ...]:
    return cells + ("",) * (len(_OF_CASE) - len(cells))


def write_into_sheet(
    sheet: Sheet, results: Mapping[int, Sequence[str]], *, returned: Container[int] = ()
) -> bytes:
    """Return the sheet as .xlsx, with the `results` of each row number under `HEADINGS`.

    Columns that the file has for them are filled in, and the others are added at its end.
    """
    grid = {
        (row.number, position): cell
        for row in sheet.rows
        for position, cell in enumerate(row.cells)
        if cell.text
    }
    heading_row = sheet.rows[sheet.heading.below - 1].number
    positions = {each.heading: each.position for each in sheet.heading.columns}
    end = max(position for _, position in grid)
    for index, heading in enumerate(HEADINGS):
        is_result = heading == RESULT
        position = positions.get(sheet.columns["result"] or heading if is_result else heading)
        if position is None:
            position = end = end + 1
            grid[heading_row, position] = Cell(heading)
        for number, cells in results.items():
            # Keep a result that somebody typed into the file, unless we have one or the ticket was returned.
            if cells[index] or not is_result or number in returned:
                grid[number, position] = Cell(cells[index])
    last_row = max(number for number, _ in grid)
    rows = [[_to_value(grid.get((row, at))) for at in range(end + 1)] for row in range(1, last_row + 1)]
    return write_workbook([Worksheet(_SHEET_NAME, rows, heading=heading_row - 1)])


def write_list(results: Mapping[str, Sequence[str]]) -> bytes:
    """Return an .xlsx file with a row for each ticket's number, and its `results` under `HEADINGS`."""
    rows = [("工单编号", *HEADINGS), *((number, *cells) for number, cells in results.items())]
    return write_workbook([Worksheet(_SHEET_NAME, rows)])


def _to_value(cell: Cell | None) -> str | int:
    """Return a cell as a number if the city's file had one there, and otherwise as text.

    A long number, or one with a leading zero, stays text, since a spreadsheet would drop digits of it.
    """
    if cell is None:
        return ""
    text = cell.text
    is_number = cell.numeric and text.isdecimal() and len(text) <= _SHORT_NUMBER and text[0] != "0"
    return int(text) if is_number else text
