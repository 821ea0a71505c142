"""Puts a result into the district's frame, and finds what makes a reply unfit to send. Pure."""

import re
from datetime import date

from chassis.masking import MASK, find_numbers, mask_numbers
from contracts.intake.views.hotline import OWN_ANSWER, REMARKS, TicketCase
from contracts.intake.views.ticket_replies import ReplyWarning, ReplyWarningKind
from contracts.limits import EXCERPT_CHARACTERS
from contracts.registry.views.district import DistrictView
from contracts.states import CaseState
from gateway.tickets.workbook import REFUSALS

_CITY_HOTLINE = "12345"
# Replaces the text of a ticket that may not be quoted, without saying why.
_SEE_TICKET = "详见工单。"
# The prefix that the client adds to a withdrawal's reason. It is meant only for colleagues.
_WITHDRAWAL = "撤回："
_CALLER_LABEL = "(?:联系)?(?:电话|手机号?|方式)|姓名|身份证号?"
_ONLY_MASKS = re.compile(rf"[(（](?:{_CALLER_LABEL}|{re.escape(MASK)}|[\s:：,，、/])+[)）]")
_LEAD_IN = re.compile("^(?:市民|来电人|群众)?(?:来电)?反映[：:，,]?")
_DATE = re.compile(r"\d{4}年\d\d?月\d\d?日")
_CLAUSE_END = re.compile(r"[，。；！？,;!?\n]")
_SAYS_NOTHING = re.compile(
    "(?:[该此现已经阅无]|问题|事项|情况|处[理置]|办[理结]|解决|完[成毕]|[核属]实|[回答]复)*"
)
_HANDED_ON = (
    "转[交办派至给]|移交|交办|上报|通知|反馈|督促|责[成令]|协调|安排|联系|受理|收悉|记录|登记|关注|[列纳]入"
)
_LATER = "尽快|将于|将会|将在|计划|预计|拟|下一步|后续|正在|争取|择期|耐心等"
# Only the first 已 is tried, since trying each would take quadratic time.
_PROMISE = re.compile(f"将|{_LATER}|^[^已]*+已.*(?:{_HANDED_ON})|[转移]交")
# 将 also marks an object, as in 已将垃圾清走, so only the other words rule out that something was done.
_DONE = re.compile(
    f"已(?![^已并]*(?:{_HANDED_ON}|{_LATER}))|^(?!.*(?:{_LATER})).*(?:完毕|恢复正常|[^为]了(?!解))"
)
_BLANK = re.compile(
    r"(?<![A-Za-zＸ×])(?:[XxＸ×]{2,}+(?![A-Za-z])|[XxＸ×][年月日号时天])|[_＿]{2,}|年\s+月\s+日"
    r"|[【\[（(]\s*+(?:(?:请|在此|此处){0,2}(?:填写|填入|输入|待填|待补)[^】\]）)]{0,30}+)?[】\]）)]|\{[^{}]{0,30}\}"
)
_SURNAME = (
    "(?!张贴|陈[旧述]|黄[线色]|周[边围末]|马[上路]|高[度空层]|何[时处]|许[多可]|金[额属]|余下|程[序度])"
    "[王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭肖田董袁潘蒋蔡余杜叶程苏魏吕丁沈姚卢姜崔钟谭陆汪范金"
    "廖贾夏韦邹孟熊秦邱尹薛闫雷侯陶贺顾毛郝龚邵钱覃戴莫孔汤]"
)
_ROLE = "[业户车店摊房]主|[住租商]户|居民|邻居|房东|(?:当事|联系|负责|经办|反映|来电|举报|投诉)人|姓名"
_NAME = re.compile(
    rf"{_SURNAME}(?:某+|[一-鿿]{{0,2}}?(?:先生|女士)|师傅|大[爷妈姐哥]|阿姨|老[太汉])"
    rf"|(?:{_ROLE})[为是：: ]?{_SURNAME}[一-鿿]{{1,2}}"
)


def compose(ticket: TicketCase, finding: str, district: DistrictView, day: date) -> str:
    """Return a ticket's reply: greeting, what was asked, the finding, whom to ring, unit and date."""
    frame = district.reply_frame
    lines = (
        frame.greeting,
        frame.asked + _quote(ticket),
        frame.found + _word_finding(ticket, finding),
        *_list_closing_lines(district),
        _format_day(day),
    )
    return "\n".join(filter(None, lines))


