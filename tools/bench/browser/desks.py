"""Measures in a real browser what a desk loads at first, and how long its list takes to render new rows."""

import time
from collections.abc import Iterator
from itertools import cycle, islice

from playwright.sync_api import Browser, Page, Request

from ops.errors import OperatorError
from tools.bench.browser.chromium import open_window
from tools.bench.browser.drawing import WINDOW, time_openings
from tools.bench.lists.desks import TODO_ROWS, FirstOpening, ListRequest
from tools.bench.lists.search import Latency, summarise_latency

ROUNDS = 50
# The pages whose lists grow with the cases, by who works there, each with the selector of its rows.
SCREENS = {
    "dispatcher": {
        "/desk#triage": TODO_ROWS,
        "/desk#approvals": TODO_ROWS,
        "/desk/conference": "main .list li",
        "/cockpit/review": "main table td",
        "/desk/cases": "main .results td",
    },
    "officer-cgj": {"/desk": TODO_ROWS, "/desk/orders": "main .queue li"},
    "clerk-c01": {"/desk": TODO_ROWS},
    "archivist": {"/desk": TODO_ROWS},
}
SEARCHERS = ("dispatcher", "officer-cgj")
# The first cases that are found for one are never those of the other.
WORDS = ("路灯", "垃圾")
# Each letter brings other rows while the next one is typed.
NUMBER, PAUSE_MS = "20260101" * 6, 150
# A desk has loaded once it has had no request under way for this long.
_QUIET_S, _MAX_WAIT_S = 1.0, 120.0
# The worker stores the phone's pages in the background. If it were blocked, the page would fetch them itself.
_WITHOUT_WORKER = "navigator.serviceWorker.register = () => new Promise(() => {})"
_LOADED = "performance.getEntriesByType('resource').map(each => each.toJSON())"
_FIELD = "[role=search] input"
# Waits for the frame in which other results have been drawn.
_SEARCH = """(field, word) => new Promise(done => {
  const first = () => document.querySelector('[role=search] [role=option]')?.textContent
  const before = first()
  const began = performance.now()
  field.value = word
  field.dispatchEvent(new Event('input'))
  const look = () => {
    const isDrawn = first() && first() !== before
    requestAnimationFrame(isDrawn ? () => done(performance.now() - began) : look)
  }
  look()
})"""
_WATCH_LETTERS = """field => {
  window.letters = []
  field.addEventListener('input', ({ timeStamp }) => {
    requestAnimationFrame(() => letters.push(performance.now() - timeStamp))
  })
}"""


def open_first(browser: Browser, base: str, address: str, *, login: str) -> FirstOpening:
    """Open a desk with an empty cache, and return what it loads. Raises: OperatorError."""
    with open_window(browser, base, login, viewport=WINDOW) as page:
        page.add_init_script(_WITHOUT_WORKER)
        sent = _load_until_quiet(page, address)
        loaded = page.evaluate(_LOADED)
        api = f"{base}/api/v1"
        requests = (
            ListRequest(login=login, path=each.url.removeprefix(api), body=each.post_data)
            for each in sent
            if each.url.startswith(api) and _has_read(each)
        )
        return FirstOpening(
            desk=f"{login} {address}",
            scripts=sum(each.url.endswith(".js") for each in sent),
            styles=sum(each.url.endswith(".css") for each in sent),
            kilobytes=round(sum(each["transferSize"] for each in loaded) / 1024),
            ms=round(max(each["responseEnd"] for each in loaded)),
            requests=tuple(dict.fromkeys(requests)),
        )


def _has_read(request: Request) -> bool:
    """Return whether a request has read something. A POST without a key is a search."""
    is_search = (
        request.method == "POST" and bool(request.post_data) and "idempotency-key" not in request.headers
    )
    answer = request.response()
    return (request.method == "GET" or is_search) and answer is not None and answer.ok


def _load_until_quiet(page: Page, address: str) -> list[Request]:
    """Open an address, and return the requests of its page, without the stream of changes."""
    sent: list[Request] = []
    ended: list[Request] = []
    page.on("request", lambda each: None if each.resource_type == "eventsource" else sent.append(each))
    page.on("requestfinished", lambda each: ended.append(each))  # noqa: PLW0108 - Playwright refuses built-ins
    page.on("requestfailed", lambda each: ended.append(each))  # noqa: PLW0108
    page.goto(address)
    page.locator("main").wait_for(timeout=_MAX_WAIT_S * 1000)
    latest = time.monotonic() + _MAX_WAIT_S
    while time.monotonic() < latest:
        known = len(sent)
        is_idle = set(sent) <= set(ended)
        page.wait_for_timeout(_QUIET_S * 1000 if is_idle else 50)
        if is_idle and len(sent) == known:
            return sent
    raise OperatorError(f"{address} did not stop loading.")


def measure_rendering(browser: Browser, base: str) -> Iterator[Latency]:
    """Open the busiest pages of a running cell and search, repeatedly, and yield the latencies."""
    for login, screens in SCREENS.items():
        for address, rows in screens.items():
            with open_window(browser, base, login, viewport=WINDOW) as page:
                spent = time_openings(page, [address] * ROUNDS, rows)
            yield summarise_latency(f"{login} opens {address}", spent)
    for login in SEARCHERS:
        with open_window(browser, base, login, viewport=WINDOW) as page:
            yield from _measure_search(page, login)


def _measure_search(page: Page, login: str) -> Iterator[Latency]:
    page.goto("/desk")
    page.locator(TODO_ROWS).first.wait_for()
    page.keyboard.press("/")
    field = page.locator(_FIELD)
    spent_ms = [field.evaluate(_SEARCH, word) for word in islice(cycle(WORDS), ROUNDS)]
    yield summarise_latency(f"{login} searches", [ms / 1000 for ms in spent_ms])
    field.evaluate(_WATCH_LETTERS)
    field.press_sequentially(NUMBER, delay=PAUSE_MS)
    yield summarise_latency(f"{login} types a letter", [ms / 1000 for ms in page.evaluate("letters")])
