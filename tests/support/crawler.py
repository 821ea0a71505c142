"""Opens every page of every demo role, and lists what is empty, broken or inaccessible.

`python -m tests.support.crawler ADDRESS` does so in any running demo; see `--help`.
"""

import argparse
import re
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

import requests
from playwright.sync_api import Browser, ConsoleMessage, Request, Response, sync_playwright

from tests.e2e.phone import SIZE, WAIT_MS, Handset, check_by_axe, handset, launch

# What is as it should be, by role and page.
EXPECTED = {
    # Messages are about cases and decisions, in which an operator has no part.
    ("operator", "/messages"): ["empty list"],
    # A healthy cell has nothing for its operator to do.
    ("operator", "/desk"): ["empty list"],
    # The card of a doorway leads a clerk to the residents' lists: her own reports, and one building's.
    ("clerk", "/records"): ["empty list"],
    ("clerk", "/nearby"): ["empty list"],
}
_ON_PHONES = ("resident", "grid_worker")
# Each role has a different page at these addresses.
_HOMES = ("/", "/desk")
_DESK_HEIGHTS = {768: 1024, 1366: 768, 1440: 900}
_ID = re.compile(r"[0-9a-f-]{16,}|\bc\d\d[\w-]*")
_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
# What the gateway serves besides the client.
_ELSEWHERE = re.compile(r"/(api|public|manual)(/|$)")
_LINKS = """() => [...document.querySelectorAll('a[href]:not([download], [target])')]
  .filter(each => each.origin === location.origin).map(each => each.pathname + each.search + each.hash)"""
_FOLLOW = """href => {
  const link = document.body.appendChild(Object.assign(document.createElement('a'), { href }))
  link.click()
  link.remove()
}"""
# A service worker would hide requests, and Playwright's way to block it causes a script error.
_NO_WORKER = "if (navigator.serviceWorker) navigator.serviceWorker.register = () => new Promise(() => {})"
_IS_TOO_WIDE = "() => document.documentElement.scrollWidth > innerWidth"
_DRAWN = "() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))"
# As `ui/Listing.vue` shows a list that is empty, and one that is not there yet.
_EMPTY_LIST, _MISSING_LIST = "[data-empty]:visible", "div.aside[role=status]:not(:has(button)):visible"
# `case/Case.vue` loads its lesser parts only once it has been open for this long.
_CASE_DELAY_MS = 400
# A page lists its parts as tabs, or as rows of one line.
_PARTS = "main :is(nav.page-tabs > button, button.one-line):not([aria-current]):visible"
_ROWS = "main li:not([data-kind]) > button.item-row:not(.one-line, [aria-current]):visible"
_TODO_KINDS = (
    "() => [...new Set([...document.querySelectorAll('li[data-kind]')].map(row => row.dataset.kind))]"
)
# The register has a page for each person and place, at `/people#ID` or `/people#CODE`.
_REGISTER_PAGES = {"person": r"[0-9a-f-]{36}", "household": r".*-h\w+", "building": r"c\d\d-g\d\d-\w+"}


class Visit(NamedTuple):
    """A page as one role found it."""

    role: str
    page: str
    faults: list[str]


class Look(NamedTuple):
    """How pages are shown. Without a `width`, staff have `desk_width` and the others a phone."""

    width: int = 0
    desk_width: int = 1366
    language: str = "zh"
    elder: bool = False
    night: bool = False


class Crawler:
    """Visits a demo's pages."""

    def __init__(self, browser: Browser, base: str, look: Look, *, shots: Path | None = None) -> None:
        self._browser, self._base, self._look, self._shots = browser, base, look, shots
        self._checked_by_axe: set[str] = set()

    def visits(self, *roles: str) -> Iterator[Visit]:
        """Visit the pages of these roles, or of all that the demo offers."""
        logins: dict[str, str] = {}
        for person in requests.get(f"{self._base}/api/v1/sessions/demo", timeout=60).json()["items"]:
            logins.setdefault(person["role"], person["login"])
        for role, login in logins.items():
            if not roles or role in roles:
                yield from self._visits_of(role, login)

    def _visits_of(self, role: str, login: str) -> Iterator[Visit]:
        look = self._look
        width = look.width or (SIZE["width"] if role in _ON_PHONES else look.desk_width)
        size = {"width": width, "height": _DESK_HEIGHTS.get(width, SIZE["height"])}
        script = f"localStorage.language = '{look.language}'; {_NO_WORKER}"
        if look.elder:
            script += "; localStorage.elder = '1'"
        colours = "dark" if look.night else "light"
        with handset(self._browser, self._base, script=script, viewport=size, color_scheme=colours) as device:
            window = _Window(device, login)
            for name in window.pages():
                faults = window.take_faults()
                if name in _HOMES or name not in self._checked_by_axe:
                    self._checked_by_axe.add(name)
                    try:
                        check_by_axe(window.page)
                    except AssertionError as violations:
                        faults.append(str(violations))
                if self._shots:
                    words = f"{role} {name.replace('#', '_')} {size['width']} {look.language}"
                    file = "-".join(re.findall(r"\w+", words))
                    window.page.screenshot(path=self._shots / f"{file}.png", full_page=True)
                yield Visit(role, name, faults)


