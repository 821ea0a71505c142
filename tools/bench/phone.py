"""`./qiaotou bench --phone`: how long a first visit on a cheap phone takes to reach the report form.

The line is "Slow 3G" at its nominal figures, 400 kbit/s and round trips of 400 ms, with HTTP/1.1 and without
TLS. The preset of that name in Chrome's DevTools has the same speed, but holds every request for two seconds.
"""

from contextlib import closing

import msgspec

from demo.http_client import Client
from ops.cell import Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from services.registry.demo import PASSWORD, RESIDENT, WORKER
from tools.bench.browser.visit import Visit

VISITS, GOAL_S = 5, 5.0


class Journey(msgspec.Struct, frozen=True, kw_only=True):
    """One way to the report form: its median visit, and the time of its slowest."""

    name: str
    median: Visit
    slowest_s: float


class PhoneFigures(msgspec.Struct, frozen=True, kw_only=True):
    """The ways to the report form."""

    journeys: tuple[Journey, ...]

    @property
    def meets_goal(self) -> bool:
        """Whether the median visit of every journey reaches the form in time."""
        return all(each.median.form_s <= GOAL_S for each in self.journeys)


def measure(cell: Cell, display: Display) -> PhoneFigures:
    """Go to the report form of a running cell as a guest and as a resident, each time with an empty cache."""
    # Only the benchmarks that need a browser install what drives it.
    from tools.bench.browser.chromium import find_chromium, launch_browser  # noqa: PLC0415
    from tools.bench.browser.phone import visit  # noqa: PLC0415

    port = cell.ports["gateway"]
    doorway = _fetch_doorway_address(port)
    starts = {
        "a guest, from a doorway's QR code": (None, doorway),
        "a resident, from a doorway's QR code": (RESIDENT, doorway),
        "a resident, from the home page": (RESIDENT, "/"),
    }
    journeys = []
    with launch_browser(find_chromium()) as browser:
        for name, (login, address) in starts.items():
            with display.stage(f"{VISITS} first visits of {name}"):
                visits = [visit(browser, port, address, login=login) for _ in range(VISITS)]
            visits.sort(key=lambda each: each.form_s)
            journeys.append(Journey(name=name, median=visits[VISITS // 2], slowest_s=visits[-1].form_s))
    return PhoneFigures(journeys=tuple(journeys))


def _fetch_doorway_address(port: int) -> str:
    with closing(Client(LOOPBACK, port)) as client:
        client.token = client.post("/api/v1/sessions", {"login": WORKER, "password": PASSWORD})["token"]
        return f"/card/{client.get('/api/v1/round/cards')['items'][0]['code']}"
