"""People who are on no register report and follow their reports."""

import json
import secrets
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from urllib.parse import urlsplit
from uuid import uuid4

import pytest

from gateway.auth.allowances import REPORTS
from tests.e2e.district import WORKER, Person, a_report, a_word, eventually
from tests.e2e.neighbours import signed_in

pytestmark = pytest.mark.extended


def a_strangers_number():
    return f"1209{secrets.randbelow(10**7):07d}"


def test_a_guest_with_a_number_finds_her_report_and_its_messages(district):
    guest = signed_in(district, a_strangers_number())
    case_id = guest.post("/cases", a_report(category=None)).json()["case_id"]
    assert district.person("dispatcher").post(f"/cases/{case_id}/question", {"question": "是哪一盏？"}).ok
    assert [each["case_id"] for each in guest.get("/cases", mine="true").json()["items"]] == [case_id]
    eventually(lambda: guest.get("/messages").json()["items"], lambda items: len(items) == 2)


def test_a_lookup_code_opens_its_reports_however_it_is_typed(district):
    guest = Stranger(district, "127.0.0.1")
    _, made = guest.post("/cases", a_report())
    _, session = guest.post("/sessions/lookup", {"lookup_code": guest.code.lower().replace("-", "")})
    own = Person(district.base, session["token"], district._document).get("/cases", mine="true")
    assert [each["case_id"] for each in own.json()["items"]] == [made["case_id"]]
    _, refusal = guest.post("/sessions/lookup", {"lookup_code": "0000-0000-0000-0000"})
    assert refusal["code"] == "wrong_lookup_code"


def test_a_strangers_gas_leak_without_a_place_reaches_the_dispatcher(district):
    report = a_report(text="楼道里有很浓的煤气味", grid=None, category=None)
    _, made = Stranger(district, "127.0.0.1").post("/cases", report)
    dispatcher = district.person("dispatcher")
    dangers = {each["case_id"]: each for each in dispatcher.get("/desks/dangers").json()["items"]}
    assert dispatcher.post(f"/cases/{made['case_id']}/danger/dismissal", {}).ok
    assert dangers[made["case_id"]]["grid"] == "unknown"


def test_a_confidential_report_does_not_tell_that_its_reporter_is_on_no_register(district):
    guest, dispatcher = signed_in(district, a_strangers_number()), district.person("dispatcher")
    path = "/cases/" + guest.post("/cases", a_report(confidential=True)).json()["case_id"]
    assert dispatcher.post(f"{path}/redaction", {"text": "三号楼前的路灯不亮。"}).ok
    assert dispatcher.post(f"{path}/classification", {"category": "0202"}).ok
    readers = (dispatcher, district.person("officer-cgj"))
    timelines = [
        eventually(lambda each=each: each.get(f"{path}/timeline"), lambda it: it.ok) for each in readers
    ]
    assert ["guest" in each.json()["entries"][0]["detail"] for each in timelines] == [True, False]


class Stranger:
    """Posts from a loopback address of its own, so that the other tests keep their allowance."""

    def __init__(self, district, address):
        self._gateway, self._address, self.token = urlsplit(district.base), address, ""
        _, opened = self.post("/sessions/guests", {})
        self.token, self.code = opened["token"], opened["lookup_code"]

    def post(self, path, body):
        """Return status and answer; like the client, it sends again what the gateway was too busy for."""
        headers = {"Authorization": f"Bearer {self.token}", "Idempotency-Key": uuid4().hex}

        def once():
            line = HTTPConnection(
                self._gateway.hostname, self._gateway.port, source_address=(self._address, 0)
            )
            line.request(
                "POST", f"/api/v1{path}", json.dumps(body), headers | {"Content-Type": "application/json"}
            )
            answer = line.getresponse()
            said = answer.status, json.load(answer)
            line.close()
            return said

        return eventually(once, lambda said: said[0] != 503)


def test_a_flood_is_refused_but_its_dangers_reach_the_dispatcher(district):
    address = f"127.{secrets.randbelow(200) + 1}.{secrets.randbelow(200)}.2"
    one = Stranger(district, address)
    answers = [one.post("/cases", a_report()) for _ in range(REPORTS.guest + 1)]
    assert [status for status, _ in answers] == [201] * REPORTS.guest + [429]
    assert {said["state"] for _, said in answers[:-1]} == {"reported"}
    assert all(number in answers[-1][1]["title"] for number in ("119", "120", "110"))

    with ThreadPoolExecutor(8) as threads:
        flood = threads.map(lambda _: Stranger(district, address).post("/cases", a_report()), range(60))
        assert district.person(WORKER).post("/cases", a_report(category=None)).status_code == 201
        flood = list(flood)
    taken = [said for status, said in answers + flood if status == 201]
    # Each of two processes may have two requests of the address under way when the limit is reached.
    assert REPORTS.address <= len(taken) < REPORTS.address + 4
    assert {said["code"] for status, said in flood if status != 201} == {"guest_limit"}

    prank, real = f"着火了{a_word()}", f"楼道里有很浓的煤气味{a_word()}"
    dangers = [
        one.post("/cases", a_report(text=text, danger=text == prank)) for text in (prank,) * 5 + (real,)
    ]
    assert {(status, said["danger"]) for status, said in dangers} == {(201, True)}
    dispatcher, guest = district.person("dispatcher"), Person(district.base, one.token, district._document)
    ids = [said["case_id"] for _, said in dangers]
    listed = {each["case_id"]: each for each in dispatcher.get("/desks/dangers").json()["items"]}
    for case_id, answer in zip(ids, ["dismissal"] * 5 + ["confirmation"], strict=True):
        assert dispatcher.post(f"/cases/{case_id}/danger/{answer}", {}).ok
    assert [listed[each]["beyond_limit"] for each in ids] == [True] * 6
    states = [guest.get(f"/cases/{said['case_id']}").json()["state"] for _, said in dangers]
    assert states[:5] == ["reported"] * 5
    assert states[5] != "reported"
    eventually(
        lambda: [each for each in guest.get("/messages").json()["items"] if each["case_id"] == ids[-1]], bool
    )
    alarms = [each for each in dispatcher.messages_about(*ids) if each["danger"]]
    # The flood may have crossed the end of one period of five minutes.
    assert 1 <= len(alarms) <= 2
    rubbish = [said["case_id"] for said in taken] + ids[:5]
    items = [{"case_id": each, "reason": "not_public", "channel": "hotline_12345"} for each in rubbish]
    assert dispatcher.post("/cases/bulk", {"step": "refuse", "items": items}).ok
