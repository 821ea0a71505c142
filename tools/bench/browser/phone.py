"""One first visit to the report form, in a browser that is as slow as a cheap phone."""

import msgspec
from playwright.sync_api import Browser, ViewportSize, expect

from ops.ports import LOOPBACK
from tools.bench.browser.chromium import open_window
from tools.bench.browser.slow_line import open_slow_line

KBIT_PER_S, ROUND_TRIP_S, CPU_SLOWDOWN = 400, 0.4, 4
_SCREEN = ViewportSize(width=360, height=720)
_MAX_WAIT_MS = 120_000
_TEXT = "楼道的灯不亮了"
# The page taps the button as soon as it is drawn. Playwright would add the pauses between its looks.
_GO_TO_FORM = """{
  const drawn = selector => new Promise(done => {
    const observer = new MutationObserver(() => {
      const found = document.querySelector(selector)
      if (!found) return
      observer.disconnect()
      requestAnimationFrame(() => setTimeout(() => done(found)))
    })
    observer.observe(document, { childList: true, subtree: true })
  })
  window.visit = drawn('main .main').then(async button => {
    const form = drawn('form textarea#text')
    button.click()
    await form
    const requests = performance.getEntries().filter(each => 'transferSize' in each)
    return {
      form_s: Math.round(performance.now() / 10) / 100,
      requests: requests.length,
      kilobytes: Math.round(requests.reduce((sum, each) => sum + each.transferSize, 0) / 1024),
    }
  })
}"""


class Visit(msgspec.Struct, frozen=True, kw_only=True):
    """What a first visit costs until the report form is drawn: seconds, requests and transferred data."""

    form_s: float
    requests: int
    kilobytes: int


def visit(browser: Browser, port: int, address: str, *, login: str | None) -> Visit:
    """Open an address of the gateway at `port`, tap its button for reporting, and type into the form."""
    with (
        open_window(
            browser, f"http://{LOOPBACK}:{port}", login, viewport=_SCREEN, is_mobile=True, has_touch=True
        ) as page,
        open_slow_line(port, kbit_per_s=KBIT_PER_S, round_trip_s=ROUND_TRIP_S) as slow_port,
    ):
        page.context.new_cdp_session(page).send("Emulation.setCPUThrottlingRate", {"rate": CPU_SLOWDOWN})
        page.add_init_script(_GO_TO_FORM)
        page.set_default_timeout(_MAX_WAIT_MS)
        page.goto(f"http://{LOOPBACK}:{slow_port}{address}", wait_until="commit")
        found = Visit(**page.wait_for_function("() => window.visit").json_value())
        page.locator("#text").press_sequentially(_TEXT)
        expect(page.locator("#text")).to_have_value(_TEXT)
        return found
