import base64
import json
import re
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
import sqlalchemy as sa
from qiaotou_department.webhook import sign

from contracts.vocabulary import DeliveryChannel
from services.registry.messaging import sender as delivery
from services.registry.messaging.delivery import contact_repository
from services.registry.messaging.delivery.settings import WrongDeliverySettingsError, read
from services.registry.places.district.repository import load_district
from tests.integration.registry.accounts.test_codes import PHONE, ask, sign_in
from tests.integration.registry.delivering import configure, forget_settings
from tests.integration.registry.messaging.test_notices import PERSON, a_notice, district, hear, told
from tests.support.messages import rows

__all__ = ["district"]

WEBHOOK = DeliveryChannel.WEBHOOK
SECRET = f"whsec_{base64.b64encode(bytes(range(32))).decode()}"


class Receiver(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.received.append(
            (self.path, self.headers, self.rfile.read(int(self.headers["Content-Length"])))
        )
        if self.server.status:
            self.send_response_only(self.server.status)
            self.end_headers()


@pytest.fixture
def receiver(monkeypatch):
    with HTTPServer(("127.0.0.1", 0), Receiver) as server:
        server.received, server.status = [], 204
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        url = f"http://127.0.0.1:{server.server_port}/calls?line=2"
        configure(monkeypatch, {"QIAOTOU_FORWARD_URL": url, "QIAOTOU_FORWARD_SECRET": SECRET})
        yield server
        server.shutdown()
    monkeypatch.undo()
    forget_settings()


def test_a_message_is_signed_as_the_webhooks_of_departments_are(district, receiver):
    assert [each.channels for each in told(district)] == [(WEBHOOK,)]
    notice = a_notice(channels=(WEBHOOK,))
    hear(district, notice)
    delivery.send_due(district, WEBHOOK)
    ((path, headers, body),) = receiver.received
    event, timestamp = json.loads(body), int(headers["webhook-timestamp"])
    assert headers["webhook-signature"] == sign(
        body, secret=SECRET, identifier=event["id"], timestamp=timestamp
    )
    assert (path, event["data"]["to"], event["data"]["text_zh"]) == (
        "/calls?line=2",
        f"tel:{PHONE}",
        notice.text_zh,
    )


@pytest.mark.parametrize(
    ("status", "state"),
    [(204, "accepted"), (302, "failed"), (404, "failed"), (429, "waiting"), (500, "unknown"), (0, "unknown")],
)
def test_only_what_the_receiver_asks_for_later_is_sent_again(district, receiver, status, state):
    receiver.status = status
    hear(district, a_notice(channels=(WEBHOOK,)))
    delivery.send_due(district, WEBHOOK)
    assert rows(district, "SELECT state FROM delivery") == [(state,)]


def test_no_channel_reaches_somebody_who_has_died(district, receiver):
    with district.engine.begin() as connection:
        contact_repository.save(
            connection, contact_repository.Contact(PERSON, DeliveryChannel.EMAIL, "a@home.example")
        )
        connection.execute(sa.text("UPDATE person SET died_on = '2026-01-01'"))
    hear(district, a_notice(channels=(WEBHOOK,)))
    assert (told(district), rows(district, "SELECT 1 FROM delivery")) == ([], [])


@pytest.mark.parametrize(
    ("url", "secret", "named"),
    [
        ("http://calls.example/", SECRET, "URL"),
        ("https://[calls", SECRET, "URL"),
        ("https://calls.example:port/", SECRET, "URL"),
        ("https://calls.example/", "whsec_c2hvcnQ=", "SECRET"),
    ],
)
def test_a_wrong_setting_is_named(url, secret, named):
    with pytest.raises(WrongDeliverySettingsError, match=f"QIAOTOU_FORWARD_{named}"):
        read({"QIAOTOU_FORWARD_URL": url, "QIAOTOU_FORWARD_SECRET": secret})


def test_without_a_provider_a_resident_signs_in_by_the_code_that_was_forwarded(district, receiver):
    asked = ask(district)
    delivery.send_due(district, WEBHOOK)
    ((_, _, body),) = receiver.received
    data = json.loads(body)["data"]
    assert (data["to"], data["template"]) == (f"tel:{PHONE}", "code")
    assert sign_in(district, asked, re.search(r"\d{6}", data["text_zh"])[0]).account_id == PERSON


def test_news_and_codes_name_the_district(district, receiver):
    hear(district, a_notice(channels=(WEBHOOK,)))
    ask(district)
    delivery.send_due(district, WEBHOOK)
    with district.reading() as connection:
        name = load_district(connection).name_zh
    assert name
    assert [json.loads(body)["data"]["district"] for _, _, body in receiver.received] == [name, name]
