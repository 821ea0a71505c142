"""Measures the time and memory of an export from the table of cases, in a real browser.

Playwright leaves the browser while the export runs. A page that it controls keeps a copy of every answer for
the debugger, which no user's page does.
"""

import json
import os
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from http.client import HTTPConnection
from pathlib import Path

import psutil
from playwright.sync_api import Page, sync_playwright

from bench import memory
from bench.memory import ExportFigures
from ops.errors import OperatorError
from ops.ports import LOOPBACK
from services.registry.demo import PASSWORD

_FLAGS = (
    *("--headless", "--disable-gpu", "--no-first-run", "--disable-background-networking"),
    *("--disable-component-update", "--accept-lang=zh-CN", "--window-size=1440,900"),
    "--remote-debugging-port=0",
)
_SAVED = "saved"
_MAX_WAIT_S = 900
# The page presses the button by itself, and says in its title that the file is made.
_EXPORT_SOON = """(button, saved) => {
  const run = (window.run = { steps: new Set() })
  URL.createObjectURL = file => {
    Object.assign(run, { bytes: file.size, ended: performance.now() })
    return '#'
  }
  addEventListener('click', event => event.target.download && event.preventDefault(), true)
  setInterval(() => {
    run.steps.add(document.querySelector('progress')?.value || 0)
    if (run.bytes) document.title = saved
  }, 100)
  setTimeout(() => {
    run.began = performance.now()
    button.click()
  }, 3000)
}"""


def measure_export(chromium: str, base: str, *, since: str, pids: Mapping[str, int]) -> ExportFigures:
    """Export the cases reported since a day, and watch the memory of the page and of the given processes."""
    groups = {name: partial(memory.list_process_tree, pid) for name, pid in pids.items()}
    with _run_browser(chromium) as port:
        with _connect_to_page(port) as page:
            page.request.post(f"{base}/api/v1/sessions", data={"login": "dispatcher", "password": PASSWORD})
            page.goto(f"{base}/desk/cases#since={since}")
            page.locator(".results").wait_for()
            page.get_by_role("button", name="导出 Excel").evaluate(_EXPORT_SOON, _SAVED)
        before_mb = memory.measure_largest_mb(_list_renderers())
        with memory.watch_peaks_mb({"page": _list_renderers, **groups}) as peaks:
            _wait(lambda: _SAVED in _list_titles(port), "The export did not end.")
        with _connect_to_page(port) as page:
            return ExportFigures(
                seconds=round(page.evaluate("run.ended - run.began") / 1000, 1),
                rows=int("".join(filter(str.isdigit, page.get_by_text("已导出").inner_text()))),
                file_mb=round(page.evaluate("run.bytes") / 1e6, 1),
                steps=int(page.evaluate("run.steps.size")) - 1,
                page_before_mb=before_mb,
                peaks_mb=dict(peaks),
            )


@contextmanager
def _run_browser(chromium: str) -> Iterator[int]:
    """Start a browser with an empty profile, and yield the port of its debugger."""
    # Chromium refuses to start its sandbox as root.
    as_root = ("--no-sandbox",) if os.geteuid() == 0 else ()
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as profile:
        command = (chromium, *_FLAGS, *as_root, f"--user-data-dir={profile}", "about:blank")
        with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as browser:
            try:
                told = Path(profile, "DevToolsActivePort")
                _wait(lambda: told.exists() and "\n" in told.read_text("ascii"), "Chromium did not start.")
                yield int(told.read_text("ascii").split()[0])
            finally:
                browser.terminate()


@contextmanager
def _connect_to_page(port: int) -> Iterator[Page]:
    with sync_playwright() as playwright:
        yield playwright.chromium.connect_over_cdp(f"http://{LOOPBACK}:{port}").contexts[0].pages[0]


def _list_titles(port: int) -> list[str]:
    debugger = HTTPConnection(LOOPBACK, port)
    try:
        debugger.request("GET", "/json/list")
        return [each["title"] for each in json.load(debugger.getresponse())]
    finally:
        debugger.close()


def _wait(is_done: Callable[[], bool], otherwise: str) -> None:
    latest = time.monotonic() + _MAX_WAIT_S
    while not is_done():
        if time.monotonic() > latest:
            raise OperatorError(otherwise)
        time.sleep(0.2)


def _list_renderers() -> list[psutil.Process]:
    return [
        each
        for each in memory.list_process_tree(os.getpid())
        if "--type=renderer" in " ".join(each.cmdline())
    ]
