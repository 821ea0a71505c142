"""The rules for the value of a variable in a text message. Pure.

Alibaba Cloud refuses a value of more than 35 characters, or with 【】, a link or a phone number. Source:
help.aliyun.com, 通知短信模板规范, and document 101346 (isv.PARAM_LENGTH_LIMIT, isv.PARAM_NOT_SUPPORT_URL).
"""

import re
from collections.abc import Sequence

from contracts.registry.views.announcements import SmsChange
from services.registry.messaging.delivery.message import (
    MAX_LENGTHS,
    Channel,
    TextMessage,
    fit_to_channel,
    truncate,
)
from services.registry.messaging.delivery.warning_layout import is_complete, lay_out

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


def fit_to_variable(text: str, *, is_warning: bool = False) -> str:
    """Clean and shorten a text, so that it is a valid value of a variable."""
    line = " ".join(remove_forbidden(text).split())
    max_length = MAX_LENGTHS[Channel.SMS]
    if is_warning and len(line) > max_length:
        return "".join(lay_out(line, fields=1, max_length=max_length))
    return fit_to_channel(line, Channel.SMS)


def build_numbered_values(message: TextMessage, *, variables: int, max_length: int) -> list[str]:
    """Return exactly one value for each variable of a template whose variables are numbered, not named."""
    if message.warning:
        values = list(lay_out(message.warning, fields=variables, max_length=max_length))
    else:
        # Case numbers differ at their end.
        values = [
            each[-max_length:] if re.fullmatch("[0-9-]+", each) else truncate(each, max_length)
            for each in message.values.values()
        ]
    return (values + ["见详情"] * variables)[:variables]


def list_applied_changes(text: str, shown: Sequence[str]) -> tuple[SmsChange, ...]:
    """Return the rules that made the `shown` values differ from the original text."""
    if not shown:
        return ()
    broken = tuple(change for change, (pattern, _) in _RULES.items() if pattern.search(text))
    return broken if is_complete(remove_forbidden(text), shown) else (*broken, SmsChange.LENGTH)


def remove_forbidden(text: str) -> str:
    """Remove from a text everything that the SMS providers refuse."""
    for pattern, instead in _RULES.values():
        text = pattern.sub(instead, text)
    return text
