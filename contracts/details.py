"""The `detail` text of a problem document, in the reader's language. Pure.

Services and the gateway word their refusals in English. A Chinese response uses the sentence's translation.
A refusal without a sentence is described by its fields.
"""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime, timedelta, timezone

from contracts import reference_faults, row_faults
from contracts.plan_faults import PLAN_FAULTS
from contracts.terms import TERMS
from contracts.text import Text
from contracts.translations import translate

Field = str | int | float | bool | None
_PLACEHOLDER = re.compile(r"{(\w+)}")
_ROW = re.compile(r"^row (\d+)$")


# Figures as a person reads them: the field, its name in a sentence, how much of it makes one.
_UNITS = (
    ("retry_after_s", "minutes", 60),
    ("reach_m", "metres", 1),
    ("limit_bytes", "megabytes", 1024 * 1024),
    ("limit_pixels", "megapixels", 1_000_000),
)

# Moments that a sentence names, in the time of the district.
_MOMENTS = ("not_before", "until", "opens_at", "closes_at")
_SHANGHAI = timezone(timedelta(hours=8), "Asia/Shanghai")

# By code: what its fields tell.
FROM_FIELDS: tuple[tuple[str, Text], ...] = (
    ("text_too_short", Text("at least {at_least} characters", "至少{at_least}个字")),
    ("text_too_short", Text("at least {minimum} characters", "至少{minimum}个字")),
    ("text_too_long", Text("at most {at_most} characters", "最多{at_most}个字")),
    ("text_too_long", Text("at most {maximum} characters", "最多{maximum}个字")),
    (
        "too_far_away",
        Text(
            "stand within {metres} metres of the place, or say why you cannot",
            "请走到现场{metres}米以内，或说明不能到场的原因",
        ),
    ),
    ("too_many_days", Text("at most {at_most}, counted in {unit}", "最多可申请{at_most}{unit}")),
    ("evidence_missing", Text("still missing: {missing}", "还缺：{missing}")),
    ("media_type_refused", Text("you chose a {kind}", "您选的文件是{kind}")),
    ("payload_too_large", Text("at most {megabytes} MB", "最大{megabytes} MB")),
    ("payload_too_large", Text("at most {megapixels} million pixels", "照片最多{megapixels}00万像素")),
    ("unfit_reference", Text("check {item}", "请核对{item}")),
    (
        "unfit_template",
        Text(
            "check the marks at or before “{paragraph}”: "
            "each needs its braces and its end, and a blue one a paragraph of its own",
            "请检查“{paragraph}”这一段及前面的标记：花括号须成对，结束标记不能少，蓝色标记须单独成段",
        ),
    ),
    (
        "unfit_template",
        Text(
            "there is no field “{unknown_field}”; the manual lists the fields",
            "没有“{unknown_field}”这个字段，请对照手册中的字段表修改",
        ),
    ),
    (
        "unfit_template",
        Text(
            "a mark or the chart cannot be filled ({error}); undo your last change to them",
            "有一处标记或图表无法填写（{error}），请撤销最近对它们的改动",
        ),
    ),
    ("unfit_plan", Text("{item}: {why}", "请检查{item}：{why}")),
    ("unreadable_rule", Text("rule “{rule}”, line {line}: {why}", "规则“{rule}”第{line}行：{why}")),
    ("illegal_transition", Text("possible now: {possible}", "现在可以办理：{possible}")),
    ("slips_not_taken", Text("possible now: {possible}", "现在可以办理：{possible}")),
    ("too_early", Text("possible from {not_before}", "{not_before}起可以办理")),
    ("too_late", Text("the time for this ended on {until}", "已于{until}截止")),
    ("vote_not_open", Text("open from {opens_at} to {closes_at}", "投票时间是{opens_at}至{closes_at}")),
    ("too_many_requests", Text("try again in {minutes} min", "请在{minutes}分钟后再试")),
)

