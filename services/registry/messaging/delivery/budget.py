"""How many messages a vendor passes on to one recipient, and which of them give way. Pure."""

from datetime import datetime, time, timedelta
from typing import NamedTuple

from chassis.local_time import SHANGHAI, to_local_day
from contracts.notify.events import Notice
from services.registry.messaging.delivery.message import NO_ROOM, Channel, Outcome, State
from services.registry.messaging.delivery.settings import DeliverySettings

# Of a number's texts in a day, news leave so many for codes, questions and warnings.
_RESERVED_TEXTS = 5


class Budget(NamedTuple):
    """A limit of messages for one recipient: `limit` of them from the time `since` on.

    The last `reserved` of that limit are kept for important messages; see `hold_back`.
    """

    since: datetime
    limit: int
    reserved: int


def list_budgets(channel: Channel, settings: DeliverySettings, *, now: datetime) -> tuple[Budget, ...]:
    """Return the limits that a channel has for each recipient.

    Text messages are counted by calendar day (Tencent Cloud, document 382/13303). WeCom drops what exceeds 30
    in a minute or 1,000 in an hour, and reports success (document 90236). Its periods are lengthened by the
    time that a request may take.
    """
    if channel is Channel.SMS and settings.sms is not None:
        midnight = datetime.combine(to_local_day(now), time(), SHANGHAI)
        return (Budget(midnight, settings.sms.texts_a_day, _RESERVED_TEXTS),)
    if channel is Channel.WECOM:
        per_minute = Budget(since=now - timedelta(seconds=70), limit=30, reserved=10)
        per_hour = Budget(since=now - timedelta(seconds=3610), limit=1000, reserved=100)
        return per_minute, per_hour
    return ()


def hold_back(channel: Channel, notice: Notice | None, budget: Budget, *, used: int) -> Outcome | None:
    """Return the outcome of a message that must not be sent now, or None if it may be.

    A text message is dropped only if it is optional news. Other text messages are tried even beyond the
    limit, because the provider reports a refusal. WeCom drops messages silently, but its limit soon resets,
    so its messages wait. Only urgent ones may use its reserve.
    """
    is_urgent = notice is not None and notice.urgent
    if channel is Channel.SMS:
        is_news = notice is not None and not (notice.mandatory or is_urgent)
        return Outcome(State.EXPIRED, NO_ROOM) if is_news and used >= budget.limit - budget.reserved else None
    limit = budget.limit if is_urgent else budget.limit - budget.reserved
    return Outcome(State.WAITING, NO_ROOM) if used >= limit else None
