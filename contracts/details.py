"""The `detail` text of a problem document, in the reader's language. Pure.

Services and the gateway word their refusals in English. A Chinese response uses the translation in
`SENTENCES` if there is one, or else a sentence built from the refusal's fields, or else no detail.
"""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime, timedelta, timezone

from contracts import reference_faults
from contracts.plan_faults import PLAN_FAULTS
from contracts.row_faults import row_faults
from contracts.terms import TERMS
from contracts.text import Text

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
    "office_file": Text("Word, Excel or PowerPoint file", "Word、Excel或PPT文件"),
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
    "due_on": Text("due date", "期限"),
    "effective_on": Text("effective date", "生效日期"),
    "elected_on": Text("date of the election", "选举日期"),
    "ends_on": Text("last day", "到期日期"),
    "evidence": Text("attachments", "附件"),
    "file": Text("file", "文件"),
    "funding_on": Text("date for the money", "拨款期限"),
    "grid": Text("grid", "网格"),
    "household": Text("household", "住户"),
    "id_kind": Text("kind of document", "证件类型"),
    "id_number": Text("identity number", "身份证号"),
    "lead": Text("lead department", "主办部门"),
    "legal_basis": Text("legal basis", "职责依据"),
    "login": Text("login", "账号"),
    "members": Text("members", "成员"),
    "name": Text("name", "名称"),
    "note": Text("note", "备注"),
    "occurred_at": Text("time of the event", "发生时间"),
    "order": Text("order of the list", "排序"),
    "password": Text("password", "密码"),
    "email": Text("e-mail", "电子邮箱"),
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
    "since": Text("from", "开始日期"),
    "state": Text("state", "状态"),
    "subject": Text("subject", "议题类别"),
    "text": Text("description", "说明"),
    "title": Text("title", "标题"),
    "until": Text("to", "结束日期"),
}

