"""Takes the pictures of the manual, the README and the demo's first page from a running demo.

python -m tests.pictures http://127.0.0.1:8480 [NAME…]

It changes no case. The first page's pictures are part of the web client, so build that afterwards.
The bulletin's page needs Debian's libreoffice-writer and poppler-utils.
"""

import re
import subprocess
from collections.abc import Callable
from functools import cache
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import click
from PIL import Image
from playwright.sync_api import Browser, Page, sync_playwright

from tests.e2e.district import new_session
from tests.e2e.phone import handset, launch

DOCS = Path(__file__).parents[1] / "docs"
FOLDER = DOCS / "user" / "images"
PHONE, DESK = {"width": 390, "height": 780}, {"width": 1366, "height": 780}
SUFFIXES = {"zh-CN": ".zh-CN.webp", "en": ".webp"}
QUIET_MS, LONGEST_MS = 300, 30_000
session_of = cache(new_session)


class Picture(NamedTuple):
    login: str
    path: str
    size: dict[str, int]
    action: Callable[[Page], None] | None = None


def writing(text: str) -> Callable[[Page], None]:
    return lambda page: page.locator("main textarea").first.fill(text)


def choosing(pattern: str) -> Callable[[Page], None]:
    return lambda page: page.locator("main").get_by_text(re.compile(pattern)).first.click()


PICTURES = {
    "home": Picture("resident", "/", PHONE),
    "report": Picture("resident", "/report", PHONE, writing("楼门口的路灯两晚不亮，老人看不清台阶。")),
    "today": Picture("worker-c02-g02", "/today", PHONE),
    "window": Picture(
        "hotline", "/desk/window", DESK, writing("四矿小区3号楼门口的下水道堵了，污水流到路上。")
    ),
    "counter": Picture("clerk-c02", "/desk/window", DESK, writing("楼道的灯坏了，晚上上楼看不见。")),
    "decisions": Picture("committee-c02", "/desk/decisions", DESK),
    "triage": Picture("dispatcher", "/desk#triage", DESK, choosing("装修垃圾")),
    "announcements": Picture(
        "dispatcher", "/desk/announcements", DESK, writing("明天9点至12点停水，请提前储水。")
    ),
    "chart": Picture("dispatcher", "/desk/organisation#chart", DESK),
    "cases": Picture("dispatcher", "/desk/cases", DESK),
    "orders": Picture("officer-cgj", "/desk", DESK),
    "cockpit": Picture("inspector", "/cockpit", DESK),
    "review": Picture("inspector", "/cockpit/review", DESK),
    "setup": Picture("operator", "/desk/setup", DESK),
    "operations": Picture("operator", "/desk/operations", DESK),
}
FIRST_PAGE_FOLDER = DOCS.parent / "web" / "src" / "demo" / "pictures"
FIRST_PAGE_MAX_SIZE = (1080, 675)
ON_FIRST_PAGE = {
    "home": PICTURES["home"],
    "cockpit": PICTURES["cockpit"]._replace(size={"width": 1440, "height": 900}),
}
IN_README = ("report", "triage")


class Requests:
    """What a page is fetching. Playwright's `networkidle` never comes beside the stream of changes."""

    def __init__(self, page: Page) -> None:
        self._page, self._begun, self._ended = page, set(), set()
        page.on("request", lambda each: "/changes" in each.url or self._begun.add(each))
        for event in ("requestfinished", "requestfailed"):
            page.on(event, lambda each: self._ended.update({each}))

    def wait(self) -> None:
        for _ in range(LONGEST_MS // QUIET_MS):
            ended = set(self._ended)
            self._page.wait_for_timeout(QUIET_MS)
            if self._begun <= ended:
                return
        raise TimeoutError([each.url for each in self._begun - self._ended])


def take(browser: Browser, base: str, picture: Picture, language: str) -> Image.Image:
    script = f"localStorage.language = '{language}'"
    options = {"viewport": picture.size, "locale": language, "service_workers": "block"}
    with handset(browser, base, script=script, **options) as window:
        window.use_session(session_of(base, picture.login))
        requests = Requests(window.context.new_page())
        # A real district has no bar for switching roles.
        window.context.route(
            "**/assets/*/mount-*.js", lambda route: route.fulfill(content_type="text/javascript")
        )
        page = window.open(picture.path)
        page.locator("main").wait_for()
        if picture.action:
            requests.wait()
            picture.action(page)
        requests.wait()
        return Image.open(BytesIO(page.screenshot()))


def take_bulletin(browser: Browser, base: str) -> Image.Image:
    """Return the first page of last month's bulletin, as high as a desk."""
    options = {"viewport": DESK, "locale": "zh-CN", "service_workers": "block"}
    with handset(browser, base, **options) as window, TemporaryDirectory() as folder:
        window.use_session(session_of(base, "inspector"))
        page = window.open("/cockpit/review")
        with page.expect_download() as download:
            page.get_by_text("下载通报").click()
        download.value.save_as(Path(folder, "bulletin.docx"))
        for command in (
            "soffice --headless --convert-to pdf bulletin.docx",
            f"pdftoppm -png -singlefile -scale-to {DESK['height']} bulletin.pdf bulletin",
        ):
            subprocess.run(command.split(), cwd=folder, check=True)
        return Image.open(Path(folder, "bulletin.png")).copy()


def side_by_side(pictures: list[Image.Image], gap: int = 24) -> Image.Image:
    size = (sum(each.width + gap for each in pictures) + gap, pictures[0].height + 2 * gap)
    whole, left = Image.new("RGB", size, "#cfdcdc"), gap
    for each in pictures:
        whole.paste(each, (left, gap))
        left += each.width + gap
    return whole


@click.command(help=__doc__)
@click.argument("base")
@click.argument("names", nargs=-1, type=click.Choice(list(PICTURES)))
def main(base: str, names: tuple[str, ...]) -> None:
    with sync_playwright() as playwright:
        browser = launch(playwright)
        for name in names or PICTURES:
            click.echo(name)
            for language, suffix in SUFFIXES.items():
                take(browser, base.rstrip("/"), PICTURES[name], language).save(FOLDER / f"{name}{suffix}")
                if name in ON_FIRST_PAGE:
                    picture = take(browser, base.rstrip("/"), ON_FIRST_PAGE[name], language)
                    picture.thumbnail(FIRST_PAGE_MAX_SIZE, Image.Resampling.LANCZOS)
                    picture.save(FIRST_PAGE_FOLDER / f"{name}{suffix}", quality=75, method=6)
        bulletin = take_bulletin(browser, base.rstrip("/"))
    parts = [Image.open(FOLDER / f"{name}{SUFFIXES['zh-CN']}") for name in IN_README]
    side_by_side([*parts, bulletin]).save(DOCS / "images" / "readme.webp", quality=90)


if __name__ == "__main__":
    main()
