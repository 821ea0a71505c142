"""`./qiaotou bench phone`: how long a first visit on a cheap phone takes to reach the report form.

The line is "Slow 3G" at its nominal figures, 400 kbit/s and round trips of 400 ms, with HTTP/1.1 and without
TLS. The preset of that name in Chrome's DevTools has the same speed, but holds every request for two seconds.
"""

from collections.abc import Iterator
from contextlib import closing

from demo.http_client import Client
from ops.ports import LOOPBACK
from services.registry.demo import PASSWORD, RESIDENT, WORKER
from tools.bench.benchmark import Options, Row
from tools.bench.browser.chromium import find_chromium, launch_browser
from tools.bench.browser.phone import visit
from tools.bench.cells import run_new_cell

VISITS, GOAL_S = 5, 5.0


def run(options: Options) -> Iterator[Row]:
    """Go to the report form as a guest and as a resident, each time with an empty cache."""
    with launch_browser(find_chromium()) as browser, run_new_cell("phone", options.display) as cell:
        port = cell.ports["gateway"]
        doorway = _fetch_doorway_address(port)
        starts = {
            "a guest, from a doorway's QR code": (None, doorway),
            "a resident, from a doorway's QR code": (RESIDENT, doorway),
            "a resident, from the home page": (RESIDENT, "/"),
        }
        for name, (login, address) in starts.items():
            with options.display.stage(f"{VISITS} first visits of {name}"):
                visits = [visit(browser, port, address, login=login) for _ in range(VISITS)]
            median = sorted(visits, key=lambda each: each.form_s)[VISITS // 2]
            result = f"{median.form_s:.1f} s, {median.requests} requests, {median.kilobytes} KB"
            yield Row(f"{name}, until a cheap phone's form takes typing", result, median.form_s > GOAL_S)


def _fetch_doorway_address(port: int) -> str:
    """Return the path that the QR code on a doorway's card leads to."""
    with closing(Client(LOOPBACK, port)) as client:
        client.token = client.post("/api/v1/sessions", {"login": WORKER, "password": PASSWORD})["token"]
        return f"/card/{client.get('/api/v1/round/cards')['items'][0]['code']}"
