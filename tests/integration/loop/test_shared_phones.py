"""A couple are on record with one phone number, and either can sign in as the other."""

import json
from datetime import UTC, datetime
from itertools import count
from uuid import UUID, uuid4

import pytest
import sqlalchemy as sa

from chassis.context import Context
from demo.http_client import RefusedError
from demo.life.setting import get_home_code
from gateway.app import create_app
from gateway.app_services import app_services_of, close
from gateway.auth import sessions
from gateway.auth.limits import limiter
from gateway.policy import POLICY
from gateway.settings import GatewaySettings
from services.intake.case.store.repository import CaseStore
from services.intake.case.timers import enforce_limit
from services.registry.accounts.codes import queries as codes
from services.registry.accounts.codes.sink import Sink
from services.registry.demo import CLERK, HOME_GRID
from tests.integration.loop.inline_cell import InlineClient
from tests.integration.loop.test_stopped_writes import API, DISPATCHER, Desk
from tests.integration.loop.test_todos import report
from tests.integration.loop.todo_lists import HOTLINE, change
from tests.support.messages import rows
from tests.support.migrations import run_again

SECRET = "想问问妇联能不能帮我，千万别让他知道"
UNLOCK = "/sessions/current/private-matters"
_NUMBERS = count()


class Device:
    """A session of a resident or a guest."""

    def __init__(self, client, token):
        self._client, self.token = client, token

    def get(self, path):
        return self._client.get(f"{API}{path}", token=self.token)

    def post(self, path, **body):
        return self._client.post(f"{API}{path}", body, token=self.token)

    def report(self, text=SECRET, **more):
        body = {
            "text": text,
            "channel": "app",
            "grid": HOME_GRID,
            "occurred_at": datetime.now(UTC).isoformat(),
        }
        return self.post("/cases", **body | {"confidential": text == SECRET} | more)["case_id"]

    def listed(self):
        return {each["case_id"] for each in self.get("/cases?mine=true")["items"]}


class Couple:
    """The wife's record, and the ways to sign in as her."""

    def __init__(self, app, cell):
        self.app, self.desk, self.client = app, Desk(app, cell), InlineClient(app, cell)
        number = next(_NUMBERS)
        start, self._phone = f"14030319710302{number:02}2", f"120700000{number:02}"
        check = "10X98765432"[sum(int(digit) * 2 ** (17 - n) for n, digit in enumerate(start)) % 11]
        self._id_number = start + check
        self.husband = self._register(name=f"白守{'义仁礼智信忠孝廉耻勇和平安康'[number]}")
        self.wife = self._register(
            name=f"安润{'莲梅兰菊荷桃杏梨桂芝芳英秀玉'[number]}", id_number=self._id_number
        )

    def _register(self, **person):
        home = {"household": get_home_code("5-401"), "relation": "other", "since": "2020-01-01"}
        person |= {"birthday": "1971-03-02", "phone": self._phone}
        return self.desk.post(CLERK, "/people", person | home)["person_id"]

    def build_sign_in(self):
        sent = self.client.post(f"{API}/sessions/codes", {"phone": self._phone})
        who = {"person_id": self.wife, "id_number_end": self._id_number[-4:]}
        return who | {"request_id": sent["request_id"], "code": sent["demo_code"]}

    def sign_in(self):
        return Device(
            self.client, self.client.post(f"{API}/sessions/residents", self.build_sign_in())["token"]
        )

    def window_code(self, by=CLERK, of=None):
        return self.desk.post(by, f"/people/{of or self.wife}/window-codes", {})["code"]


@pytest.fixture(scope="module")
def app(urls, cell, tmp_path_factory):
    folder = tmp_path_factory.mktemp("gateway")
    made = create_app(GatewaySettings(database_url=urls["gateway"], media_dir=str(folder / "media")), cell)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(codes, "get_sink", lambda: Sink(folder / "codes", is_demo=True))
        yield made
    close(made)


@pytest.fixture
def couple(app, cell):
    limiter.reset()
    return Couple(app, cell)


