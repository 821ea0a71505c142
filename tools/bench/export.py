"""Measures the time and memory of an export from the table of cases, in a real browser."""

import csv
import time
from collections.abc import Mapping
from functools import partial

from playwright.sync_api import sync_playwright

from services.registry.demo import PASSWORD
from tools.bench import memory
from tools.bench.memory import ExportFigures


def measure_export(chromium: str, base: str, *, since: str, pids: Mapping[str, int]) -> ExportFigures:
    """Export the cases reported since a day, and watch the memory of the given processes."""
    groups = {name: partial(memory.list_process_tree, pid) for name, pid in pids.items()}
    with sync_playwright() as playwright, playwright.chromium.launch(executable_path=chromium) as browser:
        page = browser.new_page(locale="zh-CN", viewport={"width": 1440, "height": 900})
        page.request.post(f"{base}/api/v1/sessions", data={"login": "dispatcher", "password": PASSWORD})
        page.goto(f"{base}/desk/cases#since={since}")
        page.locator(".results").wait_for()
        began = time.monotonic()
        with memory.watch_peaks_mb(groups) as peaks:
            with page.expect_download() as download:
                page.get_by_role("button", name="导出 Excel").click()
            path = download.value.path()
        seconds = time.monotonic() - began
        with path.open(encoding="utf-8-sig", newline="") as file:
            return ExportFigures(
                seconds=round(seconds, 1),
                rows=sum(1 for _ in csv.DictReader(file)),
                file_mb=round(path.stat().st_size / 1e6, 1),
                peaks_mb=dict(peaks),
            )
