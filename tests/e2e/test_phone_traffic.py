"""What phones cost the network, and everybody else who uses the system."""

import http.client
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import quantiles
from urllib.parse import urlsplit

import pytest

from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report, a_word, eventually

pytestmark = pytest.mark.extended

PHOTO = Path(__file__).parents[2] / "docs" / "tour" / "lamp-before.jpg"
RECORDS = 20
MOST_BYTES = 30_000
PHONES = 200
REQUESTS = 200
MOST_S = 0.1
# On a busy machine, the same requests without waiting phones are the measure.
MOST_TIMES_ALONE = 3


def test_a_list_of_20_records_with_their_pictures_is_small(district: District) -> None:
    worker, officer = district.person(WORKER), district.person("officer-cgj")
    for _ in range(RECORDS):
        text = f"{a_word()}北侧的路灯杆松了，刮风时摇晃，已经砸到停着的自行车，请尽快派人来修。"
        media = worker.upload(PHOTO.read_bytes()).json()["media_id"]
        assert worker.post("/cases", a_report(text=text, address="东门旁边", evidence=[media])).ok
    for read in (
        lambda: worker.get("/cases", mine="true", limit=RECORDS),
        lambda: officer.get("/department/orders", state="offered", limit=RECORDS),
    ):
        answer = eventually(read, lambda found: len(found.json()["items"]) == RECORDS)
        assert int(answer.headers["Content-Length"]) <= MOST_BYTES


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