# Values of fields that a sentence names.
VALUES = {
    **PLAN_FAULTS,
    "words_missing": Text("write words on both sides of + and -", "+ 和 - 的两边都要有词"),
    "list_unknown": Text("it names a word list that does not exist", "花括号里的词表不存在"),
    "brace_alone": Text("a brace has no partner", "花括号不成对"),
    "gaps_misplaced": Text("* can only stand inside a word, at most twice", "* 只能写在词的中间，最多两个"),
    "rules_too_large": Text("too many words or lists; use fewer", "词或词表太多，请删减"),
    "working_days": Text("working days", "个工作日"),
    "calendar_days": Text("calendar days", "天（含节假日）"),
    "photo": Text("photo", "照片"),
    "video": Text("video", "视频"),
    "document": Text("document", "文件"),
    "archive": Text("compressed folder", "压缩包"),
    "empty": Text("file without content", "空文件"),
    "gif": Text("GIF", "GIF动图"),
    "office_file": Text("spreadsheet or other office file", "Excel、PPT等办公文件"),
    "other_picture": Text("picture in another format", "其他格式的图片"),
    "sound": Text("sound recording", "录音"),
    "place": Text("a point, an address or a grid that is new", "新的位置、地址或网格"),
    "file": Text("a file that is new", "新的文件"),
    "documents": Text("part of the case's record", "部分办理记录"),
    "photo_or_video": Text("photo or video", "照片或视频"),
    "photo_before": Text("photo from before the work", "处理前的照片"),
    "photo_after": Text("photo from after the work", "处理后的照片"),
    "point": Text("your position; allow the app to use it", "您的位置，请允许使用定位"),
}

# What people fill in or choose; of any other field only `fields` tells.
NAMES = {
    "address": Text("address", "地址"),
    "afar_reason": Text("reason", "原因"),
    "amount_fen": Text("amount", "金额"),
    "answer": Text("answer", "答复"),
    "at": Text("time", "时间"),
    "birthday": Text("date of birth", "出生日期"),
    "category": Text("category", "类别"),
    "channel": Text("channel", "渠道"),
    "choice": Text("choice", "所选选项"),
    "code": Text("code", "号码"),
    "community": Text("community", "社区"),
    "contact": Text("contact record", "联系记录"),
    "day": Text("date", "日期"),
    "days": Text("days", "天数"),
    "department": Text("department", "部门"),
    "departments": Text("departments", "部门"),
    "display_name": Text("name", "姓名"),
    "due_on": Text("due date", "期限"),
    "effective_on": Text("effective date", "生效日期"),
    "elected_on": Text("date of the election", "选举日期"),
    "email": Text("e-mail", "电子邮箱"),
    "ends_on": Text("last day", "到期日期"),
    "every_days": Text("days between visits", "间隔天数"),
    "evidence": Text("attachments", "附件"),
    "file": Text("file", "文件"),
    "funding_on": Text("date for the money", "拨款期限"),
    "emergency_name": Text("emergency contact", "紧急联系人"),
    "emergency_phone": Text("emergency number", "紧急联系电话"),
    "grid": Text("grid", "网格"),
    "household": Text("household", "住户"),
    "id_kind": Text("kind of document", "证件类型"),
    "id_number": Text("identity number", "身份证号"),
    "lead": Text("lead department", "主办单位"),
    "legal_basis": Text("legal basis", "职责依据"),
    "login": Text("login", "账号"),
    "members": Text("members", "成员"),
    "name": Text("name", "名称"),
    "note": Text("note", "备注"),
    "notice_days": Text("days of notice", "公告天数"),
    "occurred_at": Text("time of the event", "发生时间"),
    "order": Text("order of the list", "排序"),
    "party_percent": Text("share for Party building", "党建经费比例"),
    "password": Text("password", "密码"),
    "phone": Text("phone number", "手机号"),
    "place": Text("place", "地点"),
    "places": Text("grids or buildings", "网格或楼栋"),
    "pledges": Text("promises", "共建事项"),
    "point": Text("position", "位置"),
    "promise": Text("promise", "答应的事"),
    "promise_by": Text("day of the promise", "哪天办好"),
    "q": Text("search", "搜索内容"),
    "reason": Text("reason", "理由"),
    "review_on": Text("review date", "复查日期"),
    "score": Text("score", "评分"),
    "seats": Text("seats", "名额"),
    "since": Text("from", "开始日期"),
    "speech_minutes": Text("minutes to speak", "发言分钟数"),
    "state": Text("state", "状态"),
    "subject": Text("subject", "议题类别"),
    "text": Text("description", "说明"),
    "title": Text("title", "标题"),
    "until": Text("to", "结束日期"),
    "year": Text("year", "年份"),
}

