"""The first week of a real district, as its administrator lives it: from `init` to a restore."""

import json
import re
import shutil
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pyotp
import pytest
import requests

from chassis.local_time import SHANGHAI
from ops.cell import BACKUP_KEYS, BACKUPS, Cell
from ops.ports import pick_free
from ops.runtime.department_settings import get_api_url
from ops.servers.postgres import PostgresServer
from tests.e2e.district import Document, Person, a_report, eventually
from tests.support.cells import own_cell, runner
from tests.support.mailbox import Mailbox, mailbox
from tests.support.nginx import nginx
from tests.support.places import a_few_places
from tests.support.servers import remove, temporary_cell
from tests.support.sms_provider import SmsProvider, sms_provider
from tests.support.tls import certificate

pytestmark = [
    pytest.mark.filterwarnings("ignore:Requiring AUTH while not requiring TLS"),
    pytest.mark.extended,
]

PASSWORD, NEW_PASSWORD = "a sentence for the first day", "another sentence, for the second"
PHONE = "13812345678"
GRID = "c02-g90"


class Week:
    """A real district behind TLS, its mail server and its provider of text messages."""

    def __init__(
        self, base: str, cell: Cell, settings: dict[str, str], box: Mailbox, provider: SmsProvider
    ) -> None:
        self.base = f"{base}/api/v1"
        self.cell, self.settings, self.run = cell, settings, runner(cell, settings)
        self.box, self.provider = box, provider
        self.codes: list[str] = []
        self._document = Document()
        self._site = base

    def person(self, answer: requests.Response) -> Person:
        assert answer.status_code == 201, answer.text
        return Person(self._site, answer.json()["token"], self._document)

    def sign_in(self, login: str, password: str = PASSWORD, **more: str) -> requests.Response:
        return self.post("/sessions", login=login, password=password, **more)

    def post(self, path: str, **body: str) -> requests.Response:
        return requests.post(f"{self.base}{path}", json=body, timeout=60)

    def accept(self, letter: int, password: str) -> str:
        """Set a password by the link in a letter; return the login."""
        text = eventually(lambda: self.box.letters[letter:], bool)[0].get_content()
        (token,) = re.findall(re.escape(f"{self._site}/invitation#") + r"(\S+)", text)
        return str(self.post("/invitations/accept", token=token, password=password).json()["login"])

    def invite(self, administrator: Person, login: str, **appointment: Any) -> tuple[str, Person]:
        """Invite somebody by e-mail, who sets a password; return their account's id and them."""
        before = len(self.box.letters)
        invited = administrator.post(
            "/accounts",
            {
                "login": login,
                "display_name": login,
                "email": f"{login}@district.example",
                "appointments": [appointment],
            },
        )
        assert invited.status_code == 201, invited.text
        assert self.accept(before, PASSWORD) == login
        return invited.json()["account"]["account_id"], self.person(self.sign_in(login))


