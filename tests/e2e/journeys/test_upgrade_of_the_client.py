"""A phone keeps the client for use without a network, and gives it up for the next build."""

import json
import shutil
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect
from werkzeug import Response
from werkzeug.serving import BaseWSGIServer, make_server

from gateway.web_client import DIST, WebClient
from tests.e2e.phone import handset, has_no_barriers, restyle
from tests.support.box_bundles import a_committee

pytestmark = pytest.mark.extended
GONE = Response(status=404)
IS_CONTROLLED = "() => !!navigator.serviceWorker.controller"


@pytest.fixture
def server() -> Iterator[BaseWSGIServer]:
    """Serve the client without an API. The test replaces the server's `app`, as an upgrade would."""
    server = make_server("127.0.0.1", 0, WebClient(GONE), threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()


def make_next_build(folder: Path) -> Path:
    dist = shutil.copytree(DIST, folder / "dist")
    (build,) = (dist / "assets").iterdir()
    build.rename(build.with_name("next"))
    for file in (dist / "index.html", dist / "worker.js"):
        file.write_text(file.read_text("utf-8").replace(build.name, "next"), "utf-8")
    return dist


def test_a_phone_recounts_without_a_network_and_continues_in_the_next_build(
    browser: Browser, server: BaseWSGIServer, tmp_path: Path
) -> None:
    bundle = tmp_path / "bundle.json"
    bundle.write_text(json.dumps(a_committee()))
    with handset(browser, f"http://127.0.0.1:{server.server_port}") as phone:
        page = phone.open("/recount")
        page.wait_for_function(IS_CONTROLLED)
        page.reload()
        page.get_by_role("heading", name="自己算一遍").wait_for()
        phone.context.set_offline(offline=True)
        page.reload()
        page.locator("input[type=file]").set_input_files(bundle)
        expect(page.get_by_role("heading", level=1)).to_contain_text("合计一致")
        page.evaluate("() => document.querySelectorAll('details').forEach(each => each.open = true)")
        has_no_barriers(page)
        restyle(page, dark=True, elder=True)
        has_no_barriers(page)
        phone.context.set_offline(offline=False)

        # The next build's worker never arrives, so the old one has to fetch the new page.
        upgraded = WebClient(GONE, make_next_build(tmp_path))
        server.app = lambda environ, start: (GONE if environ["PATH_INFO"] == "/worker.js" else upgraded)(
            environ, start
        )
        page.evaluate(
            "history.pushState(null, '', '/signed-in'), dispatchEvent(new PopStateEvent('popstate'))"
        )
        expect(page.locator("script[src^='/assets/next/']")).to_be_attached()
        expect(page.get_by_text("登录没有完成")).to_be_visible()

        server.app = Response(status=502)
        page.reload()
        expect(page.locator("#app")).to_be_attached()