def redate(text: str, day: date) -> str:
    """Return a reply with another day in its last line, if that is a date."""
    body, _, last = text.rpartition("\n")
    return f"{body}\n{_format_day(day)}" if body and _DATE.fullmatch(last.strip()) else text


def _format_day(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"


def find_warnings(
    text: str, district: DistrictView, *, is_progress: bool = False
) -> tuple[ReplyWarning, ...]:
    """Return the warnings about a reply. A progress report may contain promises."""
    own_words = _remove_closing(text, district)
    finding = _extract_finding(own_words, district)
    found = {
        ReplyWarningKind.PROMISE: [] if is_progress else _find_mere_promises(finding),
        ReplyWarningKind.BLANK: _BLANK.findall(finding),
        ReplyWarningKind.NAME: _NAME.findall(own_words),
        ReplyWarningKind.NUMBER: _find_private_numbers(own_words, district),
    }
    warnings = [
        ReplyWarning(kind=kind, words=tuple(dict.fromkeys(words))) for kind, words in found.items() if words
    ]
    is_empty = _SAYS_NOTHING.fullmatch(re.sub(r"[\W_]", "", finding))
    return (ReplyWarning(kind=ReplyWarningKind.NO_FINDING), *warnings) if is_empty else tuple(warnings)


def remove_frame(text: str, district: DistrictView) -> str:
    """Return what a reply says was found and done, or all of it if that cannot be told."""
    return _extract_finding(_remove_closing(text, district), district).strip() or text


def _remove_closing(text: str, district: DistrictView) -> str:
    closing = _list_closing_lines(district)
    return "\n".join(each for each in text.splitlines() if each.strip() not in closing)


def _quote(ticket: TicketCase) -> str:
    """Return the title or the beginning of the caller's words as one line, without the city's remarks."""
    if not ticket.is_open:
        return _SEE_TICKET
    words = ticket.headline.partition(REMARKS[:2])[0]
    is_cut = len(words) >= EXCERPT_CHARACTERS
    words = _ONLY_MASKS.sub("", words).replace(MASK, "")
    words = " ".join(_LEAD_IN.sub("", words).split()).strip("，,、：: ")
    return f"{words}……" if is_cut else _end_sentence(words)


def _word_finding(ticket: TicketCase, finding: str) -> str:
    """Return the text of the workbook's result column as sentences for the caller."""
    if ticket.refusal:
        return f"该事项{REFUSALS[ticket.refusal]}，本区不予受理。"
    if ticket.state == CaseState.CANCELLED and finding.startswith(_WITHDRAWAL):
        return "该工单已撤回。"
    return _end_sentence(finding.removeprefix(OWN_ANSWER))


def _end_sentence(words: str) -> str:
    return f"{words}。" if words[-1:].isalnum() else words


def _list_closing_lines(district: DistrictView) -> tuple[str, str]:
    frame = district.reply_frame
    phone = frame.phone or next((each.number for each in district.phones), _CITY_HOTLINE)
    return f"{frame.contact}{phone}。", frame.unit or district.name_zh


def _extract_finding(text: str, district: DistrictView) -> str:
    frame = district.reply_frame
    lines = (each.strip() for each in text.splitlines())
    own = "\n".join(each for each in lines if each != frame.greeting and not _DATE.fullmatch(each))
    if frame.found in own:
        return own.partition(frame.found)[2]
    return "\n".join(each for each in own.splitlines() if not each.startswith(frame.asked))


def _find_mere_promises(finding: str) -> list[str]:
    """Return the clauses that promise or pass something on, unless another says what was done."""
    clauses = [each.strip() for each in _CLAUSE_END.split(finding)]
    is_done = any(_DONE.search(each) and not _SAYS_NOTHING.fullmatch(each) for each in clauses)
    return [] if is_done else [each for each in clauses if _PROMISE.search(each)]


def _find_private_numbers(text: str, district: DistrictView) -> list[str]:
    """Return the numbers that departments would not be shown, except the district's own."""
    public = " ， ".join((district.reply_frame.phone, *(each.number for each in district.phones)))
    harmless = {*find_numbers(public), *find_numbers(mask_numbers(text, keep_accounts=True))}
    return [each for each in find_numbers(text) if each not in harmless]
