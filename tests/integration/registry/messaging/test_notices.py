from collections.abc import Iterator
from datetime import timedelta
from uuid import UUID, uuid4

import msgspec
import pytest
import sqlalchemy as sa

from chassis.data.engine import Database
from contracts.notify.events import Notice, NoticesChosen, NoticesDue
from contracts.registry.events import Reach, ReachChanged
from contracts.registry.views.people import Relation
from contracts.vocabulary import DeliveryChannel
from demo.district.people import derive_person_id
from services.registry.messaging import sender as delivery
from services.registry.messaging.notices import handlers as notices
from services.registry.service import COMMANDS, EVENTS
from tests.integration.registry.accounts.test_codes import CLERK, HOME, PHONE
from tests.integration.registry.delivering import configure, forget_settings
from tests.integration.registry.messaging.test_deliveries import ask, let_time_pass, set_the_clock
from tests.support.messages import a_command, an_event, rows, sent
from tests.support.sms_provider import TEMPLATE, SmsProvider, sms_provider
from tests.unit.registry.neighbours import registering

SMS, EMAIL = DeliveryChannel.SMS, DeliveryChannel.EMAIL
PERSON = derive_person_id(HOME, Relation.HEAD)
NUMBER = "140303-20120618-000123"


@pytest.fixture
def provider(monkeypatch: pytest.MonkeyPatch) -> Iterator[SmsProvider]:
    """Serve a provider that has approved texts for messages of notify."""
    with sms_provider() as server:
        configure(monkeypatch, server.with_notices)
        yield server
    monkeypatch.undo()
    forget_settings()


@pytest.fixture
def district(estate: Database) -> Database:
    """Give a registry in which somebody lives."""
    COMMANDS.process(estate, [a_command(registering(HOME, person_id=PERSON, phone=PHONE), CLERK)])
    set_the_clock(estate, 12)
    return estate


def a_notice(**changes: object) -> Notice:
    notice = Notice(
        notice_id=uuid4(),
        person_id=PERSON,
        template="case.answered",
        channels=(SMS,),
        number=NUMBER,
        text_zh="责任部门已处理您反映的问题。",
        text_en="The department has dealt with your case.",
        path="/cases/1",
    )
    return msgspec.structs.replace(notice, **changes)


def hear(database: Database, *due: Notice) -> None:
    event = an_event(NoticesDue(notices=due), subject=str(uuid4()), sequence=1, source="notify")
    EVENTS.process(database, [event])


def told(database: Database) -> list[Reach]:
    """Tell notify who can be reached, and return all that it was ever told."""
    notices.publish_reach_changes(database)
    events = [
        msgspec.json.decode(each.data, type=ReachChanged) for each in sent(database) if "reach" in each.type
    ]
    return [each for event in events for each in event.persons]


def test_a_message_of_notify_arrives_as_an_approved_text_with_the_cases_number(
    district: Database, provider: SmsProvider
) -> None:
    hear(district, a_notice())
    assert delivery.send_due(district, SMS) == 1
    (message,) = provider.sent
    assert (message["PhoneNumbers"], message["TemplateCode"]) == (PHONE, "SMS_1")
    # A variable holds few characters, and the district is always the same.
    assert msgspec.json.decode(message["TemplateParam"]) == {"number": "20120618-000123"}


def test_the_same_message_is_sent_once_however_often_it_is_handed_over(
    district: Database, provider: SmsProvider
) -> None:
    notice = a_notice()
    for _ in range(2):
        hear(district, notice, notice)
        delivery.send_due(district, SMS)
    assert len(provider.sent) == 1


def test_nobody_gets_a_text_that_the_provider_has_not_approved(
    district: Database, provider: SmsProvider
) -> None:
    hear(district, a_notice(template="case.closed"), a_notice(person_id=UUID(int=7)))
    assert delivery.send_due(district, SMS) == 0


