"""Phones: real browsers at a running cell."""

import os
import re
import shutil
import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Literal, Self
from urllib.parse import urlsplit

import psutil
from axe_playwright_python.base import AXE_SCRIPT, AxeResults
from playwright.sync_api import Browser, BrowserContext, Error, Page, Playwright, expect

from gateway.routing.authentication import COOKIE
from ops.servers.debian import CHROMIUM, HEADLESS_SHELL
from tests.e2e.district import PASSWORD, Person, eventually, new_session

SIZE = {"width": 360, "height": 780}
PLACE = {"longitude": 113.57, "latitude": 37.87}
WAIT_MS = 60_000
# The mark that the gateway of a demo cell puts on the page.
AS_DEMO = "document.addEventListener('readystatechange', () => (document.documentElement.dataset.demo = ''))"
# Counts what the visitor does, across page loads. The tour's own events are not trusted.
COUNT_ACTIONS = """;
for (const name of ['pointerdown', 'keydown'])
  addEventListener(name, ({ isTrusted }) => {
    if (isTrusted) sessionStorage.actions = Number(sessionStorage.actions ?? 0) + 1
  }, true)
"""
# The client tells a phone from a computer, whose desk locks, by the browser's name.
_ANDROID = "Mozilla/5.0 (Linux; Android 13) Chrome/116.0.0.0 Mobile Safari/537.36"
_OPTIONS: dict[str, Any] = {
    "viewport": SIZE,
    "locale": "zh-CN",
    "geolocation": PLACE,
    "permissions": ["geolocation"],
    # Drawing every frame of a transition takes CPU; test_phone_loop.py has them.
    "reduced_motion": "reduce",
}
# Pages are drawn without an emulated graphics card, which would take CPU.
_ARGUMENTS = ["--disable-gpu", "--disable-software-rasterizer"]
# A microphone that beeps, and may be used without a question.
_ARGUMENTS += ["--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream"]
_WHOLE = shutil.which(CHROMIUM)
# The same engine without the browser's own windows; the tests take a third less CPU in it.
_SHELL = shutil.which(HEADLESS_SHELL) or _WHOLE

HAS_FACT = """async name => {
  const result = request => new Promise(done => (request.onsuccess = () => done(request.result)))
  const database = await result(indexedDB.open('qiaotou'))
  const names = await result(database.transaction('facts').objectStore('facts').getAllKeys())
  database.close()
  return names.some(each => each.split(' ').pop() === name)
}"""
# Only violations leave the page: passing the other results on takes longer than finding them.
_VIOLATIONS = """async () => {
  const ending = document.getAnimations().filter(each => each.effect.getComputedTiming().endTime < Infinity)
  await Promise.allSettled(ending.map(each => each.finished))
  return (await axe.run({ resultTypes: ['violations'], reporter: 'no-passes' })).violations
}"""


class Handset:
    """A browser's window with storage of its own."""

    def __init__(self, context: BrowserContext, base: str) -> None:
        self.context = context
        self.base = base
        context.set_default_timeout(WAIT_MS)
        self._errors: list[str] = []
        context.on("weberror", lambda raised: self._errors.append(raised.error.message))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.context.close()
        clashes = {each for each in self._errors if each.startswith("Two shortcuts")}
        assert not clashes, clashes

    def open(self, path: str = "/") -> Page:
        page = self.context.pages[0] if self.context.pages else self.context.new_page()
        page.goto(f"{self.base}{path}")
        return page

    def use_session(self, token: str) -> None:
        """Store the cookie of a session."""
        cookie: Any = {"name": COOKIE, "value": token, "url": f"{self.base}/api/", "httpOnly": True}
        self.context.add_cookies([cookie])

    def sign_in(self, login: str, path: str = "/") -> Page:
        """Open a page with a new session from the API; `enter` signs in by the form."""
        self.use_session(new_session(self.base, login))
        page = self.open(path)
        # The report form has no tabs.
        page.get_by_role("navigation").or_(page.locator("form.report")).first.wait_for()
        return page

    def enter(self, page: Page, login: str) -> None:
        """Fill in the form for signing in."""
        page.get_by_text("工作人员", exact=True).click()
        page.fill("#login", login)
        page.fill("#password", PASSWORD)
        page.get_by_role("button", name="登录").click()
        page.get_by_role("navigation").or_(page.locator("form.report:visible")).wait_for()

    def signed_in(self, page: Page) -> None:
        """Wait until the page works without a network."""
        page.wait_for_function("() => !!navigator.serviceWorker.controller")
        page.reload()
        page.wait_for_function("() => !!navigator.serviceWorker.controller")
        # Categories and places are stored soon after signing in.
        eventually(lambda: page.evaluate(HAS_FACT, "learntAt"), bool)

    def has_stored(self, address: str = "day") -> None:
        """Wait until the copy of an address is on the phone; by default, until all of the day's work is."""
        eventually(lambda: self.context.pages[0].evaluate(HAS_FACT, address), bool)

    @contextmanager
    def offline(self) -> Iterator[None]:
        """Do something without a network."""
        self.context.set_offline(offline=True)
        try:
            yield
        finally:
            self.context.set_offline(offline=False)


