"""Measures in a real browser what a desk loads at first, and how long its list takes to render new rows."""

import time
from collections.abc import Iterator
from itertools import cycle, islice

from playwright.sync_api import Browser, Page, Request, ViewportSize

from bench.browser.chromium import open_window
from bench.lists.desks import FirstOpening, ListRequest
from bench.lists.search import Latency, summarise_latency
from ops.errors import OperatorError

ROUNDS = 50
# The desks whose lists grow with the cases, by who works there.
SCREENS = {
    "dispatcher": ("triage", "approvals", "conference", "report", "cases"),
    "officer-cgj": ("orders",),
    "clerk-c01": ("visits",),
    "archivist": ("archive",),
}
SEARCHES = {"dispatcher": "cases", "officer-cgj": "orders"}
# The first cases that are found for one are never those of the other.
WORDS = ("路灯", "垃圾")
# Each letter brings other rows while the next one is typed.
NUMBER, PAUSE_MS = "20260101" * 6, 150
_WINDOW = ViewportSize(width=1440, height=900)
# A desk has loaded once it has had no request under way for this long.
_QUIET_S, _MAX_WAIT_S = 1.0, 120.0
# The worker stores the phone's pages in the background. If it were blocked, the page would fetch them itself.
_WITHOUT_WORKER = "navigator.serviceWorker.register = () => new Promise(() => {})"
_LOADED = "performance.getEntriesByType('resource').map(each => each.toJSON())"
_FIELD = "main input[type=search]"
# Each of these waits for the frame in which other rows have been drawn.
_OPEN = """address => new Promise(done => {
  const rows = 'main :is(.queue li, .results td, .list li, .report td, p.aside)'
  const before = document.querySelector('main')
  const link = Object.assign(document.createElement('a'), { href: address })
  document.body.append(link)
  const began = performance.now()
  link.click()
  link.remove()
  const look = () => {
    const page = document.querySelector('main')
    const isDrawn = page !== before && (address === '/me' ? page : document.querySelector(rows))
    requestAnimationFrame(isDrawn ? () => done(performance.now() - began) : look)
  }
  look()
})"""
_SEARCH = """word => new Promise(done => {
  const first = () => document.querySelector('main :is(.queue li, .results tbody tr)')?.textContent
  const before = first()
  const field = document.querySelector('main input[type=search]')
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
    with open_window(browser, base, login, viewport=_WINDOW) as page:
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
    """Open and search the busiest desks of a running cell repeatedly, and yield the latencies."""
    for login in SCREENS:
        with open_window(browser, base, login, viewport=_WINDOW) as page:
            page.goto("/desk/cases")
            page.locator("main").wait_for()
            yield from (summarise_latency(kind, spent) for kind, spent in _measure_desks_of_user(page, login))


def _measure_desks_of_user(page: Page, login: str) -> Iterator[tuple[str, list[float]]]:
    for screen in SCREENS[login]:
        yield f"{login} opens {screen}", [_time_opening(page, screen) for _ in range(ROUNDS)]
    if searched := SEARCHES.get(login):
        _time_opening(page, searched)
        words = islice(cycle(WORDS), ROUNDS)
        yield f"{login} searches in {searched}", [_time_script(page, _SEARCH, word) for word in words]
        yield f"{login} types a letter in {searched}", _time_keystrokes(page)


def _time_opening(page: Page, screen: str) -> float:
    _time_script(page, _OPEN, "/me")
    return _time_script(page, _OPEN, f"/desk/{screen}")


def _time_keystrokes(page: Page) -> list[float]:
    field = page.locator(_FIELD)
    field.evaluate(_WATCH_LETTERS)
    field.press_sequentially(NUMBER, delay=PAUSE_MS)
    return [ms / 1000 for ms in page.evaluate("letters")]


def _time_script(page: Page, script: str, about: str) -> float:
    """Run a script in the page, and return how many seconds it waited."""
    return float(page.evaluate(script, about)) / 1000