class _Window:
    """One user's window, which notes what goes wrong in it."""

    def __init__(self, device: Handset, login: str) -> None:
        self._faults: list[str] = []
        self._pending: set[Request] = set()
        self.page = device.context.new_page()
        self.page.on("pageerror", lambda error: self._faults.append(f"script error: {error}"))
        self.page.on("console", self._logged)
        self.page.on("request", self._sent)
        self.page.on("response", self._answered)
        self.page.on("requestfinished", self._ended)
        self.page.on("requestfailed", self._ended)
        device.sign_in(login)

    def pages(self) -> Iterator[str]:
        """Open one page of each kind that links lead to, and yield its name while it is open."""
        # At a desk, `/` is another name of the first page.
        first = self.page.locator("nav a").first.get_attribute("href") or "/"
        waiting, known = [first], {first, "/"}
        while waiting:
            address = waiting.pop(0)
            self.page.evaluate(_FOLLOW, address)
            for name in self._views(_kind_of(address)):
                self._settle()
                if self.page.locator(".case").count():
                    self.page.wait_for_timeout(_CASE_DELAY_MS)
                    self._settle()
                yield name
                for link in self.page.evaluate(_LINKS):
                    if _kind_of(link) not in known and not _ELSEWHERE.match(link):
                        known.add(_kind_of(link))
                        waiting.append(link)

    def take_faults(self) -> list[str]:
        """Return the faults of the open page, and what has gone wrong since the last call."""
        faults, self._faults = self._faults, []
        if self.page.evaluate(_IS_TOO_WIDE):
            faults.append("wider than the window")
        return faults + ["empty list"] * self.page.locator(_EMPTY_LIST).count()

    def _views(self, name: str) -> Iterator[str]:
        """Show a page as it opens, then with each kind of row chosen, then each of its other parts."""
        yield name
        if name.startswith("/desk/") and "#" in name:
            return
        for kind in self.page.evaluate(_TODO_KINDS):
            self.page.locator(f"li[data-kind={kind}] > button").first.dispatch_event("click")
            yield f"{name}#{kind}"
        if (rows := self.page.locator(_ROWS)).count():
            rows.first.dispatch_event("click")
            yield f"{name}#row"
        for tab in self.page.locator(_PARTS).element_handles():
            tab.dispatch_event("click")
            yield f"{name}#{urlsplit(self.page.url).fragment}"

    def _settle(self) -> None:
        """Wait until the page has been drawn twice with nothing on its way."""
        until, was_quiet = time.monotonic() + WAIT_MS / 1000, False
        while time.monotonic() < until:
            self.page.evaluate(_DRAWN)
            is_quiet = not self._pending and not self.page.locator(_MISSING_LIST).count()
            if is_quiet and was_quiet:
                return
            was_quiet = is_quiet
        self._faults.append(f"still loading: {[each.url for each in self._pending]}")
        self._pending.clear()

    def _logged(self, message: ConsoleMessage) -> None:
        # Vue logs a component's error and does not throw it. The browser's own messages have no arguments.
        if message.type == "error" and message.args:
            self._faults.append(f"script error: {message.text}")

    def _sent(self, request: Request) -> None:
        if request.resource_type not in ("eventsource", "media"):
            self._pending.add(request)

    def _answered(self, response: Response) -> None:
        if response.status >= 400:
            self._faults.append(f"failed request: {response.status} {_kind_of(response.url)}")

    def _ended(self, request: Request) -> None:
        self._pending.discard(request)
        # A page that is left aborts its requests.
        if request.failure not in (None, "net::ERR_ABORTED"):
            self._faults.append(f"failed request: {request.failure} {request.url}")


def _kind_of(address: str) -> str:
    _, _, path, _, fragment = urlsplit(address)
    if path == "/people" and fragment:
        kinds = (kind for kind, pattern in _REGISTER_PAGES.items() if re.fullmatch(pattern, fragment))
        return f"{path}#{next(kinds, _ID.sub(':id', fragment))}"
    if path.startswith("/desk/") and _UUID.search(fragment):
        return f"{path}#{_UUID.sub(':id', fragment)}"
    return _ID.sub(":id", path)


def main() -> int:
    """Print every page with its faults; return 1 if any is unexpected."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("address", help="such as http://127.0.0.1:8480")
    parser.add_argument("roles", nargs="*", help="such as grid_worker; all by default")
    parser.add_argument("--width", type=int, default=0, help="in pixels; by default 360 or 1366, by role")
    parser.add_argument("--language", choices=("zh", "en"), default="zh")
    parser.add_argument("--elder", action="store_true", help="in 长辈模式, with large letters")
    parser.add_argument("--night", action="store_true", help="in the night colours")
    parser.add_argument("--shots", type=Path, help="a folder for a screenshot of each page")
    given, faults = parser.parse_args(), 0
    with sync_playwright() as playwright, launch(playwright) as browser:
        base = given.address.rstrip("/")
        look = Look(width=given.width, language=given.language, elder=given.elder, night=given.night)
        crawler = Crawler(browser, base, look, shots=given.shots)
        for visit in crawler.visits(*given.roles):
            sys.stdout.write("\n    ".join([f"{visit.role} {visit.page}", *visit.faults]) + "\n")
            faults += visit.faults != EXPECTED.get((visit.role, visit.page), [])
    return int(faults > 0)


if __name__ == "__main__":
    sys.exit(main())
