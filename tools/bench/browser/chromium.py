"""Starts Chromium, and opens windows with an empty cache."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from playwright.sync_api import Browser, Page, sync_playwright

from ops.errors import OperatorError
from ops.servers.debian import CHROMIUM, HEADLESS_SHELL
from services.registry.demo import PASSWORD

# A benchmark's cell is a demo, whose pages would load the role switch and the tour. A district's do not.
_WITHOUT_DEMO = """new MutationObserver((_, observer) => {
  document.documentElement.removeAttribute('data-demo')
  observer.disconnect()
}).observe(document, { childList: true })"""


def find_chromium() -> str:
    """Return the path of the browser. Raises: OperatorError."""
    if found := shutil.which(CHROMIUM) or shutil.which(HEADLESS_SHELL):
        return found
    raise OperatorError("This benchmark needs Chromium. On Debian: apt-get install chromium")


@contextmanager
def launch_browser(chromium: str) -> Iterator[Browser]:
    """Start the browser, and close it afterwards."""
    with sync_playwright() as playwright, playwright.chromium.launch(executable_path=chromium) as browser:
        yield browser


@contextmanager
def open_window(browser: Browser, base: str, login: str | None, **options: Any) -> Iterator[Page]:
    """Yield a blank page that has stored nothing but the session of `login`. `options` are Playwright's."""
    with browser.new_context(locale="zh-CN", base_url=base, **options) as context:
        context.add_init_script(_WITHOUT_DEMO)
        if login is not None:
            answer = context.request.post("/api/v1/sessions", data={"login": login, "password": PASSWORD})
            if not answer.ok:
                raise OperatorError(f"{login} could not sign in: {answer.text()}")
        yield context.new_page()
