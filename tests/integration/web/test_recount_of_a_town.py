"""A large vote is recounted within a minute, and the page goes on answering."""

import time
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.e2e.phone import SIZE, handset
from tools.bench.recount import BALLOTS, make_bundle

pytestmark = pytest.mark.extended

LIMIT_S, PAUSE_MS = 60, 1000
# A turn of the page's own thread should follow the last one at once.
WATCH = """() => {
  window.longest = 0
  let last = performance.now()
  const turn = () => {
    const now = performance.now()
    longest = Math.max(longest, now - last)
    last = now
    setTimeout(turn, 10)
  }
  turn()
}"""


def test_200_000_ballots_are_recounted_in_a_minute_without_freezing_the_page(
    client: str, browser: Browser, tmp_path: Path
) -> None:
    path = tmp_path / "bundle.json"
    path.write_bytes(make_bundle(BALLOTS))
    phone = handset(browser, client, viewport=SIZE)
    page = phone.open("/recount")
    page.get_by_role("heading", name="自己算一遍").wait_for()
    page.evaluate(WATCH)
    begun = time.monotonic()
    page.locator("input[type=file]").set_input_files(path)
    expect(page.get_by_role("heading", level=1)).to_contain_text("结果一致", timeout=LIMIT_S * 1000)
    print(f"{time.monotonic() - begun:.1f} s, longest pause {page.evaluate('longest'):.0f} ms")
    assert page.evaluate("longest") < PAUSE_MS
    phone.context.close()
