from uuid import uuid4

import pytest

from contracts.notify.events import Notice
from services.registry.messaging.delivery.message import Channel
from services.registry.messaging.delivery.settings import read
from services.registry.messaging.delivery.sms_variables import fit_to_variable, list_applied_changes
from services.registry.messaging.delivery.wechat_fields import fill_fields, parse_fields
from services.registry.messaging.notices.composing import ChannelConfig, compose
from tests.unit.registry.messaging.test_delivery_settings import SMS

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
    ("template", "subject", "values"),
    [
        ("case.answered", LAMP, {"subject": LAMP}),
        ("case.answered", "", {"subject": "20120618-000123"}),
        ("case.closed", LAMP, {"number": "20120618-000123"}),
    ],
    ids=["in words", "confidential", "approved with a number"],
)
def test_an_approved_template_names_a_case_as_it_was_approved(template, subject, values):
    assert content(Channel.SMS, template, subject).values == values
    assert SETTINGS.sms.templates["case.answered"] == "SMS_2"


@pytest.mark.parametrize(("subject", "named"), [(LAMP, LAMP), ("", "已结案。"), ("长" * 30, "长" * 19 + "…")])
def test_the_fields_of_a_wechat_template_are_filled_by_type_and_label(subject, named):
    fields = parse_fields(
        "工单状态：{{thing1.DATA}}\n工单名称：{{thing2.DATA}}\n说明：{{thing3.DATA}}\n处理单位：{{thing4.DATA}}\n"
        "编号：{{character_string5.DATA}}\n金额：{{amount6.DATA}}\n类型：{{const7.DATA}}"
    )
    assert fill_fields(fields, content(Channel.WECHAT, "case.closed", subject), {"const7": "报修"}) == {
        "thing1": "已结案",
        "thing2": named,
        "thing3": "已结案。",
        "thing4": "武侯区",
        "character_string5": NUMBER,
        "const7": "报修",
    }


@pytest.mark.parametrize(
    ("text", "value", "changes"),
    [
        ("2026-12-30 8:00-18:00停水，可打12345或119", None, ()),
        ("【停水】明天停水", "停水 明天停水", ("brackets",)),
        ("停水，电话0353-2021234", "停水，电话（见详情）", ("phone",)),
        ("找王师傅138 0000 0001", "找王师傅（见详情）", ("phone",)),
        ("报名见https://a.example/x?y=1，或a.cn", "报名见（见详情），或（见详情）", ("link",)),
        ("水" * 36, "水" * 34 + "…", ("length",)),
    ],
)
def test_an_announcement_is_made_fit_for_a_variable_and_the_preview_says_how(text, value, changes):
    assert (fit_to_variable(text), list_applied_changes(text, [fit_to_variable(text)])) == (
        value or text,
        changes,
    )


def test_a_text_in_wecom_names_the_district():
    assert content(Channel.WECOM, "case.closed", LAMP).text == "【武侯区】已结案。"
