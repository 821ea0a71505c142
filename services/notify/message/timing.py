"""When a message is delivered outside the app, and by which channels. Pure."""

from datetime import datetime, time, timedelta
from uuid import UUID

import msgspec

from contracts.vocabulary import DeliveryChannel
from services.notify.message.kinds import Kind
from services.quiet_hours import find_next_time, postpone_to_daytime

# Whoever has the page open reads it meanwhile, and is not told again.
PAUSE = timedelta(minutes=1)
# WeChat accepts a message that its reader has blocked. After this time, a mandatory one that is still unread
# takes the next channel. It is half of the shortest deadline, that of signing for an urgent order.
REPEAT_AFTER = timedelta(minutes=15)
_EVENING = time(18, 0)
# What costs nothing comes first.
ORDER = tuple(DeliveryChannel)


class Preference(msgspec.Struct, frozen=True, kw_only=True):
    """A person's notification preferences; `channels` lists the ones to use, in order."""

    person: UUID
    channels: tuple[DeliveryChannel, ...] = ORDER
    optional: bool = True
    daily: bool = False


def choose_channels(
    kind: Kind, preference: Preference, reached_by: tuple[DeliveryChannel, ...]
) -> tuple[DeliveryChannel, ...]:
    """Return the channels to try, in order; empty if the message is not to be sent.

    A mandatory message falls back to the remaining channels after the preferred ones.
    """
    chosen = [each for each in preference.channels if each in reached_by]
    if kind is not Kind.OPTIONAL:
        return (*chosen, *(each for each in ORDER if each in reached_by and each not in chosen))
    return tuple(chosen) if preference.optional else ()


def choose_repeat_channels(kind: Kind, channels: tuple[DeliveryChannel, ...]) -> tuple[DeliveryChannel, ...]:
    """Return the channels on which to repeat an unread message; empty if it is not to be repeated.

    Only a mandatory message that may have gone by WeChat is repeated, on its other channels. Any other repeat
    would do nothing, because registry sends a message only once on each channel.
    """
    if kind is not Kind.MANDATORY or DeliveryChannel.WECHAT not in channels:
        return ()
    return tuple(each for each in channels if each is not DeliveryChannel.WECHAT)


def compute_send_time(kind: Kind, preference: Preference, due_at: datetime, *, now: datetime) -> datetime:
    """Return when to send a message: at once if urgent, else in daytime or with the evening digest."""
    if kind is Kind.URGENT:
        return now
    daily = kind is Kind.OPTIONAL and preference.daily
    return postpone_to_daytime(max(now, find_next_time(_EVENING, due_at) if daily else due_at))
