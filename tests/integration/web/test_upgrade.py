"""A browser that has kept the client of the version before an upgrade."""

import shutil
import threading

import pytest
from playwright.sync_api import expect
from werkzeug import Response
from werkzeug.serving import make_server

from gateway.web_client import DIST, WebClient

pytestmark = pytest.mark.extended
GONE = Response(status=404)


@pytest.fixture
def server():
    server = make_server("127.0.0.1", 0, WebClient(GONE), threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()


@pytest.fixture
def page(browser, server):
    with browser.new_context(base_url=f"http://127.0.0.1:{server.server_port}", locale="zh-CN") as context:
        page = context.new_page()
        page.goto("/")
        page.wait_for_function("() => !!navigator.serviceWorker.controller", timeout=120_000)
        yield page


def test_a_page_whose_code_is_gone_opens_the_new_version_before_its_worker_is_there(page, server):
    new = Response("<h1>The new version</h1>", mimetype="text/html")
    server.app = lambda environ, start: (GONE if "." in environ["PATH_INFO"] else new)(environ, start)
    page.goto("/invitation", wait_until="commit")
    expect(page.get_by_text("The new version")).to_be_visible()

    server.app = Response(status=502)
    page.goto("/")
    expect(page.locator("#app")).to_be_attached()


def test_a_page_that_is_open_during_an_upgrade_continues_in_the_next_build(page, server, tmp_path):
    dist = shutil.copytree(DIST, tmp_path / "dist")
    (build,) = (dist / "assets").iterdir()
    build.rename(build.with_name("next"))
    for file in (dist / "index.html", dist / "worker.js"):
        file.write_text(file.read_text("utf-8").replace(build.name, "next"), "utf-8")
    server.app = WebClient(GONE, dist)
    page.evaluate("history.pushState(null, '', '/recount'), dispatchEvent(new PopStateEvent('popstate'))")
    expect(page.locator("script[src^='/assets/next/']")).to_be_attached()
    expect(page.get_by_role("heading", name="自己算一遍")).to_be_visible()