def test_notify_learns_once_who_can_be_reached_and_no_phone(
    district: Database, provider: SmsProvider
) -> None:
    reached = Reach(person_id=PERSON, version=1, channels=(SMS,))
    assert told(district) == told(district) == [reached]
    assert PHONE not in repr(rows(district, "SELECT body FROM outbox"))
    with district.engine.begin() as connection:
        connection.execute(sa.text("UPDATE person SET phone = NULL, phone_index = NULL"))
    assert told(district) == [reached, Reach(person_id=PERSON, version=2, channels=())]


def test_without_approved_texts_nobody_is_reached(
    district: Database, provider: SmsProvider, monkeypatch: pytest.MonkeyPatch
) -> None:
    configure(monkeypatch, {"QIAOTOU_SMS_TEMPLATES": ""})
    assert told(district) == []


def test_a_message_that_nobody_could_be_sent_within_a_day_is_not_sent_later(
    district: Database, provider: SmsProvider
) -> None:
    provider.behaviour = "Throttling.User"
    hear(district, a_notice())
    delivery.send_due(district, SMS)
    provider.behaviour = "accept"
    let_time_pass(district, seconds=int(timedelta(days=1).total_seconds()))
    delivery.send_due(district, SMS)
    assert rows(district, "SELECT state FROM delivery") == [("expired",)]


def test_a_vendor_gets_no_more_than_its_rate(district, provider, monkeypatch):
    configure(monkeypatch, {"QIAOTOU_DELIVERY_RATES": "sms=7"})
    hear(district, *(a_notice() for _ in range(25)))
    assert [delivery.send_due(district, SMS, every_s=each) for each in (1, 2, 1)] == [7, 14, 4]


def test_a_code_and_a_warning_are_sent_before_the_news_that_wait(district, provider, monkeypatch):
    configure(monkeypatch, {"QIAOTOU_DELIVERY_RATES": "sms=2", "QIAOTOU_MODE": "production"})
    hear(district, *(a_notice() for _ in range(5)), a_notice(template="case.asked", urgent=True))
    ask(district)
    delivery.send_due(district, SMS)
    assert [each["TemplateCode"] for each in provider.sent] == ["SMS_2", TEMPLATE]


@pytest.mark.parametrize("behaviour", ["hang up", "Throttling.User"])
def test_a_vendor_in_trouble_is_given_one_message_at_a_time(district, provider, behaviour):
    provider.behaviour = behaviour
    hear(district, *(a_notice() for _ in range(40)))
    assert delivery.send_due(district, SMS) == 1


def test_what_is_left_at_nine_waits_for_the_morning_unless_it_is_urgent(district, provider):
    hear(district, a_notice(), a_notice(template="case.asked", urgent=True))
    set_the_clock(district, 21)
    delivery.send_due(district, SMS)
    assert [each["TemplateCode"] for each in provider.sent] == ["SMS_2"]
    set_the_clock(district, 24 + 8)
    assert delivery.send_due(district, SMS) == 1


def test_a_message_whose_template_was_taken_out_meanwhile_fails_alone(district, provider, monkeypatch):
    hear(district, a_notice(), a_notice(template="case.asked"))
    configure(monkeypatch, {"QIAOTOU_SMS_TEMPLATES": "case.asked=SMS_2"})
    delivery.send_due(district, SMS)
    found = rows(district, "SELECT state, reason FROM delivery ORDER BY state")
    assert found == [("accepted", ""), ("failed", "no_template")]


def test_what_is_declined_while_it_waits_for_the_vendor_is_not_sent(district, provider):
    hear(district, a_notice(), a_notice(template="case.asked", mandatory=True))
    declined = NoticesChosen(person_id=PERSON, channels=())
    EVENTS.process(district, [an_event(declined, subject="choice", sequence=1, source="notify")])
    delivery.send_due(district, SMS)
    assert [each["TemplateCode"] for each in provider.sent] == ["SMS_2"]


def test_a_limit_of_one_phone_holds_up_no_other_message(district, provider):
    provider.behaviour = "isv.BUSINESS_LIMIT_CONTROL"
    hear(district, *(a_notice() for _ in range(3)))
    assert delivery.send_due(district, SMS) == 3
