"""Keeps browsers waiting while a demo loads its sample data, since its clock is then in the past."""

from collections.abc import Iterable
from pathlib import Path
from typing import Any

from gateway.web_client import Application

_PAGE = """<!doctype html><html lang="zh-CN"><meta name="viewport" content="width=device-width">
<title>桥头 Qiaotou</title>
<main style="font: 1rem/1.6 system-ui, sans-serif; max-width: 32rem; margin: 18vh auto; padding: 1rem">
<h1>正在准备演示数据</h1>
<p>大约需要半分钟，机器繁忙时要几分钟，完成后自动进入。如果启动被中断，请重新启动，数据会接着加载。</p>
<h2 lang="en">Preparing the demo</h2>
<p lang="en">This takes about half a minute, or a few minutes on a busy machine.
The demo then opens by itself.
If the start was interrupted, start it again: it continues where it stopped.</p>
</main></html>""".encode()
_HEADERS = (
    ("Content-Type", "text/html; charset=utf-8"),
    ("Content-Length", str(len(_PAGE))),
    ("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"),
    ("Cache-Control", "no-store"),
    ("Refresh", "2"),
)


def with_loading_page(application: Application, journal: str) -> Application:
    """Return an application that shows the notice instead of any page while the file `journal` exists."""

    def answer(environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        wants_page = environ["REQUEST_METHOD"] == "GET" and "text/html" in environ.get("HTTP_ACCEPT", "")
        if not (wants_page and Path(journal).exists()):
            return application(environ, start_response)
        start_response("200 OK", [*_HEADERS])
        return [_PAGE]

    return answer if journal else application