def refusal(act, *arguments, **body):
    with pytest.raises(RefusedError) as raised:
        act(*arguments, **body)
    return raised.value.code


def test_her_identity_digits_do_not_show_her_husband_her_private_matters(couple):
    hers, his = couple.sign_in(), couple.sign_in()
    secret, dispute, lamp = hers.report(), hers.report("他又和我吵架了"), hers.report("路灯不亮，请来修")
    assert his.listed() == set(), "the centre has not read them yet"
    for each, category in ((dispute, "0601"), (lamp, "0202")):
        couple.desk.post(DISPATCHER, f"/cases/{each}/classification", {"category": category})
    couple.desk.post(DISPATCHER, f"/cases/{secret}/question", {"question": "请问具体在哪里?"})
    assert (hers.listed(), his.listed()) == ({secret, dispute, lamp}, {lamp})
    inboxes = [each.get("/messages") for each in (hers, his)]
    assert [{each["case_id"] for each in page["items"]} for page in inboxes] == [hers.listed(), {lamp}]
    assert inboxes[1]["unread"] == len(inboxes[1]["items"])
    assert his.post("/cases/search", q="妇联")["items"] == []
    assert [case for case in (secret, dispute, lamp) if case in json.dumps(his.get("/me/data"))] == [lamp]
    assert his.report() != secret
    assert his.post(f"/cases/{lamp}/withdrawal")["state"] == "cancelled"


def test_every_route_answers_him_for_her_private_matter_as_for_an_unknown_case(couple):
    secret, browser = couple.sign_in().report(), couple.app.test_client(use_cookies=False)
    headers = {"Authorization": f"Bearer {couple.sign_in().token}", "Idempotency-Key": str(uuid4())}
    differing = []
    for method, route in POLICY:
        if "<uuid:case_id>" in route and route.count("<") == 1:
            hidden, unknown = (
                browser.open(route.replace("<uuid:case_id>", each), method=method, headers=headers)
                for each in (secret, str(uuid4()))
            )
            if hidden.status_code != unknown.status_code:
                differing.append((method, route, hidden.status_code))
            assert secret not in hidden.text.replace(hidden.request.path, ""), (method, route)
    assert differing == []
    assert couple.desk.get(DISPATCHER, f"/cases/{secret}")["state"] == "reported"


def test_the_case_into_which_her_private_report_is_merged_is_kept_from_him_too(couple):
    hers, his = couple.sign_in(), couple.sign_in()
    main = report(couple.desk, "南门的路灯不亮了。", HOTLINE).removeprefix("/cases/")
    couple.desk.post(DISPATCHER, f"/cases/{main}/classification", {"category": "0202"})
    secret = hers.report()
    couple.desk.post(DISPATCHER, f"/cases/{secret}/merge", {"master": main})
    assert hers.get(f"/cases/{main}")["case_id"] == main
    for path in ("/cases", "/cases?mine=true", "/messages", "/me/data"):
        assert [each for each in (secret, main) if each in json.dumps(his.get(path))] == [], path
    assert {refusal(his.get, f"/cases/{each}") for each in (secret, main)} == {"not_found"}
    assert [each.get(f"/nearby/{main}/following")["follows"] for each in (hers, his)] == [True, False]


def test_its_own_code_opens_one_matter_until_she_is_signed_out_everywhere(couple):
    first, second = couple.sign_in(), couple.sign_in()
    opened, _ = first.report(), first.report(separate=True)
    code = first.get(f"/cases/{opened}/code")["code"]
    assert refusal(second.post, UNLOCK, code="0000-0000-0000-0000") == "invalid"
    second.post(UNLOCK, code=code.lower())
    assert second.listed() == {opened}
    couple.desk.post(CLERK, f"/people/{couple.wife}/sign-outs", {})
    assert refusal(couple.sign_in().post, UNLOCK, code=code) == "invalid"


