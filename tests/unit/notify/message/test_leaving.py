from datetime import UTC, datetime
from uuid import UUID

import pytest

from contracts.events import ALL
from contracts.streams import is_subscribed
from contracts.vocabulary import DeliveryChannel
from services.notify.message.community_handlers import EVENTS as COMMUNITY_EVENTS
from services.notify.message.kinds import KINDS, STAYS, Kind
from services.notify.message.matter_handlers import EVENTS as MATTER_EVENTS
from services.notify.message.party_handlers import EVENTS as PARTY_EVENTS
from services.notify.message.rules import RULES, To
from services.notify.message.timing import Preference, choose_channels, compute_send_time
from services.notify.message.vote_handlers import EVENTS as VOTE_EVENTS
from services.notify.silent import SILENT
from services.notify.texts.keys import TEMPLATES
from services.notify.texts.templates import CATALOGUE

SOMEBODY = Preference(person=UUID(int=1))
SMS, EMAIL, WECHAT = DeliveryChannel.SMS, DeliveryChannel.EMAIL, DeliveryChannel.WECHAT


def local(text: str) -> datetime:
    return datetime.fromisoformat(f"{text}+08:00")


def test_every_text_leaves_the_system_or_stays_for_a_reason() -> None:
    assert KINDS.keys() | STAYS.keys() == {*TEMPLATES}
    assert not KINDS.keys() & STAYS.keys()
    assert all(STAYS.values())


def test_every_event_tells_somebody_or_is_silent_for_a_reason() -> None:
    followed = {event for event in ALL if is_subscribed("notify", event.type)}
    told = {event for event, rules in RULES.items() if rules} | {
        route.payload for route in (*VOTE_EVENTS, *COMMUNITY_EVENTS, *MATTER_EVENTS, *PARTY_EVENTS)
    }
    assert told <= followed
    assert told | SILENT.keys() == set(ALL)
    assert not told & SILENT.keys()
    assert all(SILENT.values())


@pytest.mark.parametrize(
    ("due", "sent"),
    [
        ("2026-03-02T12:00", "2026-03-02T12:00"),
        ("2026-03-02T20:59", "2026-03-02T20:59"),
        ("2026-03-02T21:00", "2026-03-03T07:30"),
        ("2026-03-03T07:29", "2026-03-03T07:30"),
        ("2026-03-03T07:30", "2026-03-03T07:30"),
    ],
)
@pytest.mark.parametrize("kind", [Kind.MANDATORY, Kind.OPTIONAL])
def test_nobody_is_woken(kind: Kind, due: str, sent: str) -> None:
    assert compute_send_time(kind, SOMEBODY, local(due), now=local(due).astimezone(UTC)) == local(sent)


@pytest.mark.parametrize(
    ("kind", "due", "now", "sent"),
    [
        (Kind.OPTIONAL, "2026-03-02T12:00", "2026-03-02T12:00", "2026-03-02T18:00"),
        (Kind.OPTIONAL, "2026-03-02T18:01", "2026-03-02T18:01", "2026-03-03T18:00"),
        # Notify did not run at six, and then it was night.
        (Kind.OPTIONAL, "2026-03-02T12:00", "2026-03-02T23:00", "2026-03-03T07:30"),
        (Kind.MANDATORY, "2026-03-02T12:00", "2026-03-02T12:00", "2026-03-02T12:00"),
    ],
)
def test_who_wants_the_news_once_a_day_gets_it_at_six_and_what_is_mandatory_at_once(
    kind: Kind, due: str, now: str, sent: str
) -> None:
    daily = Preference(person=UUID(int=1), daily=True)
    assert compute_send_time(kind, daily, local(due), now=local(now)) == local(sent)


def test_channels_are_tried_in_the_persons_order_and_only_where_they_are_reached() -> None:
    chosen = Preference(person=UUID(int=1), channels=(EMAIL, SMS))
    assert choose_channels(Kind.OPTIONAL, chosen, (SMS, WECHAT, EMAIL)) == (EMAIL, SMS)
    assert choose_channels(Kind.OPTIONAL, chosen, (WECHAT,)) == ()


def test_what_is_mandatory_cannot_be_declined() -> None:
    declined = Preference(person=UUID(int=1), channels=(), optional=False)
    assert choose_channels(Kind.OPTIONAL, declined, (SMS,)) == ()
    assert choose_channels(Kind.MANDATORY, declined, (SMS, WECHAT)) == (WECHAT, SMS)


def test_what_reaches_a_residents_phone_does_not_say_what_the_case_is_about():
    # A family may share the phone, and the case may be about the family.
    residents = {
        rule.template for rules in RULES.values() for rule in rules if rule.to in (To.REPORTER, To.SUPPORTERS)
    }
    sent = [CATALOGUE[each] for each in residents & KINDS.keys()]
    assert sent
    assert [text for text in sent if "{category}" in text.zh + text.en] == []