# Why a field is refused. Every other reason is one that only a program can be wrong by.
REASONS = {
    "column_missing": Text("a column is missing", "缺少必需的列"),
    "protected": Text("remove its password first", "有密码，请取消密码后重新保存"),
    "several_sheets": Text(
        "several sheets have rows; choose one (`sheet`), or keep one in each file",
        "几张工作表都有数据，请选择一张（sheet），或每个文件只留一张",
    ),
    "column_twice": Text("a column appears twice", "有重复的列"),
    "encoding": Text(
        "not a table that can be read; choose an Excel file, or CSV saved as UTF-8 or GB18030",
        "不是能读取的表格，请选 Excel 文件，或用 UTF-8、GB18030 编码保存的 CSV 文件",
    ),
    "length": Text("too short or too long", "太短或太长"),
    "no_address": Text("a whole address, such as name@example.com", "应为完整的地址，如 name@example.com"),
    "no_rows": Text("has no rows", "没有数据行"),
    "not_a_code": Text("the six digits that you received", "应为收到的6位数字"),
    "not_a_phone": Text("a mobile, or a landline with its area code", "应为手机号，或带区号的固定电话"),
    "not_a_table": Text("not a table", "不是表格"),
    "not_a_workbook": Text("cannot be opened; save it as .xlsx", "打不开，请另存为xlsx格式"),
    "not_one_of_these": Text("not one of the choices", "不在可选范围内"),
    "null": Text("missing", "没有填写"),
    "only_one": Text("only one at a time", "一次只能有一个"),
    "out_of_range": Text("out of range", "超出范围"),
    "required": Text("missing", "没有填写"),
    "too_large": Text("too large", "太大"),
    "too_many": Text("too many", "数量过多"),
    "too_many_rows": Text("too many rows", "行数过多"),
    "unknown": Text("not accepted here", "这里不能填写"),
    "unknown_column": Text("a column is not known", "有不认识的列"),
    "unpacks_too_large": Text(
        "too large to open, or has a stray cell far from the table; copy only the table into a new workbook",
        "内容太多，或在远离表格的地方有多余的单元格；请只把表格复制到新的工作簿中",
    ),
    "unsafe_character": Text("has a character that cannot be stored", "含有无法保存的字符"),
    # A document's number has the same faults in a form as in a file.
    **{
        fault: row_faults.REASONS[fault]
        for fault in (
            "check_digit",
            "demo_id_number",
            "differs_from_id_number",
            "no_such_birthday",
            "not_a_hong_kong_macao_permit",
            "not_a_passport",
            "not_a_taiwan_permit",
            "not_an_id_number",
        )
    },
}
_WRONG = Text("not right", "有误")
_HEADINGS = Text("the file has these columns", "文件里的列是")
_STRAY_QUOTE = Text(
    'row {} has a stray quotation mark ("); delete it and choose the file again',
    '第{}行有多余或不成对的英文引号（"），请删掉后再选一次文件',
)
_SURPLUS_CELLS = Text(
    "rows {} have more cells than the heading; remove the stray comma, or give the last column a heading",
    "第{}行的格数比表头多，可能已错位；请删掉多余的逗号，或给多出的列补上标题",
)
_HIDDEN_ROWS = Text(
    "rows {} are hidden or filtered out; show those that count, and delete the others",
    "第{}行被隐藏或筛选掉了；需要的请取消隐藏和筛选，不需要的请删除",
)


