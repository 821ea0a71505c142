"""A browser that has kept the client of the version before an upgrade."""

import threading

import pytest
from playwright.sync_api import Browser, expect
from werkzeug import Response
from werkzeug.serving import make_server

from gateway.web_client import WebClient

pytestmark = pytest.mark.slow


def test_a_page_whose_code_is_gone_opens_the_new_version_before_its_worker_is_there(browser: Browser) -> None:
    gone = Response(status=404)
    new = Response("<h1>The new version</h1>", mimetype="text/html")
    server = make_server("127.0.0.1", 0, WebClient(gone), threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        with browser.new_context(base_url=f"http://127.0.0.1:{server.server_port}") as context:
            page = context.new_page()
            page.goto("/")
            page.wait_for_function("() => !!navigator.serviceWorker.controller", timeout=120_000)
            server.app = lambda environ, start: (gone if "." in environ["PATH_INFO"] else new)(environ, start)
            page.goto("/invitation", wait_until="commit")
            expect(page.get_by_text("The new version")).to_be_visible()

            server.app = Response(status=502)
            page.goto("/")
            expect(page.locator("#app")).to_be_attached()
    finally:
        server.shutdown()
        server.server_close()
