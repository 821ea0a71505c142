"""The web client on a large screen, where staff sit at a desk."""

import csv
import re
from collections.abc import Iterator
from contextlib import contextmanager
from io import BytesIO
from pathlib import Path

import openpyxl
from playwright.sync_api import Browser, Download, Locator, Page

from tests.e2e.district import PASSWORD, eventually, new_session
from tests.e2e.phone import check_by_axe, handset

DESK = {"width": 1280, "height": 800}
LARGE = {"width": 1440, "height": 900}
_DRAFTS = """async () => {
  const result = request => new Promise(done => (request.onsuccess = () => done(request.result)))
  const [{ name }] = await indexedDB.databases()
  const database = await result(indexedDB.open(name))
  const facts = await result(database.transaction('facts').objectStore('facts').getAll())
  database.close()
  return JSON.stringify(facts)
}"""


@contextmanager
def open_desk(browser: Browser, base: str, login: str, path: str) -> Iterator[Page]:
    """Open a page for somebody of the staff, in a window with its own storage and session.

    The service worker is left to the tests of phones: it would fetch the whole client for every desk.
    """
    with handset(browser, base, viewport=DESK, service_workers="block") as window:
        window.use_session(new_session(base, login))
        page = window.open(path)
        sidebar(page).wait_for()
        yield page


def sidebar(page: Page) -> Locator:
    """Return the desk's navigation, in either language."""
    return page.get_by_role("navigation", name=re.compile("^(工作台|Desk)$"))


def open_tab(page: Page, section: str, tab: str = "") -> None:
    """Open a section of the sidebar, and then one of its tabs."""
    sidebar(page).get_by_title(section, exact=True).click()
    if tab:
        page.get_by_role("navigation", name="本栏目的页面").get_by_role("link", name=tab, exact=True).click()


def search(page: Page, text: str) -> None:
    """Open the desk's search, and type into it."""
    page.get_by_role("search").get_by_role("button").click()
    page.get_by_role("combobox", name="搜索", exact=True).fill(text)


def check(page: Page) -> None:
    """Check that a screen has no barriers and is not wider than the window."""
    assert not page.evaluate("() => document.documentElement.scrollWidth > innerWidth")
    check_by_axe(page)


def sign_in_again(page: Page, login: str) -> None:
    """Fill in the form for signing in, which stands before the page."""
    page.get_by_text("工作人员", exact=True).click()
    page.fill("#login", login)
    page.fill("#password", PASSWORD)
    page.get_by_role("button", name="登录").click()
    page.locator("#login").wait_for(state="detached")


def reload_with_draft(page: Page, text: str) -> None:
    """Load the page again once the device has stored this text: a test is quicker than any hand."""
    eventually(lambda: page.evaluate(_DRAFTS), lambda drafts: text in drafts)
    page.reload()


def pick(field: Locator, typed: str) -> None:
    """Choose a category or a department in a field that opens a search, by its name or number."""
    field.click()
    dialog = field.page.get_by_role("dialog").last
    dialog.get_by_role("combobox").fill(typed)
    dialog.get_by_role("option").first.click()


def exported_rows(download: Download) -> list[dict[str, object]]:
    """Return the rows of an exported table by their headings; none of its cells may be a formula."""
    if download.suggested_filename.endswith(".csv"):
        with Path(download.path()).open(encoding="utf-8-sig", newline="") as file:
            return [dict(row) for row in csv.DictReader(file)]
    head, *rows = openpyxl.load_workbook(BytesIO(Path(download.path()).read_bytes())).active.iter_rows()
    assert all(cell.data_type != "f" for row in rows for cell in row)
    return [{name.value: cell.value for name, cell in zip(head, row, strict=True)} for row in rows]
