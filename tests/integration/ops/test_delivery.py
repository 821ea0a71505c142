"""What `./qiaotou doctor` says of text messages and e-mails."""

from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace

import psycopg
import pytest

from ops.admin import doctor
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.delivery import find_problems, read_delivery_variables
from tests.support.mailbox import mailbox
from tests.support.sms_provider import sms_provider
from tests.support.tencent import tencent_server
from tests.support.tencent_cloud import tencent_cloud_sms
from tests.support.tls import certificate

pytestmark = pytest.mark.filterwarnings("ignore:Requiring AUTH while not requiring TLS")


def test_wrong_settings_are_named_although_nobody_has_been_sent_anything(
    database: Callable[[str], str], tmp_path: Path
) -> None:
    file, url = certificate(tmp_path, "127.0.0.1"), database("registry")
    with sms_provider() as provider, mailbox(file) as box:
        right = provider.with_notices | box.variables() | {"SSL_CERT_FILE": str(file)}
        assert list(find_problems(right, url)) == []
        wrong = right | {"QIAOTOU_SMS_CODE_TEMPLATE": "SMS_0"} | box.variables(password="x")
        assert list(find_problems(wrong, url)) == [
            "the provider of text messages answers isv.SMS_TEMPLATE_ILLEGAL",
            "the mail server 127.0.0.1 answers smtp_535",
        ]
        assert provider.sent == box.letters == []
    assert list(find_problems(right, url)) == [
        "the provider of text messages answers ConnectionRefusedError",
        "the mail server 127.0.0.1 answers ConnectionRefusedError",
    ]


def test_a_template_with_a_variable_that_nobody_fills_in_is_named(database: Callable[[str], str]) -> None:
    with sms_provider() as provider:
        assert list(find_problems(provider.with_notices, database("registry"))) == []
        provider.content = "您反映的${what}，编号${number}，有了进展。"
        assert list(find_problems(provider.with_notices, database("registry"))) == [
            "the provider of text messages answers "
            + "; ".join(f"SMS_{number} with the unknown variable what" for number in (1, 2, 3, 4))
        ]


def test_a_district_without_the_templates_for_duty_and_changed_numbers_is_told_so(
    database: Callable[[str], str],
) -> None:
    with sms_provider() as provider:
        earlier = provider.variables | {"QIAOTOU_SMS_TEMPLATES": "announcement.danger=SMS_danger"}
        duty, changed = find_problems(earlier, database("registry"))
    assert duty.startswith("no sms template for duty.urgent")
    assert changed.startswith("no sms template for phone.changed")


def test_what_was_not_delivered_since_yesterday_is_counted_by_its_reason(
    database: Callable[[str], str],
) -> None:
    add = (
        "INSERT INTO delivery (delivery_id, channel, state, reason, expires_at, next_at, changed_at) "
        "VALUES (gen_random_uuid(), 'sms', 'failed', %s, now(), NULL, now() - %s::interval)"
    )
    url = database("registry")
    with psycopg.connect(url) as connection:
        connection.execute(add, ("recipient_limit", "1 h"))
        for reason, ago in (("isv.OUT_OF_SERVICE", "1 h"), ("isv.OUT_OF_SERVICE", "2 h"), ("old", "25 h")):
            connection.execute(add, (reason, ago))
    assert list(find_problems({}, url)) == ["2 sms failed since yesterday: isv.OUT_OF_SERVICE"]


@pytest.mark.parametrize(("limit", "fails"), [("", True), ("9", True), ("10", False)])
def test_doctor_fails_while_a_number_gets_too_few_texts_a_day(database, tmp_path, monkeypatch, limit, fails):
    url = database("registry")
    with tencent_cloud_sms() as provider:
        environ = provider.variables | {"QIAOTOU_SMS_TEXTS_A_DAY": limit}
        monkeypatch.setattr(doctor, "_read_process_environment", lambda *_: environ)
        servers = SimpleNamespace(databases=SimpleNamespace(url=lambda _: url))
        found = doctor.check_delivery(Cell(tmp_path), servers)
    assert (found.verdict == doctor.BAD) is fails
    assert ("QIAOTOU_SMS_TEXTS_A_DAY" in found.text and "QIAOTOU_SMS_TEXTS_A_DAY" in found.zh) is fails


def test_a_cell_does_not_start_with_half_of_the_settings() -> None:
    given = {"QIAOTOU_SMS_ACCESS_KEY_ID": "LTAI", "PATH": "/bin", "QIAOTOU_SMTP_URL": ""}
    with pytest.raises(OperatorError, match="QIAOTOU_SMS_ACCESS_KEY_SECRET"):
        read_delivery_variables(given)
    assert read_delivery_variables({"PATH": "/bin", "QIAOTOU_SMTP_URL": ""}) == {}


@pytest.mark.parametrize(
    ("templates", "said"),
    [
        ("case.answered=ANSWERED", "no wechat template for announcement.danger"),
        ("announcement.danger=WORDLESS", "has no field for the warning"),
    ],
)
def test_a_channel_that_cannot_warn_is_named(database, templates, said):
    with tencent_server() as server:
        (found,) = find_problems(
            server.variables | {"QIAOTOU_WECHAT_TEMPLATES": templates}, database("registry")
        )
    assert said in found
