"""`python -m tools.bench.register`: how fast a clerk filters and exports her community's residents."""

import sys
import time
from contextlib import closing
from io import BytesIO
from typing import Any

import click
from playwright.sync_api import sync_playwright
from python_calamine import load_workbook

from demo.http_client import Client
from ops.cell import REPOSITORY, Cell
from ops.ports import LOOPBACK
from ops.runtime.display import Display
from ops.runtime.startup import delete_data
from services.registry.demo import PASSWORD
from tools.bench.browser.chromium import find_chromium
from tools.bench.cells import add_residents, run_cell
from tools.bench.generated.residents import COMMUNITY, IN_COMMUNITY, PERSONS
from tools.bench.lists.search import Latency, summarise_latency

FOLDER = REPOSITORY / "var" / "bench-register"
GOAL_FILTER_MS, GOAL_EXPORT_S = 300, 10
_CLERK = {"login": f"clerk-{COMMUNITY}", "password": PASSWORD}
_HEADINGS = "序号 姓名 性别 年龄 出生日期 身份证号 联系电话 网格 家庭住址 户籍地址 人员类别"
_FILTERS: dict[str, dict[str, Any]] = {
    "everybody": {},
    "80 and over, living alone": {"min_age": 80, "needs": ["lives_alone"]},
    "women of 35 to 64": {"min_age": 35, "max_age": 64, "sex": "female"},
    "one of two care needs": {"needs": ["lives_alone", "has_disability"], "any_need": True},
    "one grid, registered elsewhere": {"place": f"{COMMUNITY}-g01", "hukou": "elsewhere"},
}


@click.command()
@click.option("--persons", default=PERSONS, show_default=True, help="In the district.")
@click.option(
    "--in-community", default=IN_COMMUNITY, show_default=True, help="In the community that is measured."
)
@click.option("--rounds", default=60, show_default=True, help="Requests for each filter.")
def main(persons: int, in_community: int, rounds: int) -> None:
    """Exit with 1 unless every filter answers within 300 ms at p95 and the export takes at most 10 s."""
    chromium, display = find_chromium(), Display()
    delete_data(Cell(FOLDER))
    cell = Cell(FOLDER)
    try:
        with run_cell(cell, display):
            add_residents(cell, display, persons=persons, in_community=in_community)
            with display.stage("Filtering"), closing(Client(LOOPBACK, cell.ports["gateway"])) as client:
                client.token = client.post("/api/v1/sessions", _CLERK)["token"]
                filters = [_time_filter(client, name, rounds) for name in _FILTERS]
            with display.stage("Exporting"):
                rows, export_s = _time_export(chromium, f"http://{LOOPBACK}:{cell.ports['gateway']}")
    finally:
        delete_data(cell)
    times = [(each.kind, f"{each.p50_ms:.0f}", f"{each.p95_ms:.0f}") for each in filters]
    display.table(f"Filters (goal: {GOAL_FILTER_MS} ms at p95)", ("filter", "p50 ms", "p95 ms"), times)
    display.print(f"Exported {rows:,} rows in {export_s:.1f} s (goal: {GOAL_EXPORT_S} s)")
    is_quick = export_s <= GOAL_EXPORT_S and all(each.p95_ms <= GOAL_FILTER_MS for each in filters)
    sys.exit(0 if is_quick and rows >= in_community else 1)


def _time_filter(client: Client, name: str, rounds: int) -> Latency:
    spent = []
    for _ in range(rounds):
        began = time.monotonic()
        client.post("/api/v1/residents/counts", {"filter": _FILTERS[name]})
        spent.append(time.monotonic() - began)
    return summarise_latency(name, spent)


def _time_export(chromium: str, base: str) -> tuple[int, float]:
    """Export the whole community; return the rows in the file, and the seconds from the click to the file."""
    with sync_playwright() as playwright, playwright.chromium.launch(executable_path=chromium) as browser:
        page = browser.new_page(locale="zh-CN", base_url=base, service_workers="block")
        page.request.post("/api/v1/sessions", data=_CLERK)
        page.goto("/people#lists")
        page.get_by_role("button", name="选择列或粘贴表头").click()
        page.get_by_label("粘贴部门表格的表头").fill(_HEADINGS)
        page.get_by_role("button", name="完成").click()
        page.get_by_text("填报部门表格").click()
        began = time.monotonic()
        with page.expect_download() as download:
            page.get_by_role("button", name="导出 Excel").click()
        content, seconds = download.value.path().read_bytes(), time.monotonic() - began
    return load_workbook(BytesIO(content)).get_sheet_by_index(0, load_merged_cells=False).height - 1, seconds


if __name__ == "__main__":
    main()
