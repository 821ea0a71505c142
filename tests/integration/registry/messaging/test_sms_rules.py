"""Alibaba Cloud's rules, as `tests/support/sms_provider.py` enforces them."""

from uuid import uuid4

import pytest

from contracts.notify.events import Notice
from services.registry.messaging.delivery.alibaba_cloud import AlibabaCloud
from services.registry.messaging.delivery.message import Channel, TextMessage
from services.registry.messaging.delivery.settings import read
from services.registry.messaging.notices.composing import ChannelConfig, compose
from tests.support.sms_provider import sms_provider

PHONE = "19900000001"


@pytest.fixture
def provider():
    with sms_provider() as server:
        yield server


def client_of(provider):
    return AlibabaCloud(read(provider.with_notices).sms)


def test_a_fault_at_the_provider_is_tried_again(provider):
    """help.aliyun.com, document 101346: isp.SYSTEM_ERROR 请重新调用接口."""
    provider.behaviour = "isp.SYSTEM_ERROR"
    message = TextMessage(phone=PHONE, template="code", values={"code": "042137"})
    assert client_of(provider).send(uuid4(), message).state == "waiting"


@pytest.mark.parametrize(("review", "said"), [("0", "under review"), ("2", "rejected")])
def test_doctor_names_a_template_that_is_not_approved(provider, review, said):
    """help.aliyun.com, document 2807433: TemplateStatus."""
    provider.review = review
    assert (
        f"SMS_123456789 for code {'is still' if review == '0' else 'was'} {said}"
        in client_of(provider).find_problem()
    )


@pytest.mark.parametrize("text", ["【停水通知】明天停水", "停水，电话0353-2021234", "详见 www.example.cn/a"])
def test_an_announcement_as_people_write_it_is_accepted(provider, text):
    """help.aliyun.com, 通知短信模板规范."""
    notice = Notice(
        notice_id=uuid4(),
        person_id=uuid4(),
        template="announcement.made",
        channels=(Channel.SMS,),
        number="",
        text_zh=text,
        text_en="",
        path="/",
        announcement_id=uuid4(),
    )
    composed = compose(notice, {Channel.SMS: PHONE}, ChannelConfig((Channel.SMS,), {}, {}))
    assert client_of(provider).send(uuid4(), composed.content).state == "accepted"
