"""What phones cost the network, and everybody else who uses the system."""

import http.client
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from statistics import quantiles
from typing import Any
from urllib.parse import urlsplit

import pytest
from playwright.sync_api import Browser, Page

from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report, eventually
from tests.e2e.phone import handset
from tests.e2e.walking import Trail

pytestmark = pytest.mark.extended

# No other test leaves orders with this department, which has a category here only.
GROUP, CATEGORY, DEPARTMENT, OFFICER = "79", "7901", "XSJ", "officer-xsj"
RECORDS = 20
MOST_REQUESTS = 3
MOST_BYTES = 30_000
PHONES = 200
REQUESTS = 200
MOST_S = 0.1
# On a busy machine, the same requests without waiting phones are the measure.
MOST_TIMES_ALONE = 3


@pytest.fixture(scope="module")
def cases(district: District) -> list[str]:
    """Reports as people write them, each with a photo."""
    worker, on = district.person(WORKER), Trail(district).day(0).isoformat()
    own = {"kind": "S", "urgency": "N", "limit": "3wd", "department": DEPARTMENT}
    for code, more in ((GROUP, {}), (CATEGORY, own)):
        body = {"code": code, "on": on, "name_zh": "施工许可", "name_en": "Permits", **more}
        answer = district.person("operator").post("/reference/categories", body)
        assert answer.status_code == 200, answer.text
    photo = district.photo.read_bytes()
    ids = []
    for number in range(RECORDS):
        text = f"{number}号楼北侧的工地围挡松了，刮风时摇晃，已经砸到停着的自行车，请尽快派人来修。"
        media = worker.upload(photo).json()["media_id"]
        report = a_report(category=CATEGORY, text=text, address="东门旁边", evidence=[media])
        # Services learn of a new category within moments.
        made = eventually(partial(worker.post, "/cases", report), lambda answer: answer.status_code == 201)
        ids.append(str(made.json()["case_id"]))
    return ids


class Traffic:
    """The requests of a page that cross the network, with their answers' bytes."""

    def __init__(self, page: Page) -> None:
        self.paths: dict[str, str] = {}
        self.sizes: dict[str, int] = {}
        devtools = page.context.new_cdp_session(page)
        devtools.on("Network.responseReceived", self._received)
        devtools.on("Network.loadingFinished", self._finished)
        devtools.send("Network.enable")

    def _received(self, event: dict[str, Any]) -> None:
        answer = event["response"]
        if answer["url"].startswith("http") and not (answer["fromServiceWorker"] or answer["fromDiskCache"]):
            self.paths[event["requestId"]] = urlsplit(answer["url"]).path

    def _finished(self, event: dict[str, Any]) -> None:
        self.sizes[event["requestId"]] = event["encodedDataLength"]

    @property
    def total_bytes(self) -> int:
        return sum(size for request, size in self.sizes.items() if request in self.paths)


@pytest.mark.parametrize(("login", "path"), [(WORKER, "/records"), (OFFICER, "/")])
def test_a_page_with_20_records_is_cheap(
    district: District, cases: list[str], browser: Browser, login: str, path: str
) -> None:
    """The phone is started anew, with what its service worker keeps and the day's work."""
    orders = {"state": "offered", "limit": RECORDS}
    officer = district.person(OFFICER)
    eventually(lambda: len(officer.get("/department/orders", **orders).json()["items"]), RECORDS.__eq__)
    with handset(browser, district.base) as phone:
        phone.signed_in(phone.sign_in(login))
        phone.has_stored()
        page = phone.context.new_page()
        traffic = Traffic(page)
        page.goto(f"{district.base}{path}")
        rows = page.locator("main .own-cases a, main li img")
        rows.nth(RECORDS - 1).wait_for()
        page.wait_for_load_state("networkidle")
        assert rows.count() == RECORDS
        assert 0 < len(traffic.paths) <= MOST_REQUESTS, traffic.paths
        assert 0 < traffic.total_bytes <= MOST_BYTES


@contextmanager
def waiting_phones(district: District) -> Iterator[list[http.client.HTTPResponse]]:
    """Have phones listen to the live changes."""
    server = urlsplit(district.base)
    headers = {"Authorization": f"Bearer {district.person(WORKER).token}"}
    with ExitStack() as stack:
        streams = []
        for _ in range(PHONES):
            phone = http.client.HTTPConnection(str(server.hostname), server.port, timeout=60)
            stack.callback(phone.close)
            phone.request("GET", "/api/v1/changes", headers=headers)
            streams.append(stack.enter_context(phone.getresponse()))
        assert {stream.status for stream in streams} == {200}
        yield streams


def p95_s(district: District) -> float:
    """Return how long all but a twentieth of the requests to /healthz take at most."""
    server = urlsplit(district.base)
    taken = []
    for _ in range(REQUESTS):
        began = time.monotonic()
        asked = http.client.HTTPConnection(str(server.hostname), server.port, timeout=60)
        asked.request("GET", "/api/v1/healthz")
        assert asked.getresponse().status == 200
        asked.close()
        taken.append(time.monotonic() - began)
    return quantiles(taken, n=20)[-1]


def test_200_phones_that_wait_leave_the_gateway_free(
    district: District, capsys: pytest.CaptureFixture[str]
) -> None:
    before_s = p95_s(district)
    with waiting_phones(district) as streams:
        beside_s = p95_s(district)

        # They have not been sent away: each hears of the next change.
        district.person(WORKER).post("/cases", a_report(category=None))
        for stream in streams:
            assert next(line for line in stream if line.startswith(b"data: "))
    alone_s = max(before_s, p95_s(district))

    with capsys.disabled():
        print(f"\n/healthz beside {PHONES} waiting phones: p95 {beside_s * 1000:.0f} ms")
    assert beside_s < max(MOST_S, MOST_TIMES_ALONE * alone_s)