@pytest.fixture
def week(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Iterator[Week]:
    folder, cell = temporary_cell()
    port = pick_free()
    authority = certificate(tmp_path, "127.0.0.1")
    with sms_provider() as provider, mailbox(authority) as box:
        given = provider.variables | box.variables()
        given |= {
            "SSL_CERT_FILE": str(authority),
            "QIAOTOU_PUBLIC_URL": f"https://127.0.0.1:{port}",
        }
        run = runner(cell, given)
        try:
            named = ("--district-code", "330106", "--district-name", "西湖区")
            run("init", "--keys", str(tmp_path / "keys.json"), *named, "--password-file", "-", typed=PASSWORD)
            run("up", "--detach", "--mode", "production")
            (tmp_path / "places.csv").write_text(a_few_places("330106"), encoding="utf-8")
            run("reference", "import", str(tmp_path / "places.csv"))
            (tmp_path / "nginx").mkdir()
            with nginx(tmp_path / "nginx", get_api_url(cell), port=port) as server:
                monkeypatch.setenv("REQUESTS_CA_BUNDLE", str(server.certificate))
                yield Week(server.base, cell, given, box, provider)
        finally:
            run("down")
            remove(folder)


def administrator_of(week: Week) -> Person:
    """Sign the first administrator in, who has to set up a second factor."""
    assert week.sign_in("admin").json()["code"] == "second_factor_needed"
    offered = week.post("/second-factor", login="admin", password=PASSWORD).json()
    code = pyotp.TOTP(offered["secret"]).now()
    accepted = week.post("/second-factor/accept", login="admin", password=PASSWORD, code=code).json()
    week.codes = accepted["codes"]
    return week.person(week.sign_in("admin", code=week.codes.pop()))


def a_resident(week: Week, clerk: Person) -> Person:
    """Have the clerk register a resident, who signs in by a text message."""
    heading = ("户编码", "与户主关系", "姓名", "出生日期", "手机")
    row = ("c02-g01-s01-d1-h101", "户主", "李桂芳", "1956.3.2", PHONE)
    content = "\r\n".join(",".join(each) for each in (heading, row)).encode("gb18030")
    taken = clerk.import_file("/people/import-jobs", content, kind="persons")
    assert taken["new"] == 1, taken
    asked = week.post("/sessions/codes", phone=PHONE).json()
    (code,) = eventually(week.provider.codes, bool)
    return week.person(week.post("/sessions/residents", request_id=asked["request_id"], code=code))


def reorganise(week: Week, administrator: Person) -> None:
    """Add a grid, and a department that looks after street lamps from now on."""
    week.run("department", "add", "LDS", "--zh", "路灯管理所", "--en", "Street lamps")
    today = datetime.now(SHANGHAI).date().isoformat()
    grid = {"code": GRID, "tier": "grid", "parent": "c02", "name_zh": "新城网格", "name_en": "New town"}
    for path, change in (("places", grid), ("categories", {"code": "0202", "department": "LDS"})):
        changed = administrator.post(f"/reference/{path}", {"on": today, **change})
        assert changed.status_code == 200, changed.text


def test_the_first_week(week: Week) -> None:
    administrator = administrator_of(week)
    reorganise(week, administrator)
    _, clerk = week.invite(administrator, "clerk.c02", roles=["clerk"], community="c02")
    _, dispatcher = week.invite(administrator, "dispatcher.1", roles=["dispatcher"])
    _, officer = week.invite(administrator, "officer.lds", roles=["department"], department="LDS")
    leaving_id, worker = week.invite(
        administrator, "worker.old", roles=["grid_worker"], community="c02", grid=GRID
    )
    staying_id, _ = week.invite(
        administrator, "worker.new", roles=["grid_worker"], community="c02", grid=GRID
    )
    resident = a_resident(week, clerk)

    photo = resident.photo()
    case_id = resident.post("/cases", a_report(grid=GRID, category=None, evidence=[photo])).json()["case_id"]
    dispatcher.post(f"/cases/{case_id}/classification", {"category": "0202"})
    [order] = eventually(lambda: officer.get("/department/orders", state="offered").json()["items"], bool)
    orders = f"/department/orders/{order['order_id']}"
    assert officer.post(f"{orders}/signature", {}).status_code == 200
    done = {"text": "灯泡已更换，路灯恢复照明。", "evidence": [officer.photo()]}
    done["contact"] = {"channel": "phone", "at": datetime.now(UTC).isoformat()}
    assert officer.post(f"{orders}/completion", done).status_code == 200
    worker.case_when(case_id, "answered")

    # The worker leaves with the check still open.
    closed = administrator.post(f"/accounts/{leaving_id}/close", {"successor": staying_id})
    assert closed.status_code == 200, closed.text
    assert week.sign_in("worker.old").json()["code"] == "wrong_credentials"
    successor = week.person(week.sign_in("worker.new"))
    # The grid had no worker a moment ago, so the centre may still hold its checks.
    [waiting] = eventually(lambda: successor.get("/desks/checks").json()["items"], bool)
    assert waiting["case_id"] == case_id
    proof = successor.photo()
    checked = successor.post(f"/cases/{case_id}/checks", {"evidence": [proof]})
    assert checked.status_code == 200, checked.text
    rated = resident.post(
        f"/cases/{case_id}/visits/satisfied", {"resolved": True, "score": 5, "channel": "app"}
    )
    assert rated.json()["state"] == "closed"
    assert rated.json()["number"].startswith("330106-")

    # The clerk has lost the password.
    clerk_id = clerk.get("/me").json()["account"]["account_id"]
    letters = len(week.box.letters)
    administrator.post(f"/accounts/{clerk_id}/invitations", {"email": "clerk.c02@district.example"})
    assert week.accept(letters, NEW_PASSWORD) == "clerk.c02"
    assert week.sign_in("clerk.c02").json()["code"] == "wrong_credentials"
    assert week.sign_in("clerk.c02", NEW_PASSWORD).status_code == 201
    assert json.dumps(PASSWORD) not in week.box.letters[letters].as_string()

    # Nobody has set up a backup, or asked for one.
    eventually(week.cell.backup_record.exists, bool, 300)
    week.run("backup")
    look_at_a_copy(week, case_id, clerk_id)
    shutil.rmtree(PostgresServer(week.cell).data)
    assert "This is the live cell" in week.run("restore", "--replace", "--yes")
    week.run("up", "--detach")
    case = week.person(week.sign_in("dispatcher.1")).get(f"/cases/{case_id}").json()
    assert case["number"] == rated.json()["number"]
    assert week.person(week.sign_in("worker.new")).get(f"/media/{proof}").ok


def look_at_a_copy(week: Week, case_id: str, clerk_id: str) -> None:
    """Restore beside the live cell, from its shell and with no option; do there what sends messages."""

    def count_sent() -> tuple[int, int]:
        return len(week.box.letters), len(week.provider.asked)

    with own_cell("copy") as cell:
        run = runner(cell, week.settings)
        run("restore", "--keys", str(week.cell.folder / BACKUP_KEYS))
        # So that whatever arrives is the copy's.
        week.run("down")
        before = count_sent()
        *_, command = run("up", "--detach").splitlines()
        assert command.endswith(f"./qiaotou restore --replace --cell {week.cell.folder}")
        copy = Week(get_api_url(cell), cell, week.settings, week.box, week.provider)
        assert copy.person(copy.sign_in("dispatcher.1")).get(f"/cases/{case_id}").ok
        copy.post("/sessions/codes", phone=PHONE)
        administrator = copy.person(copy.sign_in("admin", code=week.codes.pop()))
        administrator.post(f"/accounts/{clerk_id}/invitations", {"email": "clerk.c02@district.example"})
        run("down")
        assert count_sent() == before
        assert not (cell.folder / BACKUPS).exists()