class KillablePhone(Handset):
    """A whole Chromium with its storage on the disk, to see what it keeps when the battery is empty."""

    def __init__(self, playwright: Playwright, base: str, profile: Path) -> None:
        self._playwright = playwright
        self._profile = profile
        self.base = base
        self.start()

    def start(self, *, offline: bool = False) -> None:
        context = self._playwright.chromium.launch_persistent_context(
            str(self._profile),
            executable_path=_WHOLE,
            args=_ARGUMENTS,
            offline=offline,
            user_agent=_ANDROID,
            **_OPTIONS,
        )
        super().__init__(context, self.base)

    def kill(self) -> None:
        """End the browser with -9, whatever it is doing."""
        named = f"--user-data-dir={self._profile}"
        for process in psutil.process_iter(["cmdline"]):
            line = process.info["cmdline"] or []
            if named in line and not any(each.startswith("--type=") for each in line):
                os.kill(process.pid, signal.SIGKILL)
        with suppress(Error):
            self.context.close()


def launch(playwright: Playwright) -> Browser:
    """Start a browser in which several phones can be at home."""
    return playwright.chromium.launch(executable_path=_SHELL, args=_ARGUMENTS)


def handset(browser: Browser, base: str, *, script: str = "", **options: Any) -> Handset:
    """Return a phone of its own in a running browser; `script` runs before each page's own."""
    if options.get("viewport", SIZE) == SIZE:
        options.setdefault("user_agent", _ANDROID)
    context = browser.new_context(**{**_OPTIONS, **options})
    if script:
        context.add_init_script(script)
    return Handset(context, base)


def show_as(page: Page, language: str, *, elder: bool) -> None:
    """Choose a language and 长辈模式, which count from the next page on."""
    page.evaluate(
        "([language, elder]) => { localStorage.language = language; "
        "elder ? localStorage.elder = '1' : localStorage.removeItem('elder') }",
        [language, elder],
    )


def restyle(page: Page, *, dark: bool = False, elder: bool = False) -> None:
    """Switch the night colours and 长辈模式 of an open page, as its own buttons do."""
    page.evaluate(
        "([dark, elder]) => { const root = document.documentElement; "
        "root.dataset.theme = dark ? 'dark' : 'light'; root.toggleAttribute('data-elder', elder) }",
        [dark, elder],
    )


def resize(page: Page, size: Any) -> None:
    """Change the size of the window, and wait until the page has been drawn for it."""
    page.set_viewport_size(size)
    page.evaluate("() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")


def has_loaded(page: Page) -> None:
    """Wait until no ellipsis stands for something that is on its way; one before digits shortens a number."""
    expect(page.get_by_text(re.compile("…(?![0-9])"))).to_have_count(0, timeout=30_000)


def has_no_barriers(page: Page) -> None:
    """Check that a page fits the phone, and that axe finds nothing."""
    has_loaded(page)
    too_wide = page.evaluate("() => document.documentElement.scrollWidth > innerWidth")
    assert not too_wide, f"{page.url} is wider than the phone"
    check_by_axe(page)


def check_by_axe(page: Page) -> None:
    """Check that axe finds nothing, once what moves or fades in has come to rest."""
    if not page.evaluate("() => 'axe' in window"):
        page.evaluate(AXE_SCRIPT)
    found = AxeResults({"violations": page.evaluate(_VIOLATIONS)})
    assert found.violations_count == 0, found.generate_report()


def report(page: Page, text: str, *photos: Path) -> None:
    """Write a report as a person does: photos first, then a sentence. Go on to the reporter's records."""
    write(page, text, *photos)
    page.locator("form button.main").click()
    leave_receipt(page)


def leave_receipt(page: Page) -> None:
    """Go from a report's receipt to the reporter's records."""
    page.get_by_role("link", name="完成", exact=True).click()
    page.locator("nav a[href='/records']").click()
    page.get_by_role("heading", name="我的上报").wait_for()


def open_form(page: Page) -> None:
    """Go to the form for a report, which is one tap from the home page."""
    if urlsplit(page.url).path != "/report":
        page.locator("nav a").first.click()
        page.locator("main a.main[href='/report']").click()


def write(page: Page, text: str, *photos: Path) -> None:
    """Fill in the form for a report."""
    open_form(page)
    if photos:
        add_photos(page, *photos)
    page.fill("#text", text)


def unfold(page: Page, row: Literal["place", "more"]) -> None:
    """Open a row of the report form: the place, or 其他情况."""
    button = page.locator(f"#{row}-row")
    if button.get_attribute("aria-expanded") == "false":
        button.click()


def choose_place(page: Page, name: str = "") -> None:
    """Choose a building or a grid in the report form; by default, the first that it offers."""
    unfold(page, "place")
    page.locator("#place").click()
    page.get_by_role("dialog").get_by_role("combobox").fill(name)
    page.get_by_role("option", name=name).first.click()


def make_anonymous(page: Page) -> None:
    """Switch secrecy on, which offers 匿名, and tick that."""
    page.get_by_role("switch", name="请为我保密").check()
    page.get_by_role("checkbox", name="匿名").check()


def choose(page: Page, category: str) -> None:
    """Choose a category by its code."""
    unfold(page, "more")
    page.get_by_role("button", name="类别：").click()
    page.get_by_role("combobox").fill(category)
    page.get_by_role("option").first.click()


def add_photos(page: Page, *photos: Path, at: int = 0) -> None:
    """Take photos with the form's camera, of which some have two."""
    camera = page.locator(".shots").nth(at)
    camera.locator("input[type=file]").set_input_files([str(photo) for photo in photos])
    camera.locator(".shot").nth(len(photos) - 1).wait_for()


def found(person: Person, text: str) -> list[str]:
    """Return the ids of the cases with these words: a list would begin with what others have reported."""
    cases = person.post("/cases/search", {"q": text[:20]}).json()["items"]
    return [str(each["case_id"]) for each in cases if each["excerpt"] == text]