def format_detail(code: str, sentence: str, fields: Mapping[str, Field], *, chinese: bool) -> str:
    """Return a refusal's detail text; empty if its title and fields already say everything."""
    if code == "unfit_reference" and (rows := row_faults.describe_row_faults(fields, chinese=chinese)):
        return rows
    if code == "unfit_reference" and chinese and (reason := reference_faults.format_in_chinese(fields)):
        return reason
    if "quote_in_row" in fields:
        return _STRAY_QUOTE[chinese].format(fields["quote_in_row"])
    if fields.get("file") == "surplus_cells":
        return _SURPLUS_CELLS[chinese].format(fields.get("rows"))
    if fields.get("file") == "hidden_rows":
        return _HIDDEN_ROWS[chinese].format(fields.get("rows"))
    name = _find_field_name(fields.get("field"))
    own = translate(sentence, name.zh if name else "") if chinese else sentence
    return own or (
        _describe_invalid_fields(fields, chinese)
        if code == "invalid"
        else _build_sentence(code, fields, chinese)
    )


def _find_field_name(path: Field) -> Text | None:
    return next((NAMES[part] for part in str(path).split(".") if part in NAMES), None)


def _build_sentence(code: str, fields: Mapping[str, Field], language: int) -> str:
    known = {name: VALUES[said][language] if said in VALUES else said for name, said in fields.items()}
    known |= _round_to_display_units(fields)
    known |= _format_times(fields, language)
    known |= _format_steps(fields, language)
    if language and isinstance(item := known.get("item"), str):
        known["item"] = _ROW.sub(r"第\1行", item)
    for of, text in FROM_FIELDS:
        if of == code and all(name in known for name in _PLACEHOLDER.findall(text.en)):
            return text[language].format_map(known)
    return ""


def _format_times(fields: Mapping[str, Field], language: int) -> Iterator[tuple[str, str]]:
    for name in _MOMENTS:
        with suppress(ValueError):
            at = datetime.fromisoformat(str(fields.get(name))).astimezone(_SHANGHAI)
            yield name, f"{at.year}年{at.month}月{at.day}日{at:%H:%M}" if language else f"{at:%Y-%m-%d %H:%M}"


def _format_steps(fields: Mapping[str, Field], language: int) -> Iterator[tuple[str, str]]:
    """Yield the possible steps under their display names."""
    cycle, possible = TERMS.life_cycles.get(str(fields.get("life_cycle"))), fields.get("possible")
    if cycle is not None and isinstance(possible, str):
        steps = [cycle.steps[each] for each in possible.split(", ")]
        yield (
            "possible",
            "、".join(each.zh for each in steps) if language else ", ".join(each.en for each in steps),
        )


def _round_to_display_units(fields: Mapping[str, Field]) -> Iterator[tuple[str, int]]:
    for field, name, unit in _UNITS:
        figure = fields.get(field)
        if isinstance(figure, int | float):
            yield name, max(1, round(figure / unit))


def _describe_invalid_fields(fields: Mapping[str, Field], language: int) -> str:
    """List the invalid fields, which arrive as `phone: required` or, for a single one, `field: phone`."""
    reasons = {fields["field"]: fields.get("reason")} if "field" in fields else fields
    colon, semicolon = ("：", "；") if language else (": ", "; ")
    faults = []
    for path, reason in reasons.items():
        name = _find_field_name(path)
        if name is not None:
            which = f" ({fields['columns']})" if path == "file" and fields.get("columns") else ""
            faults.append(name[language] + colon + REASONS.get(str(reason), _WRONG)[language] + which)
            if path == "file" and fields.get("headings"):
                faults.append(_HEADINGS[language] + colon + str(fields["headings"]))
    return semicolon.join(faults)
