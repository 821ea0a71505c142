"""Codes that are sent through Tencent Cloud SMS."""

from datetime import UTC, datetime

import pytest

from contracts.registry.queries.sessions import GetCodeDelivery
from services.registry.accounts.codes.queries import code_delivery
from services.registry.messaging import sender
from services.registry.messaging.delivery.message import Channel, TextMessage
from services.registry.messaging.delivery.settings import SmsSettings, WrongDeliverySettingsError, read
from services.registry.messaging.delivery.tencent_cloud import authorization
from tests.integration.registry.delivering import configure, forget_settings
from tests.integration.registry.test_codes import HEAD, PHONE, ask, sign_in
from tests.integration.registry.test_deliveries import district, state_of
from tests.support.tencent_cloud import tencent_cloud_sms

__all__ = ["district"]


@pytest.fixture
def provider(monkeypatch):
    configure(monkeypatch, {"QIAOTOU_MODE": "production"})
    assert not code_delivery(None, GetCodeDelivery()).by_phone
    with tencent_cloud_sms() as server:
        configure(monkeypatch, server.variables)
        yield server
    monkeypatch.undo()
    forget_settings()


def test_a_resident_signs_in_by_the_code_that_tencent_cloud_was_given(district, provider):
    assert code_delivery(district, GetCodeDelivery()).by_phone
    asked = ask(district)
    sender.send_due(district, Channel.SMS)
    (message,) = provider.sent
    assert (message["PhoneNumberSet"], state_of(district, asked)) == ([f"+86{PHONE}"], "accepted")
    assert sign_in(district, asked, message["TemplateParamSet"][0]).account_id == HEAD


@pytest.mark.parametrize(
    ("status", "state"),
    [
        ("LimitExceeded.PhoneNumberThirtySecondLimit", "waiting"),
        ("FailedOperation.InsufficientBalanceInSmsPackage", "failed"),
        ("InternalError.Timeout", "unknown"),
    ],
)
def test_only_what_was_surely_not_sent_is_sent_again(district, provider, status, state):
    provider.status, asked = status, ask(district)
    sender.send_due(district, Channel.SMS)
    assert state_of(district, asked) == state


@pytest.mark.parametrize(
    ("changed", "problem"),
    [
        ({}, ""),
        ({"QIAOTOU_SMS_ACCESS_KEY_SECRET": "another"}, "AuthFailure.SignatureFailure"),
        ({"QIAOTOU_SMS_CODE_TEMPLATE": "9"}, "that template 9 is not approved"),
    ],
)
def test_the_settings_are_checked_without_sending(provider, changed, problem):
    assert sender.clients_of(read(provider.variables | changed))[TextMessage].problem() == problem


@pytest.mark.parametrize("name", ["QIAOTOU_SMS_PROVIDER", "QIAOTOU_SMS_APP_ID", "QIAOTOU_SMS_CODE_TEMPLATE"])
def test_a_wrong_setting_is_named(provider, name):
    with pytest.raises(WrongDeliverySettingsError, match=name):
        read(provider.variables | {name: "SMS_1"})


def test_the_signature_is_that_of_the_example_in_the_providers_documents():
    settings = SmsSettings("", "Gu5t9xGARNpq86cd98joQYCN3EXAMPLE", "", {}, "https://cvm.tencentcloudapi.com")
    body = rb'{"Limit": 1, "Filters": [{"Values": ["\u672a\u547d\u540d"], "Name": "instance-name"}]}'
    signed = authorization(settings, body, now=datetime.fromtimestamp(1551113065, UTC), service="cvm")
    assert signed.endswith("=72e494ea809ad7a8c8f7a4507b9bddcbaa8e581f516e8da2f66e2c5a96525168")
