"""Measures the time from a click on a link to the frame in which the page's rows have been drawn."""

import time
from collections.abc import Iterable

from playwright.sync_api import Page, Request, ViewportSize

from ops.errors import OperatorError

WINDOW = ViewportSize(width=1440, height=900)
# A page of the desk that every user has, and that asks for little.
_ELSEWHERE = "/me"
# Longer than the pause after which a page sends its requests of low priority.
_QUIET_MS, _MAX_WAIT_S = 150, 120
_CLICK = """([address, rows, maxWaitMs]) => new Promise(done => {
  const before = document.querySelector('main')
  const link = Object.assign(document.createElement('a'), { href: address })
  document.body.append(link)
  const began = performance.now()
  link.click()
  link.remove()
  const look = () => {
    if (performance.now() - began > maxWaitMs) return done(null)
    const isDrawn = document.querySelector('main') !== before && document.querySelector(rows)
    requestAnimationFrame(isDrawn ? () => done(performance.now() - began) : look)
  }
  look()
})"""


def time_openings(page: Page, addresses: Iterable[str], rows: str) -> list[float]:
    """Return the seconds from a click on each address until the selector `rows` is drawn.

    Each click starts from another page that has finished loading. Raises: OperatorError if nothing is drawn.
    """
    page.goto(_ELSEWHERE)
    page.locator("main").wait_for()
    pending: set[Request] = set()

    def note_start(request: Request) -> None:
        if request.resource_type == "fetch":
            pending.add(request)

    def note_end(request: Request) -> None:
        pending.discard(request)

    page.on("request", note_start)
    page.on("requestfinished", note_end)
    page.on("requestfailed", note_end)
    spent: list[float] = []
    for address in addresses:
        # After the first round, the previous address is still open.
        if spent:
            _time_click(page, _ELSEWHERE, "main")
        _wait_until_quiet(page, pending)
        spent.append(_time_click(page, address, rows))
    return spent


def _time_click(page: Page, address: str, rows: str) -> float:
    spent_ms = page.evaluate(_CLICK, [address, rows, _MAX_WAIT_S * 1000])
    if spent_ms is None:
        raise OperatorError(f"{address} has drawn no `{rows}`.")
    return float(spent_ms) / 1000


def _wait_until_quiet(page: Page, pending: set[Request]) -> None:
    """Wait until the page's requests have ended; its event handlers update `pending` meanwhile."""
    latest = time.monotonic() + _MAX_WAIT_S
    page.wait_for_timeout(_QUIET_MS)
    while pending:
        if time.monotonic() > latest:
            raise OperatorError(f"{page.url} did not stop loading.")
        page.wait_for_timeout(20)
