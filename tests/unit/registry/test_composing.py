from uuid import uuid4

import pytest

from contracts.notify.events import Notice
from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.settings import read
from services.registry.messaging.notices.composing import ChannelConfig, compose
from tests.unit.registry.test_delivery_settings import SMS

LAMP, NUMBER = "四矿小区3号楼 路灯故障", "140303-20120618-000123"
SETTINGS = read(
    SMS
    | {
        "QIAOTOU_SMS_TEMPLATES": "case.answered=SMS_2:subject,case.closed=SMS_3",
        "QIAOTOU_WECHAT_APP_ID": "wx1",
        "QIAOTOU_WECHAT_SECRET": "secret",
        "QIAOTOU_WECHAT_TEMPLATES": "case.answered=A:thing1,case.closed=B:character_string1",
    }
)


def content(channel, template, subject):
    notice = Notice(
        notice_id=uuid4(),
        person_id=uuid4(),
        template=template,
        channels=(channel,),
        number=NUMBER,
        subject_zh=subject,
        text_zh="已结案。",
        text_en="",
        path="/",
    )
    config = ChannelConfig((channel,), SETTINGS.approved, SETTINGS.by_subject, district="武侯区")
    return compose(notice, {channel: "somebody"}, config).content


@pytest.mark.parametrize(
    ("template", "subject", "values", "field"),
    [
        ("case.answered", LAMP, {"subject": LAMP}, LAMP),
        ("case.answered", "", {"subject": "20120618-000123"}, NUMBER),
        ("case.closed", LAMP, {"number": "20120618-000123"}, NUMBER),
    ],
    ids=["in words", "confidential", "approved with a number"],
)
def test_an_approved_template_names_a_case_as_it_was_approved(template, subject, values, field):
    assert content(Channel.SMS, template, subject).values == values
    assert content(Channel.WECHAT, template, subject).number == field
    assert SETTINGS.sms.templates["case.answered"] == "SMS_2"


def test_a_text_in_wecom_names_the_district():
    assert content(Channel.WECOM, "case.closed", LAMP).text == "【武侯区】已结案。"
