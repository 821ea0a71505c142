"""The rules for the value of a variable in a text message. Pure.

Alibaba Cloud refuses a value of more than 35 characters, or with 【】, a link or a phone number. Source:
help.aliyun.com, 通知短信模板规范, and document 101346 (isv.PARAM_LENGTH_LIMIT, isv.PARAM_NOT_SUPPORT_URL).
"""

import re

from contracts.registry.views.announcements import SmsChange
from services.registry.messaging.delivery.message import Channel, fit_to_channel

_RULES = {
    SmsChange.LINK: (
        re.compile(
            r"(?:https?://|www\.)[!-~]+|(?:[a-z0-9-]+\.)+[a-z]{2,}(?:/[!-~]*)?", re.IGNORECASE | re.ASCII
        ),
        "（见详情）",
    ),
    # Short numbers such as 119 and 12345 stay, and so do dates and times.
    SmsChange.PHONE: (
        re.compile(r"(?<!\d)(?!20\d\d-?[01]\d-?[0-3]\d(?!\d))\+?\d{3,4}(?:[ -]?\d){4,9}(?![\d年])"),
        "（见详情）",
    ),
    SmsChange.BRACKETS: (re.compile("[【】]"), " "),
}


def as_variable(text: str) -> str:
    """Return a text as a variable may hold it."""
    return fit_to_channel(_cleaned(text), Channel.SMS)


def changes_to(text: str) -> tuple[SmsChange, ...]:
    """Return the rules for which `as_variable` changes a text."""
    broken = tuple(change for change, (pattern, _) in _RULES.items() if pattern.search(text))
    return broken if as_variable(text) == " ".join(_cleaned(text).split()) else (*broken, SmsChange.LENGTH)


def _cleaned(text: str) -> str:
    for pattern, instead in _RULES.values():
        text = pattern.sub(instead, text)
    return text
