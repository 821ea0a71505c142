from datetime import UTC, datetime, timedelta

import pytest

from chassis.mail import is_address
from services.registry.messaging.delivery import settings
from services.registry.messaging.delivery.alibaba_cloud import build_canonical_query, build_signed_headers
from services.registry.messaging.delivery.message import Outcome, State, Template, compute_retry_delay
from services.registry.messaging.delivery.settings import SmsSettings, WrongDeliverySettingsError, read

SMS = {
    "QIAOTOU_SMS_ACCESS_KEY_ID": "LTAI",
    "QIAOTOU_SMS_ACCESS_KEY_SECRET": "secret-1",
    "QIAOTOU_SMS_SIGN_NAME": "【桥头社区】",
    "QIAOTOU_SMS_CODE_TEMPLATE": "SMS_1",
}
MAIL = {"QIAOTOU_SMTP_URL": "smtps://u:p%40ss@mail.example", "QIAOTOU_MAIL_FROM": "桥头 <a@b.example>"}


def test_without_variables_nothing_is_set_up() -> None:
    assert read({}).channels == ()


def test_a_signature_may_be_given_with_its_brackets_and_the_provider_is_reached_by_tls() -> None:
    sms = read(SMS).sms
    assert sms is not None
    assert (sms.sign_name, sms.endpoint) == ("桥头社区", "https://dysmsapi.aliyuncs.com")


@pytest.mark.parametrize(
    ("url", "port", "starttls"),
    [("smtps://h", 465, False), ("smtp://h", 587, True), ("smtp://h:25", 25, True)],
)
def test_a_mail_server_is_always_reached_by_tls(url: str, port: int, *, starttls: bool) -> None:
    email = read(MAIL | {"QIAOTOU_SMTP_URL": url}).email
    assert email is not None
    assert (email.host, email.port, email.starttls) == ("h", port, starttls)


def test_a_password_may_contain_any_character() -> None:
    email = read(MAIL).email
    assert email is not None
    assert (email.user, email.password, email.sender.addr_spec) == ("u", "p@ss", "a@b.example")


@pytest.mark.parametrize(
    ("changed", "named"),
    [
        *(({name: ""}, name) for name in SMS),
        ({"QIAOTOU_SMS_ENDPOINT": "http://sms.example"}, "QIAOTOU_SMS_ENDPOINT"),
        ({"QIAOTOU_SMS_ENDPOINT": "https://sms.example/path"}, "QIAOTOU_SMS_ENDPOINT"),
        ({"QIAOTOU_SMTP_URL": ""}, "QIAOTOU_SMTP_URL"),
        ({"QIAOTOU_SMTP_URL": "mail.example:465"}, "QIAOTOU_SMTP_URL"),
        ({"QIAOTOU_SMTP_URL": "smtps://u:p@"}, "QIAOTOU_SMTP_URL"),
        ({"QIAOTOU_SMTP_URL": "smtps://u:p/x@mail.example"}, "QIAOTOU_SMTP_URL"),
        ({"QIAOTOU_MAIL_FROM": ""}, "QIAOTOU_MAIL_FROM"),
        ({"QIAOTOU_MAIL_FROM": "桥头社区"}, "QIAOTOU_MAIL_FROM"),
        ({"QIAOTOU_MAIL_FROM": "a\r\nBcc: x <a@b.example>"}, "QIAOTOU_MAIL_FROM"),
    ],
)
def test_a_wrong_setting_is_named_without_its_value(changed: dict[str, str], named: str) -> None:
    with pytest.raises(WrongDeliverySettingsError) as error:
        read(SMS | MAIL | changed)
    assert named in str(error.value)
    assert "secret-1" not in str(error.value)
    assert set(changed) <= set(settings.VARIABLES)


def test_the_signature_is_that_of_the_providers_own_example() -> None:
    given = SmsSettings("YourAccessKeyId", "YourAccessKeySecret", "", {Template.CODE: ""})
    image = "win2019_1809_x64_dtc_zh-cn_40G_alibase_20230811.vhd"
    headers = build_signed_headers(
        given,
        host="ecs.cn-shanghai.aliyuncs.com",
        action="RunInstances",
        query=build_canonical_query({"RegionId": "cn-shanghai", "ImageId": image}),
        now=datetime(2023, 10, 26, 10, 22, 32, tzinfo=UTC),
        nonce="3156853299f313e23d1673dc12e1703d",
        version="2014-05-26",
    )
    assert headers["authorization"] == (
        "ACS3-HMAC-SHA256 Credential=YourAccessKeyId,SignedHeaders=host;x-acs-action;x-acs-content-sha256;"
        "x-acs-date;x-acs-signature-nonce;x-acs-version,"
        "Signature=06563a9e1b43f5dfe96b81484da74bceab24a1d853912eee15083a6f0f3283c0"
    )


@pytest.mark.parametrize(
    ("text", "valid"),
    [
        ("li.wei@yq.gov.cn", True),
        ("a@b.cn\n", False),
        ("a@b.cn\r\nBcc: c@d.cn", False),
        ("a b@c.cn", False),
        ("李@b.cn", False),
        ("a@localhost", False),
        ("a@b.cn,c@d.cn", False),
        (f"a@{'b.' * 130}cn", False),
    ],
)
def test_an_address_is_one_address(text: str, *, valid: bool) -> None:
    assert is_address(text) is valid


def test_attempts_become_rarer_and_an_unknown_one_is_never_repeated() -> None:
    def pause(state: State, *, attempts: int = 1, inquiries: int = 0, confirmed: bool = True) -> float | None:
        found = compute_retry_delay(
            Outcome(state), attempts=attempts, inquiries=inquiries, confirmed=confirmed
        )
        return None if found is None else found / timedelta(seconds=1)

    assert [pause(State.WAITING, attempts=number) for number in (1, 2, 5, 90)] == [5, 10, 80, 900]
    assert pause(State.UNKNOWN, confirmed=False) is None
    assert [pause(State.ACCEPTED, inquiries=number) for number in (0, 3, 4)] == [20, 1800, None]
    assert pause(State.DELIVERED) is None
