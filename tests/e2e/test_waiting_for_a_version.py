"""Clients that wait for a change of a case, as those of version 0.1.0 do, leave the gateway free."""

import time
from concurrent.futures import ThreadPoolExecutor

import requests

from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report

CLIENTS = 64  # twice as many as the gateway has threads
MOST_S = 1.0  # a wait takes up to two
# On a busy machine, as many clients that do not wait are the measure.
MOST_TIMES_THE_OTHERS = 2


def test_clients_that_wait_for_a_version_hold_up_nobody(district: District) -> None:
    worker = district.person(WORKER)
    case_id = worker.post("/cases", a_report(category=None)).json()["case_id"]
    headers = {"Authorization": f"Bearer {worker.token}"}

    def read(version: int) -> tuple[int, int]:
        address = f"{district.base}/api/v1/cases/{case_id}"
        found = http_client.get(address, params={"min_version": version}, headers=headers)
        return found.status_code, found.json()["version"]

    with ThreadPoolExecutor(CLIENTS) as clients:
        began = time.monotonic()
        assert set(clients.map(read, [1] * CLIENTS)) == {(200, 1)}
        others_s = time.monotonic() - began

        waiting = clients.map(read, [999] * CLIENTS)
        time.sleep(0.5)
        taken_s = health_s(district)
        assert set(waiting) == {(200, 1)}
    assert taken_s < max(MOST_S, MOST_TIMES_THE_OTHERS * others_s)


def health_s(district: District) -> float:
    began = time.monotonic()
    assert requests.get(f"{district.base}/api/v1/healthz", timeout=60).status_code == 200
    return time.monotonic() - began