# Why a field is refused. Every other reason is one that only a program can be wrong by.
REASONS = {
    "column_missing": Text("a column is missing", "缺少必需的列"),
    "protected": Text("remove its password first", "有密码，请取消密码后重新保存"),
    "several_sheets": Text(
        "several sheets have rows; keep one in each file", "几张工作表都有数据，请每个文件只留一张"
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
    "unsafe_character": Text("has a character that cannot be stored", "含有无法保存的字符"),
}
_WRONG = Text("not right", "有误")
_HEADINGS = Text("the file has these columns", "文件里的列是")
_HIDDEN_ROWS = Text(
    "rows {} are hidden or filtered out; show those that count, and delete the others",
    "第{}行被隐藏或筛选掉了；需要的请取消隐藏和筛选，不需要的请删除",
)

SENTENCES = {
    "the reporter has made this a complaint; keep that category, and split off any other matter": (
        "上报人投诉的是工作人员，请归入“检举控告”，主办部门可以另选；另有别的事要办的，请拆为两件"
    ),
    "a complaint about staff is merged only with another about the same people": (
        "对工作人员的投诉只能与投诉对象相同的投诉并案"
    ),
    "only the reporter or an inspector can keep a complaint from the inspectors": (
        "只有上报人或督查员本人可以让督查员回避"
    ),
    "a rescue needs a rescue category; to call it off, dismiss the danger": (
        "救援案件只能改为其他救援类别；不再需要救援的，请点“不是危险”"
    ),
    "a report of wrongdoing is always confidential": "检举控告一律保密，不能取消",
    "the reporter has asked for confidentiality; only the reporter can lift it": (
        "保密是上报人要求的，只能由上报人本人取消"
    ),
    "the number entitled contradicts the register; use the register's, or give a reason and confirm it": (
        "应到人数与名册不符。请按名册的人数，或者写明原因并确认"
    ),
    "only an adult who lives in this community can be chosen; check their entry among the residents": (
        "只能选择住在本社区的成年居民，请核对其居民档案"
    ),
    "they were not in the register at the notice; add them, then correct the number entitled": (
        "发通知时此人不在居民代表名册中。请先加入名册，再更正应到人数"
    ),
    "somebody of this household has signed in already; a household counts once": (
        "这一户已经有人签到，每户只算一人"
    ),
    "this assembly has no register; type the number present": ("这次会议没有名册，请直接填写实到人数"),
    "more have signed in by name; take back their sign-ins first": (
        "按姓名签到的人比这个数多，请先撤销签错的人"
    ),
    "everybody who is entitled is counted as present already; correct the numbers": (
        "实到人数已经达到应到人数，请更正实到或应到人数"
    ),
    "hands have been counted; correct the number present together with the hands": (
        "已经开始表决，实到人数请在“更正票数”中更正"
    ),
    "the register is full; remove former representatives first": ("名册已满，请先移出已卸任的代表"),
    "only a certified election adds to the register": ("只有已确认结果的居民代表或居委会选举才能登记到名册"),
    "this rule is not for that electorate": ("这种会议不能由这些人参加，请重新选择"),
    "choose doorways, buildings or grids of your own community": "请选择本社区的单元、楼栋或网格",
    "give at least two options, all of them different": "请写至少两个选项，不要重复",
    "choose an end within the next thirty days": "请把截止时间定在今后三十天以内",
    "this consultation has ended; tell the residents' committee what you think": (
        "这次议事已经结束，有意见请告诉居委会"
    ),
    "this consultation asks other households; you can follow its result": (
        "这次议事问的是其他楼院的住户，您可以查看结果"
    ),
    "choose one of the options": "请从选项中选一个",
    "this household has answered by itself, and can change its answer on its phone": (
        "这一户已经自己答过，要改请住户在手机上改"
    ),
    "this task is reported as done; reopen it if that is wrong": "这件事已报告办完；如有误，请点“还没办完”",
    "this task is still open; there is no report to take back": "这件事还在办理中，不需要退回",
    "this meeting is closed; bring the matter to the next one": "会议已经结束，请提交下次会议",
    "your community is not invited; ask the district centre to invite it": (
        "本次会议没有邀请您的社区，如需参加请联系区指导中心"
    ),
    "record the attendance first": "请先登记到会",
    "the meeting has decided already, so more than half of the members must have been present": (
        "会议已作出决议，实到人数必须过半，请核对人数"
    ),
    "this was cancelled; begin a new one": "已经取消，请重新发起",
    "this home is not on record; ask the service centre to enter it": (
        "没有这一户的居住登记，请到社区服务中心登记"
    ),
    "this household is in another grid; its own grid worker enters the answer": (
        "这一户在别的网格，请由该网格的网格员代录"
    ),
    "this hearing was held; correct its record instead": "听证已经开过，有误请更正记录",
    "choose a time after the notice is given": "请把时间定在发出通知以后",
    "copy 2 to 200 characters of the case, or choose one of its files": (
        "请照抄案件中的2至200个字，或选择本案的一个文件"
    ),
    "a dispatcher or an inspector who has not proposed it must decide": "须由申请人以外的调度员或督查员复核",
    "only staff who may read the report can black out in it; ask the district centre": (
        "能看上报原文的工作人员才能涂黑，请联系区指导中心"
    ),
    "you are on the register; ask for the deletion at My data": "您是已登记的居民，请在“我的资料”里申请删除",
    "this case is not confidential": "这个案件没有设为保密",
    "a candidate cannot hold a mandate": "候选人不能受托投票",
    "a candidate has to be on the roll": "候选人须在选民名册上",
    "a candidate's code has lower-case letters, digits and hyphens": "候选人代码只用小写字母、数字和连字符",
    "a mandate is written: add its scan": "委托须有书面材料，请附上扫描件",
    "a run-off has the place and the electors of its election": "另行选举的地点和选民须与原选举相同",
    "a run-off takes over its candidates; name nobody": "另行选举沿用上次的候选人，不用再填写",
    "an election has one to nine seats": "选举名额为一至九名",
    "choose somebody who is registered in this household": "请选择登记在这一户的人",
    "it takes ten electors on the roll to nominate somebody": "须由名册上十名以上选民联合提名",
    "must be another elector on the roll": "受托人须是名册上的另一名选民",
    "name more candidates than there are seats": "候选人须多于名额，请增加候选人",
    "somebody who votes for others cannot be a candidate": "受他人委托投票的人不能作候选人",
    "two candidates have the same name; add what tells them apart": "有候选人同名，请加上楼号等说明来区分",
    "more votes than people present": "同意、反对和弃权的人数加起来超过了到会人数，请重新清点",
    "the due date is before the decision": "办完日期不能早于今天",
    "the notice names this venue already": "地点和公告上的一样，请改好再提交",
    "the same candidate is named twice": "候选人重复",
    "this person votes for as many others as the law allows": "此人受托的人数已到法定上限",
    "this vote does not allow mandates": "这次表决不能委托投票",
    "whoever runs the election cannot be a candidate": "主持选举的人不能作候选人",
    "a third member of staff has to resolve it": "须由第三名工作人员核定",
    "give the envelope back, and name no other household": "请退回信封，不用填写另一户",
    "if another envelope was registered here by mistake, correct that first": (
        "如果是别人的信封误登记在这里，请先更正那次登记"
    ),
    "it is settled; if it was misread, finish the count and recount": (
        "这张票已经录定；如有录错，请完成计票后再重新计票"
    ),
    "this household has two ballots now; only the guidance centre can declare the vote void": (
        "这一户现在有两张选票，只能由区指导中心宣告表决无效"
    ),
    "two members of staff have to enter it first": "须先由两名工作人员录入",
    "choose today or an earlier day of this year or last": "请选今天，或今年、去年已过去的某一天",
    "the fund did not hold so much at the end of that year; check the day": (
        "那一年年底这项经费的余额不足，请核对日期"
    ),
    "only a vote of the owners decides this": "此事项只能由业主表决决定，请从议程中去掉，另行发起业主表决",
    "owners decide this; change the draft": "此事项须由业主表决，请修改草案",
    "owners decide this with three quarters; choose CN-OWNERS.major": (
        "此事项须由业主按四分之三多数决定，请选规则 CN-OWNERS.major"
    ),
    "raise a topic and hold its hearing, then name the topic in the draft": (
        "请先提出议题并举行听证，再在草案中注明该议题"
    ),
    "comments end by the effective day": "征求意见须在生效日期前结束",
    "each promise is due within the term": "每个事项的期限须在协议期内",
    "give a plan, or a reorganisation in force to undo": "请填写方案，或选择一项已生效的调整来撤销",
    "more than is still to come for this task": "超过了这个事项尚未到账的金额",
    "a reorganisation has ended it; only another one can undo that": (
        "它已因区划调整撤销，只能通过新的区划调整恢复"
    ),
    "a new one needs this": "新增时必须填写这一项",
    "an upload needs a Content-Length": "上传须带 Content-Length",
    "another request continues this upload": "这个文件正在别处上传",
    "close this place and add another instead": "请停用这个地点，再新增一个",
    "this is for people on the register; the community service centre can add you": (
        "此功能只对已登记的居民开放，请到社区服务中心登记"
    ),
    "this channel is not set up": "这个渠道还没有设置",
    "link your own account first, at Notifications": "请先在该应用里打开桥头，到“通知”页关联账号",
    "many reports are arriving; try again": "正在提交的人较多，请稍后再试",
    "a window code cannot change an earlier report; make a new report, or sign in by phone": (
        "用窗口登录码不能改动以前的上报；有新情况或危险请重新上报，也可以用手机验证码登录后办理"
    ),
    "your number is not confirmed yet; ask the guidance centre to confirm it": (
        "您的手机号尚未核实；请联系区指导中心核实"
    ),
    "your number is not confirmed yet; raise the topic without naming a case": (
        "您的手机号尚未核实；请直接提出议题，不要关联案件"
    ),
    "ask an inspector or dispatcher who has no part in this change or this community": (
        "请由未经手此次变更、也不在该社区任职的督查员或调度员核实"
    ),
    "this person has no number that awaits confirmation; reload the page": (
        "这位居民没有待核实的号码；请刷新页面"
    ),
    "another number is on record; check your typing, then ask the community why": (
        "与登记的号码不一致；请检查输入，确实不符的请向社区查明原因"
    ),
    "households have answered; cover personal data with *, or cancel and ask anew": (
        "已有住户答复，不能再改问题；个人信息可逐字换成*，要改问法请取消后重新发起"
    ),
    "a window code only lets you report and follow reports; sign in by phone, or ask at the window": (
        "用窗口登录码登录，只能上报和查看办理进展；其他事项请用手机验证码登录，或到社区服务中心办理"
    ),
    "codes cannot be sent here; please go to the community service centre": (
        "暂时不能发送验证码，请到社区服务中心领取窗口登录码"
    ),
    "finish or delete some uploads first": "请先完成或删除几个没传完的文件",
    "longer than the declared length": "文件比事先说明的大，请重新上传",
    "many files are arriving; try again": "正在上传的文件很多，请稍后再试",
    "another file is being imported; try again in a minute": "正在导入另一个文件，请过一分钟再试",
    "many long requests are arriving; try again": "正在提交的内容很多，请稍后再试",
    "only the person who raised a topic may withdraw it": "只有提出议题的人可以撤回",
    "other pictures are being processed; try again": "正在处理其他照片，请稍后再试",
    "other videos are being processed; try again": "正在处理其他视频，请稍后再试",
    "search for 2 to 40 letters, digits or characters": "请输入2至40个字、字母或数字",
    "the format of the video is not supported; record it with the phone's camera": (
        "不支持视频的编码，请用手机相机重新拍摄"
    ),
    "the picture is damaged; take it again or choose another": ("照片已损坏或不完整，请重新拍摄或另选一张"),
    "the picture took too long to process; try again": "照片处理时间过长，请稍后再试",
    "the video cannot be read; record it again or choose another": "视频打不开，请重新拍摄或另选一个",
    "the video has no picture; record it again": "视频没有画面，请重新拍摄",
    "other recordings are being processed; try again": "正在处理其他录音，请稍后再试",
    "the recording cannot be played; record it again or choose another": "录音无法播放，请重录或另选一个",
    "the recording is longer than five minutes; shorten it": "录音超过5分钟，请剪短后上传",
    "the video is incomplete; send it again": "视频不完整，请重新上传",
    "outlines hold from today on": "边界导入后立即生效，请不要另选生效日期",
    "what exists can only change from today on": "已有的内容只能从今天起变更",
    "up to 40 letters, digits, hyphens and inner spaces": "名称最多40个字，只用文字、数字、连字符和空格",
    "write a few words": "这一项还没有填，请写几个字",
    "write a few words, or add a photo": "请写几个字，或添加一张照片",
    "write a few words, or add a photo and choose a category": "请写几个字，或添加照片并选择类别",
    "addresses end with the format, xml or json": "地址须以格式结尾：xml 或 json",
    "description and media_url have at most 5,000 characters": "description 和 media_url 合计最多5000字",
    "end_date is after start_date, by at most 90 days": "end_date 须晚于 start_date，相隔最多90天",
    "files cannot be sent here; name their address in media_url": (
        "这里不能上传文件，请在 media_url 中填写文件地址"
    ),
    "lat and long are both needed, in degrees": "lat 和 long 须同时填写，单位为度",
    "say where it is: lat and long, address_string or address_id": (
        "请注明地点：lat 和 long、address_string 或 address_id"
    ),
    "send the api_key that the district has issued to your program": "请填写本区发给该程序的 api_key",
    "send the service_code of one of the services": "请填写服务列表中的 service_code",
    "choose one of the two values that the standard has for status": "status 只能填写标准规定的两个值之一",
    "there is no request with this service_request_id": "没有这个 service_request_id",
    "a district's code has six digits, such as 110101": "行政区划代码是6位数字，如110101",
    "a community or a grid has this code already": "已有社区或网格用了这个编码，请核对行政区划代码",
    "write the district's name in one short line": "区名请写在一行以内，最多30个字",
    "choose today or a later day": "请选今天或以后的日期",
    "choose somebody who works in your department today": "请选择本单位在岗的同事",
    "write one number in digits, such as 0353-2296000": "请用数字填写一个号码，如 0353-2296000",
    "say in a few words what each number is for": "请写明每个电话的用途，如“值班电话”",
    "write a phone number in digits, such as 010-12345678": "电话号码请用数字填写，如010-12345678",
    "an emblem is a PNG file of at most 512 by 512 pixels and 512 KB": (
        "标志须是 PNG 图片，最大512×512像素、512 KB"
    ),
    "there is no request with this token": "没有这个 token",
    "there is no service with this service_code": "没有这个 service_code",
    "this place is not found in the district; send its lat and long": (
        "在本区找不到这个地点，请填写 lat 和 long"
    ),
    "write start_date and end_date like 2026-01-01T00:00:00Z": (
        "start_date 和 end_date 的格式如 2026-01-01T00:00:00Z"
    ),
}


def detail_of(code: str, sentence: str, fields: Mapping[str, Field], *, chinese: bool) -> str:
    """Return a refusal's detail text; empty if its title and fields already say everything."""
    if code in ("broken_rows", "unfit_reference") and (rows := row_faults(fields, chinese=chinese)):
        return rows
    if code == "unfit_reference" and chinese and (reason := reference_faults.in_chinese(fields)):
        return reason
    if fields.get("file") == "hidden_rows":
        return _HIDDEN_ROWS[chinese].format(fields.get("rows"))
    own = SENTENCES.get(sentence, "") if chinese else sentence
    return own or (
        _describe_invalid_fields(fields, chinese)
        if code == "invalid"
        else _sentence_from_fields(code, fields, chinese)
    )


def _sentence_from_fields(code: str, fields: Mapping[str, Field], language: int) -> str:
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
        name = next((NAMES[part] for part in str(path).split(".") if part in NAMES), None)
        if name is not None:
            which = f" ({fields['columns']})" if path == "file" and fields.get("columns") else ""
            faults.append(name[language] + colon + REASONS.get(str(reason), _WRONG)[language] + which)
            if path == "file" and fields.get("headings"):
                faults.append(_HEADINGS[language] + colon + str(fields["headings"]))
    return semicolon.join(faults)
