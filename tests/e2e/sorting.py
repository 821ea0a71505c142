"""Reports that wait to be sorted, and a dispatcher who opens them."""

import csv
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import cycle, islice
from pathlib import Path

from playwright.sync_api import Locator, Page

from demo.plans import matters
from tests.e2e.conftest import District
from tests.e2e.district import a_report

GRIDS = ("c05-g01", "c05-g02", "c06-g01", "c06-g02")


def texts() -> Iterator[str]:
    """Yield what people report, again and again."""
    with (Path(matters.__file__).with_name("matters.csv")).open(encoding="utf-8") as file:
        yield from cycle(text for row in csv.DictReader(file) for text in row["reports"].split("|") if text)


def report(district: District, count: int) -> list[str]:
    """Report so many cases without a category, from several grids; return their ids."""
    people = [district.person(f"worker-{grid}") for grid in GRIDS]

    def report_one(at_text: tuple[int, str]) -> str:
        at, text = at_text
        grid = GRIDS[at % len(GRIDS)]
        made = a_report(grid=grid, category=None, text=f"{at + 1}号楼：{text}。", address=f"{at + 1}号楼")
        answer = people[at % len(GRIDS)].post("/cases", made)
        assert answer.status_code == 201, answer.text
        return str(answer.json()["case_id"])

    with ThreadPoolExecutor(len(GRIDS)) as pool:
        return list(pool.map(report_one, enumerate(islice(texts(), count))))


def open_report(page: Page, case_id: str = "") -> Locator:
    """Return the open report once its case has loaded; with an id, only that one."""
    return page.locator(f".report-pane[data-case='{case_id}']" if case_id else ".report-pane").locator(
        "article.case"
    )


def choose(page: Page, case_id: str) -> None:
    """Open a report of the list."""
    page.locator(f"[data-waiting='{case_id}'] button").dispatch_event("click")
    open_report(page, case_id).wait_for()
