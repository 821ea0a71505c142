"""Reads a spreadsheet of another system under a column mapping."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from chassis.tables import reader
from chassis.tables.cells import Cell, Row
from chassis.tables.errors import InvalidFile
from chassis.tables.heading import Heading, Layout
from chassis.tables.heading import find as find_heading
from chassis.tables.matching import Match, match_file
from chassis.tables.reader import Line
from chassis.yielding import iter_yielding
from contracts.intake.views.hotline import SheetKind
from contracts.tables import NO_CHOICE, TableChoice
from gateway.tickets.secrecy import mark_secrecy

NEEDED = ("number", "text")
MAX_ROWS = {SheetKind.TICKETS: 2_000, SheetKind.HISTORY: 100_000}
# Every row has words under these headings, and a returned ticket has its reason there.
INSTRUCTIONS = ("转办意见", "交办意见", "派单意见")
_BOTH = {
    "number": "工单编号 工单号 工单流水号 受理编号 诉求编号 信件编号 案件编号 "
    "案件号 任务号 流水号 编号 ticket",
    "text": "诉求内容 工单内容 反映内容 来电内容 来信内容 信件内容 留言内容 "
    "主要内容 问题描述 案件描述 事件描述 内容 description",
    "address": "事发地址 事发地点 问题地址 诉求地址 详细地址 地址 地点",
    "place": "所属网格 网格 网格名称 网格编码 网格代码 所属社区 社区 社区名称 社区编码 "
    "grid community COMMUNITY_NAME COMMUNITY_ID",
    "reported": "来电时间 来信时间 留言时间 受理时间 上报时间 登记时间 创建时间 "
    "来电日期 来信日期 受理日期 上报日期 received",
    "name": "来电人 来电人姓名 诉求人 诉求人姓名 反映人 来信人 市民姓名 联系人 姓名 caller",
    "confidential": "是否保密 保密 信息保密 是否要求保密 是否需要保密 保密要求 保密标识 是否匿名",
    "result": "办理结果 处理结果 答复内容 回复内容 办理情况 处理情况",
}
# The usual headings of each field, the preferred one first.
_USUAL = {
    SheetKind.TICKETS: _BOTH
    | {
        "title": "诉求标题 工单标题 信件标题 来信标题 留言标题 标题 "
        "诉求主题 工单主题 信件主题 来信主题 主题 subject",
        "source": "诉求来源 工单来源 信件来源 信息来源 来源渠道 受理渠道 诉求渠道 来源 渠道 受理方式",
        "kind": "诉求类型 信件类型 来信类型 留言类型 诉求性质 工单性质 业务类型 工单类型 类型",
        "phone": "联系电话 来电号码 来电电话 诉求人电话 联系方式 手机号 电话",
        "due": "办理期限 办理时限 办结时限 办结期限 截止时间 截止日期 要求完成时间 处理时限 deadline",
        "remarks": "备注 补充说明 备注信息",
        "urgency": "紧急程度 紧急级别 紧急等级 紧急度 缓急程度 缓急 是否紧急 是否加急 优先级 工单级别",
        "status": "是否退回重办 是否重办 重办标识 是否退回 工单状态 办理状态 当前状态 派单类型 状态",
        "return_reason": "退回重办原因 重办原因 重办理由 重办意见 重办要求 退回原因 退回理由 退回意见 "
        "发回原因 驳回原因 审核不通过原因 " + " ".join(INSTRUCTIONS),
        "returned": "退回重办时间 重办时间 退回时间 重办日期 退回日期",
        "return_count": "退回重办次数 重办次数 退回次数",
        "return_due": "重办期限 重办时限 重办截止时间",
        "earlier": "原工单编号 原工单号 关联工单编号 关联工单号 关联工单 历史工单号",
    },
    SheetKind.HISTORY: _BOTH
    | {
        "category": "小类 问题类别 问题类型 案件类别 诉求类型 类别 分类 "
        "小类名称 小类编码 类别编码 SUB_TYPE_NAME SUB_TYPE_ID",
        "department": "承办单位 承办部门 处置部门 责任部门 主办单位 部门 "
        "处置单位 单位编号 DISPOSE_UNIT_NAME DISPOSE_UNIT_ID",
        "closed": "结案时间 办结时间 结案日期 办结日期",
    },
}
_LAYOUTS = {
    kind: Layout({name: each.split() for name, each in usual.items()}, needed=NEEDED, exclusive=True)
    for kind, usual in _USUAL.items()
}


class Sheet(NamedTuple):
    """A table with the heading from which each field is read; an empty one if it is not read.

    It has no `lines` until its `match` is settled. `is_file` is false for records that a program has sent.
    """

    rows: Sequence[Row]
    heading: Heading
    columns: dict[str, str]
    match: Match
    lines: Sequence[Line] = ()
    is_file: bool = True


def read(
    content: bytes, kind: SheetKind, choice: TableChoice = NO_CHOICE, *, remembered: Mapping[str, str]
) -> Sheet:
    """Read a file, with the columns that are `remembered` from the last one. Raises: InvalidFile."""
    match = match_file(content, _LAYOUTS[kind], choice, remembered={"": remembered}, max_rows=MAX_ROWS[kind])
    return _build_sheet(match, kind, choice)


def read_records(records: Sequence[Mapping[str, str]]) -> Sheet:
    """Read tickets that are given by field, as the rows of a sheet from 1 on. Raises: InvalidFile."""
    kind = SheetKind.TICKETS
    headings = {name: usual.split()[0] for name, usual in _USUAL[kind].items()}
    rows = [
        Row(number, [Cell(record.get(name, "").strip()) for name in headings])
        for number, record in enumerate((headings, *records))
    ]
    heading = find_heading(rows[:1], _LAYOUTS[kind])
    assert heading is not None, "the headings are the usual ones"
    match = Match(_LAYOUTS[kind], rows, heading, {}, sheets=("",), sheet=0)
    return _build_sheet(match, kind, NO_CHOICE)._replace(is_file=False)


def _build_sheet(match: Match, kind: SheetKind, choice: TableChoice) -> Sheet:
    rows, heading = match.rows, match.heading
    if len(heading.columns) < len(NEEDED):
        raise InvalidFile("not_a_table")
    columns = dict.fromkeys(_USUAL[kind], "") | {
        each.name: each.heading for each in heading.columns if each.name
    }
    sheet = Sheet(rows, heading, columns, match)
    if match.missing or (choice.ask and not match.is_settled):
        return sheet
    lines = reader.build_table(match, max_rows=MAX_ROWS[kind]).lines
    lines = _mark_long_rows(lines, rows[heading.below - 1])
    return sheet._replace(lines=[mark_secrecy(each, heading) for each in iter_yielding(lines)])


def _mark_long_rows(lines: list[Line], heading_row: Row) -> list[Line]:
    """Mark the unusually long rows of a text file as shifted, even if their extra cell is empty."""
    width = len(heading_row.cells)
    if not heading_row.delimited or 2 * sum(len(each.row) == width for each in lines) < len(lines):
        return lines
    return [each._replace(shifted=True) if len(each.row) > width else each for each in lines]


def build_column_mapping(sheet: Sheet, kind: SheetKind) -> dict[str, str]:
    """Return the column mapping to save for the next file.

    A field is saved as left out only if this file had a column for it.
    """
    offered = {_LAYOUTS[kind].find_column(each.heading) for each in sheet.heading.columns}
    return {name: heading for name, heading in sheet.columns.items() if heading or name in offered}