@pytest.mark.parametrize("staff", [CLERK, DISPATCHER])
def test_a_window_code_opens_her_present_matters_only_together_with_her_phone(couple, staff):
    lost, new = couple.sign_in(), couple.sign_in()
    secret = lost.report()
    at_window = couple.client.post(f"{API}/sessions/window", {"code": couple.window_code(staff)})
    clerks = Device(couple.client, at_window["token"])
    assert (refusal(clerks.post, UNLOCK, code=couple.window_code(staff)), clerks.listed()) == (
        "forbidden",
        set(),
    )
    assert refusal(new.post, UNLOCK, code=couple.window_code(staff, of=couple.husband)) == "invalid"
    new.post(UNLOCK, code=couple.window_code(staff))
    lost.report(separate=True)
    assert new.listed() == {secret}
    assert new.post(f"/cases/{secret}/withdrawal")["state"] == "cancelled"


def test_signing_in_again_in_the_same_browser_keeps_her_matters(couple):
    browser = couple.app.test_client()
    tokens = (
        browser.post(f"{API}/sessions/residents", json=couple.build_sign_in()).json["token"] for _ in "12"
    )
    secret = Device(couple.client, next(tokens)).report()
    assert Device(couple.client, next(tokens)).listed() == {secret}


def test_the_centre_rings_her_about_a_question_and_her_data_do_not_show_it(couple):
    secret = couple.sign_in().report()
    couple.desk.post(DISPATCHER, f"/cases/{secret}/question", {"question": "请问什么时候方便?"})
    assert couple.desk.get(DISPATCHER, f"/cases/{secret}")["shared_phone"]
    assert "shared_phone" not in couple.desk.get(CLERK, f"/cases/{secret}")
    assert couple.desk.post(DISPATCHER, f"/cases/{secret}/question/contact", {})["phone"].startswith("1207")
    assert refusal(couple.desk.post, CLERK, f"/cases/{secret}/question/contact", {}) == "forbidden"
    assert not couple.sign_in().get("/me/data")["record"].get("seen_by")


def test_no_session_names_an_anonymous_report(couple):
    anonymous = couple.sign_in().report("有人乱倒垃圾", anonymous=True)
    assert anonymous not in str(rows(app_services_of(couple.app).database, "SELECT scope FROM sessions"))


def test_a_session_of_an_earlier_release_is_limited_too(couple, monkeypatch):
    secret, his = couple.sign_in().report(), couple.sign_in()
    database = app_services_of(couple.app).database
    monkeypatch.setattr(sessions, "CACHED_S", -1)
    with database.engine.begin() as connection:
        connection.execute(sa.text("UPDATE sessions SET scope = scope - 'device_cases'"))
    assert his.listed() == {secret}
    run_again(database, "gateway.migrations.versions.0024_sessions_of_shared_phones")
    assert his.listed() == set()


def test_a_question_on_a_private_matter_of_an_earlier_release_does_not_lapse(couple, cell):
    secret, intake = couple.sign_in().report(), cell.databases["intake"]
    couple.desk.post(DISPATCHER, f"/cases/{secret}/question", {"question": "请问什么时候方便?"})
    change(couple.desk, "intake", "UPDATE cases SET privacy = privacy - 'shared_phone'")
    run_again(intake, "services.intake.migrations.versions.0088_phones_of_waiting_reports")
    overdue = "UPDATE case_wait SET due_at = now() - interval '1 day' WHERE case_id = :id"
    change(couple.desk, "intake", overdue, id=secret)
    with intake.writing(Context.for_system()) as uow:
        enforce_limit(uow.store(CaseStore).get(UUID(secret)), uow)
    assert couple.desk.get(DISPATCHER, f"/cases/{secret}")["state"] == "reported"


def test_a_deleted_guests_lookup_code_opens_nothing(app, cell):
    client = InlineClient(app, cell)
    opened = client.post(f"{API}/sessions/guests", {})
    guest, code = Device(client, opened["token"]), {"lookup_code": opened["lookup_code"]}
    guest.post(f"/cases/{guest.report('垃圾桶满了没人清')}/withdrawal")
    assert client.post(f"{API}/sessions/lookup", code)["token"]
    guest.post("/me/deletion")
    assert refusal(client.post, f"{API}/sessions/lookup", code) == "wrong_lookup_code"
