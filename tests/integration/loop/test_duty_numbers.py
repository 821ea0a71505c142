"""A danger rings the duty numbers that a dispatcher has entered."""

import json

import pytest

from gateway.background.duty_phones import copy_duty_phones
from services.registry.messaging import sender
from services.registry.messaging.delivery.message import Channel
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_stopped_writes import DISPATCHER
from tests.integration.loop.test_todos import report
from tests.integration.registry.messaging import test_notices

pytestmark = pytest.mark.extended

desk, provider = test_stopped_writes.desk, test_notices.provider
PHONES = {"DDC": "13900000001", "YJJ": "13900000002"}


def test_a_danger_rings_the_duty_numbers_of_the_centre_and_the_rescuer_once(desk, provider):
    for unit, phone in PHONES.items():
        desk.post(DISPATCHER, "/duty-phones", {"unit": unit, "phone": phone})
    copy_duty_phones(desk.cell)
    case = report(desk, "我爸歪在椅子上怎么摇都不睁眼", category="0303")
    desk.post(DISPATCHER, f"{case}/danger/confirmation", {})
    sender.send_due(desk.cell.databases["registry"], Channel.SMS)
    assert sorted(each["PhoneNumbers"] for each in provider.sent) == list(PHONES.values())
    assert {name for each in provider.sent for name in json.loads(each["TemplateParam"])} == {"number"}
