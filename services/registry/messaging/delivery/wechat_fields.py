"""Fills the fields of a WeChat template, each within the limits of its type. Pure.

WeChat refuses a message (47003) if one field is empty or breaks its rule. Source: developers.weixin.qq.com,
模板消息, table 参数值内容限制说明.
"""

import re
from collections.abc import Mapping
from typing import NamedTuple

from services.registry.messaging.delivery.message import MAX_LENGTHS, Channel, TemplateMessage, fit_to_channel
from services.registry.messaging.delivery.warning_layout import lay_out

_FIELD = re.compile(r"(?P<label>[^\n{}]*)\{\{\s*(?P<name>(?P<kind>[a-z_]+?)[0-9]*)\.DATA\s*\}\}")
_CODE = re.compile(r"[!-~]{1,32}")
# Templates from before the types, which test accounts still have, take any text.
_FRAME = ("first", "remark")
_TEXTS = ("thing", "keyword", *_FRAME)
# We know when something has happened, not when it is due or planned.
_LATER = re.compile("截止|期限|时限|预计|预约|计划|到期|开始|结束")
_ASKS_FOR_STATE = re.compile("状态|进度|进展|结果")
_ASKS_FOR_SENDER = re.compile("单位|部门|机构|(处理|办理|负责|发布)[人方]")
_ASKS_FOR_NUMBER = re.compile("编号|单号")
# At most five characters, by the name of notify's text.
_STATES = {
    "case.answered": "已处理",
    "case.asked": "请补充情况",
    "case.checked": "待评价",
    "case.outcome_asked": "待确认",
    "case.closed": "已结案",
    "case.refused": "不予受理",
    "case.danger": "紧急",
    "case.danger_escalated": "紧急",
    "order.called_off": "已解除",
    "order.danger": "紧急",
    "order.offered": "待签收",
    "announcement.danger": "紧急",
    "announcement.over": "已结束",
    "announcement.danger_over": "已解除",
}


class Field(NamedTuple):
    """A field such as `工单编号:{{character_string1.DATA}}`; its `kind` is the name without the digits."""

    label: str
    name: str
    kind: str


def parse_fields(content: str) -> tuple[Field, ...]:
    """Return the fields of a template's content."""
    return tuple(Field(**each.groupdict()) for each in _FIELD.finditer(content))


def fill_fields(
    fields: tuple[Field, ...], message: TemplateMessage, fixed: Mapping[str, str]
) -> dict[str, str]:
    """Return a value for each field that we can fill; `fixed` are those that the operator has chosen."""
    values = fill_text_fields(fields, message, fixed)
    for field in fields:
        value = fixed.get(field.name) or _choose_value_by_type(field, message)
        if value is None and field.kind in _TEXTS:
            value = fit_to_channel(_choose_value_by_label(field.label, message), Channel.WECHAT)
        if value:
            values[field.name] = value
    return values


def fill_text_fields(
    fields: tuple[Field, ...], message: TemplateMessage, fixed: Mapping[str, str]
) -> dict[str, str]:
    """Return the values of the free-text fields: the subject in the first, and the news in the others."""
    free = [
        each
        for each in fields
        if each.kind in _TEXTS
        and not fixed.get(each.name)
        and not _choose_value_by_label(each.label, message)
    ]
    texts = [message.subject] if message.subject else []
    rest = _describe_news(message)
    if message.warning:
        # WeChat may hide the opening and closing lines of an old template, so they are filled last.
        free.sort(key=lambda each: each.kind in _FRAME)
        room = sum(each.kind not in _FRAME for each in free) or len(free)
        warning = message.warning.replace(message.subject, "")
        texts += lay_out(warning, fields=max(room - len(texts), 0), max_length=MAX_LENGTHS[Channel.WECHAT])
        rest = "详情请点开查看"
    words = iter(texts)
    return {each.name: text for each in free if (text := fit_to_channel(next(words, rest), Channel.WECHAT))}


def _choose_value_by_type(field: Field, message: TemplateMessage) -> str | None:
    """Return a value that is valid for a field's type, or None if the message has none."""
    match field.kind:
        case "character_string":
            return message.number if _CODE.fullmatch(message.number) else "-"
        case "number":
            return re.sub("[^0-9]", "", message.number)[-32:] or "1"
        case "time" | "date":
            return None if _LATER.search(field.label) else message.at
        case "phrase":
            return _describe_state(message)
    return None


def _choose_value_by_label(label: str, message: TemplateMessage) -> str:
    if _ASKS_FOR_STATE.search(label):
        return _describe_state(message)
    if _ASKS_FOR_NUMBER.search(label):
        return message.number.partition("-")[2]
    return message.sender if _ASKS_FOR_SENDER.search(label) else ""


def _describe_news(message: TemplateMessage) -> str:
    # A field holds too little for several texts, so the evening's digest says how many there are.
    if message.template == "daily":
        return f"您关心的事今天有{message.number}条新进展"
    return message.text or message.number


def _describe_state(message: TemplateMessage) -> str:
    return _STATES.get(message.template, "请查看")
