"""`./qiaotou bench register`: how fast a clerk filters and exports her community's residents."""

import time
from collections.abc import Iterator
from contextlib import closing
from io import BytesIO
from typing import Any

from playwright.sync_api import sync_playwright
from python_calamine import load_workbook

from demo.http_client import Client
from ops.ports import LOOPBACK
from services.registry.demo import PASSWORD
from tools.bench.benchmark import Latency, Options, Row, print_latencies, summarise_latency
from tools.bench.browser.chromium import find_chromium
from tools.bench.cells import add_residents, run_new_cell
from tools.bench.generated.residents import COMMUNITY, PERSONS, count_in_community

_ROUNDS = 60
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


def run(options: Options) -> Iterator[Row]:
    """Measure the filters over HTTP, and an export of the whole community in a browser."""
    chromium, display, persons = find_chromium(), options.display, options.persons or PERSONS
    in_community = count_in_community(persons)
    with run_new_cell("register", display) as cell:
        add_residents(cell, display, persons=persons, in_community=in_community)
        with display.stage("Filtering"), closing(Client(LOOPBACK, cell.ports["gateway"])) as client:
            client.token = client.post("/api/v1/sessions", _CLERK)["token"]
            filters = [_time_filter(client, name, _ROUNDS) for name in _FILTERS]
        with display.stage("Exporting"):
            rows, export_s = _time_export(chromium, f"http://{LOOPBACK}:{cell.ports['gateway']}")
    print_latencies(display, "Filters", filters)
    slowest = max(each.p95_ms for each in filters)
    yield Row(
        f"the slowest filter (p95) of a community of {in_community:,}, among {persons:,} persons; its export",
        f"{slowest:.0f} ms; {export_s:.1f} s",
        slowest > GOAL_FILTER_MS or export_s > GOAL_EXPORT_S or rows < in_community,
    )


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
    sheet = load_workbook(BytesIO(content)).get_sheet_by_index(0, load_merged_cells=False)
    rows_below_heading = sheet.height - 1
    return rows_below_heading, seconds
