"""The rules for the value of a variable in a text message. Pure.

Alibaba Cloud refuses a value of more than 35 characters, or with 【】, a link or a phone number. Source:
help.aliyun.com, 通知短信模板规范, and document 101346 (isv.PARAM_LENGTH_LIMIT, isv.PARAM_NOT_SUPPORT_URL).
"""

import re
from collections.abc import Sequence

from contracts.registry.views.announcements import SmsChange
from services.registry.messaging.delivery.message import (
    LONGEST,
    Channel,
    TextMessage,
    fit_to_channel,
    truncate,
)
from services.registry.messaging.delivery.warning_layout import is_whole, lay_out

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


def as_variable(text: str, *, is_warning: bool = False) -> str:
    """Return a text as a variable may hold it."""
    line, longest = " ".join(cleaned(text).split()), LONGEST[Channel.SMS]
    if is_warning and len(line) > longest:
        return "".join(lay_out(line, fields=1, longest=longest))
    return fit_to_channel(line, Channel.SMS)


def numbered_values(message: TextMessage, *, variables: int, longest: int) -> list[str]:
    """Return exactly one value for each variable of a template that numbers them."""
    if message.warning:
        values = list(lay_out(message.warning, fields=variables, longest=longest))
    else:
        # Case numbers differ at their end.
        values = [
            each[-longest:] if re.fullmatch("[0-9-]+", each) else truncate(each, longest)
            for each in message.values.values()
        ]
    return (values + ["见详情"] * variables)[:variables]


def changes_to(text: str, shown: Sequence[str]) -> tuple[SmsChange, ...]:
    """Return the rules for which the variables that are `shown` differ from a text."""
    if not shown:
        return ()
    broken = tuple(change for change, (pattern, _) in _RULES.items() if pattern.search(text))
    return broken if is_whole(cleaned(text), shown) else (*broken, SmsChange.LENGTH)


def cleaned(text: str) -> str:
    """Return a text without what providers refuse."""
    for pattern, instead in _RULES.values():
        text = pattern.sub(instead, text)
    return text
