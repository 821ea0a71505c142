"""The CSV file of an export of cases, which names no reporter. Pure."""

import csv
import io
import re
from collections.abc import Iterable, Mapping, Sequence

from msgspec.structs import asdict

from chassis.spreadsheet import format_cell
from contracts.intake.views.cases import CasePart, Channel
from contracts.intake.views.exports import Encoding, ExportView, Language
from contracts.intake.views.table import ExportedCase
from contracts.terms import TERMS
from contracts.vocabulary import SATISFIED_FROM, Name
from gateway.category_names import find_name_key
from gateway.place_labels import WHOLE_DISTRICT, build_label_key

# What people read comes first, and then the codes.
COLUMNS = {
    "number": "案件编号",
    "city_number": "市工单编号",
    "source": "来源",
    "city_kind": "诉求类型",
    "text": "内容",
    "address": "地址",
    "street_name": "镇街名称",
    "community_name": "社区名称",
    "grid_name": "网格名称",
    "category_name": "类别名称",
    "lead_name": "主办部门名称",
    "state_name": "进展",
    "reported_at": "上报时间",
    "signed_at": "签收时间",
    "answered_at": "办结时间",
    "due_at": "到期时间",
    "overdue": "现已超期",
    "result": "处置结果",
    "closed_at": "结案时间",
    "closure_name": "结案方式名称",
    "score": "评分",
    "category_group_name": "大类",
    "category_subgroup_name": "中类",
    "state": "状态",
    "step": "步骤",
    "urgency": "紧急程度",
    "cycle": "办理轮次",
    "closure": "结案方式",
    "category": "类别",
    "category_group": "大类编码",
    "category_subgroup": "中类编码",
    "community": "社区",
    "grid": "网格",
    "lead": "主办部门",
    "community_number": "社区编码",
    "grid_number": "网格编码",
    "lead_number": "主办部门编号",
}
_NAMED = ("street", "community", "grid", "lead", "category_group", "category_subgroup")
# A spreadsheet would take these for a date, a fraction or a power of ten.
_NOT_A_NUMBER = re.compile(r"\d+([-./]\d+){1,2}|\d+[eE]\d+")
_CLOSURES = {
    "satisfied": Name(zh="上报人满意", en="Reporter satisfied"),
    "rated": Name(zh="上报人已评价", en="Rated by the reporter"),
    "anonymous": Name(zh="匿名上报，核查通过", en="Anonymous, check passed"),
    "conference": Name(zh="联席会议决定不再办理", en="Ended by the joint conference"),
    "unreachable": Name(zh="没有联系上上报人", en="Reporter could not be reached"),
    "self": Name(zh="当场解决", en="Settled on the spot"),
}
_CHANNELS = {
    Channel.APP: Name(zh="手机", en="Mobile"),
    Channel.WEB: Name(zh="网页", en="Web"),
    Channel.COUNTER: Name(zh="窗口", en="Counter"),
    Channel.HOTLINE: Name(zh="热线", en="Hotline"),
    Channel.PHONE: Name(zh="电话", en="Telephone"),
    Channel.DOOR: Name(zh="上门", en="At the door"),
    Channel.MEETING: Name(zh="议事会议", en="Meeting"),
}
_CONFIDENTIAL = Name(zh="（保密件，内容不导出）", en="(Confidential; not exported)")
_WITHHELD = Name(zh="（无权查看）", en="(Withheld from you)")
_COLUMNS_OF_PARTS = {
    CasePart.REPORT: "text",
    CasePart.PLACE: "address",
    CasePart.RESULT: "result",
    CasePart.SCORE: "score",
}
_OVERDUE = Name(zh="已超期", en="Overdue")
_TO_REDIRECT = Name(zh="待改派", en="To be redirected")


def encode_header(export: ExportView, columns: Sequence[str]) -> bytes:
    """Return the start of the file: the byte order mark for UTF-8, and the header row."""
    names = [COLUMNS[each] if export.language is Language.ZH else each for each in columns]
    mark = "\ufeff" if export.encoding is Encoding.UTF_8 else ""
    return mark.encode(export.encoding) + _encode_csv([names], export.encoding)


def encode_rows(
    cases: Iterable[ExportedCase], names: Mapping[str, Name], export: ExportView, columns: Sequence[str]
) -> bytes:
    """Return the rows of cases. `names` has those of places, departments and categories."""
    rows = (_collect_values(each, names) for each in cases)
    return _encode_csv(
        ([_format(row, column, export) for column in columns] for row in rows), export.encoding
    )


def _collect_values(case: ExportedCase, names: Mapping[str, Name]) -> dict[str, object]:
    """Return a case's value for each column of an export, with placeholders for what may not be exported."""
    values = asdict(case)
    withheld = {column for part, column in _COLUMNS_OF_PARTS.items() if part in case.withheld_parts}
    values |= {column: _WITHHELD for column in withheld if not values[column]}
    # The closure `satisfied` is stored for any score, so it would mislead if the score is low or withheld.
    is_low = case.score is not None and case.score < SATISFIED_FROM
    if is_low or (case.closure == "satisfied" and "score" in withheld):
        values["closure"] = "rated"
    # Files get passed around, so even those who may read a confidential case do not get its words.
    if case.confidential:
        values |= {"text": _CONFIDENTIAL, "address": _CONFIDENTIAL}
    awaits_redirect = case.state == "classified" and case.waits_for is not None
    return values | {
        **{f"{each}_name": names.get(values[each], values[each]) for each in _NAMED},
        **_name_wider_place(case, names),
        "category_name": names.get(find_name_key(names, case.category, case.meaning), case.category),
        "state_name": _TO_REDIRECT if awaits_redirect else TERMS.life_cycles["case"].states[case.state],
        "source": case.city_source or (case.channel and _CHANNELS[case.channel]),
        "closure_name": _CLOSURES.get(values["closure"]),
        "overdue": _OVERDUE if case.late else None,
    }


def _name_wider_place(case: ExportedCase, names: Mapping[str, Name]) -> dict[str, Name | None]:
    """Return the names to override for a case that is placed only in an area wider than a grid.

    Such a case stores that area's code as both its grid and its community. It gets no grid name, and the
    district is named `WHOLE_DISTRICT`. For any other case the result is empty.
    """
    if not case.grid or case.grid != case.community:
        return {}
    is_district = names.get(build_label_key(case.community)) == WHOLE_DISTRICT
    return {"grid_name": None} | ({"community_name": WHOLE_DISTRICT} if is_district else {})


def _format(row: Mapping[str, object], column: str, export: ExportView) -> str:
    value = row[column]
    if isinstance(value, Name):
        value = value.zh if export.language is Language.ZH else value.en
    text = format_cell(value, plain_codes=export.plain_codes)
    is_misread = column != "number" and _NOT_A_NUMBER.fullmatch(text)
    # A trailing tab makes a spreadsheet keep the cell as text.
    return f"{text}\t" if is_misread and not export.plain_codes else text


def _encode_csv(rows: Iterable[list[str]], encoding: Encoding) -> bytes:
    stream = io.StringIO()
    csv.writer(stream, lineterminator="\r\n").writerows(rows)
    return stream.getvalue().encode(encoding)
