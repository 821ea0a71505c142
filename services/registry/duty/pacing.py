"""Which duty numbers get text messages, and how often. Pure."""

import re
from contextlib import suppress
from datetime import datetime, timedelta

import msgspec

from chassis.tables.errors import Unreadable
from chassis.tables.values import normalise_phone
from contracts.notify.events import DutyCalled

_MOBILE = re.compile(r"1[3-9][0-9]{9}")
# One step of a case has several events, such as its classification and the offer of its order.
_SAME_STEP = timedelta(minutes=2)
# After this many texts within the period, the next ones keep a distance.
_AT_ONCE = 5
_PERIOD = timedelta(hours=1)
_DISTANCE = timedelta(minutes=10)


class DutyText(msgspec.Struct, frozen=True, kw_only=True):
    """A text message about the case `number`, for a step that was taken at `at`."""

    number: str
    at: datetime
    send_at: datetime


class DutyMobile(msgspec.Struct, frozen=True, kw_only=True):
    """A unit's mobile duty number, and its latest text messages, oldest first."""

    unit: str
    phone: str
    texts: tuple[DutyText, ...] = ()


def parse_mobile(typed: str) -> str | None:
    """Return a duty number as digits if it can get text messages."""
    with suppress(Unreadable):
        if _MOBILE.fullmatch(digits := normalise_phone(typed)):
            return digits
    return None


def plan_text(mobile: DutyMobile, call: DutyCalled, *, now: datetime) -> DutyMobile | None:
    """Return the duty number with one more text message planned; None if a planned one covers this call.

    If many calls come at once, one delayed message stands for all that arrive before it is sent. So the phone
    still rings after the last of them.
    """
    recent = [each for each in mobile.texts if each.send_at > now - _PERIOD]
    is_repeat = any(each.number == call.number and abs(each.at - call.at) < _SAME_STEP for each in recent)
    if is_repeat or (recent and recent[-1].send_at > now):
        return None
    send_at = now if len(recent) < _AT_ONCE else max(now, recent[-1].send_at + _DISTANCE)
    text = DutyText(number=call.number, at=call.at, send_at=send_at)
    return msgspec.structs.replace(mobile, texts=(*recent, text))
