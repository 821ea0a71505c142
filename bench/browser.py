"""Measures in a real browser how long the desks' lists take to render new rows."""

import shutil
from collections.abc import Iterator
from itertools import cycle, islice

from playwright.sync_api import Browser, Page, ViewportSize, sync_playwright

from bench.lists.search import Latency, latency
from ops.errors import OperatorError
from services.registry.demo import PASSWORD

ROUNDS = 50
# Every desk with a list, by who works there.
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


def find_chromium() -> str:
    """Return the path of the browser. Raises: OperatorError."""
    if found := shutil.which("chromium"):
        return found
    raise OperatorError("The desks are measured in Chromium. On Debian: apt-get install chromium")


def measure(chromium: str, base: str) -> tuple[Latency, ...]:
    """Open and search every desk of a running cell repeatedly, and return the latencies."""
    with sync_playwright() as playwright, playwright.chromium.launch(executable_path=chromium) as browser:
        return tuple(
            latency(kind, spent)
            for login in SCREENS
            for kind, spent in _measure_desks_of_user(_signed_in_page(browser, base, login), login)
        )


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


def _signed_in_page(browser: Browser, base: str, login: str) -> Page:
    """Return a browser page in which a user has just signed in."""
    page = browser.new_page(viewport=_WINDOW, locale="zh-CN", base_url=base)
    page.request.post("/api/v1/sessions", data={"login": login, "password": PASSWORD})
    page.goto("/desk/cases")
    page.locator("main").wait_for()
    return page
