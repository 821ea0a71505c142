"""The screens of the desk work for everybody: in both languages, by day and night, large and small."""

import csv
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page

from demo import pictures
from demo.plans import matters
from tests.e2e.conftest import District
from tests.e2e.desk import LARGE, check, open_desk
from tests.e2e.district import a_report
from tests.e2e.phone import TABLET, resize, restyle, show_as

pytestmark = pytest.mark.extended

GRID = "c04-g01"
REPORTS = 14
SCREENS = {"todo": "/desk", "cases": "/desk/cases"}
# The styles of each language: by day, by night and in 长辈模式.
STYLES = {"zh-CN": ({"dark": True}, {"elder": True}, {}), "en": ({},)}


@pytest.fixture(scope="module")
def desk(district: District, browser: Browser) -> Iterator[Page]:
    """Give a desk of the guidance centre with some reports of one morning."""
    worker = district.person(f"worker-{GRID}")
    with (Path(matters.__file__).with_name("matters.csv")).open(encoding="utf-8") as file:
        rows = [row for row in csv.DictReader(file) if row["picture"]][:REPORTS]
    for at, row in enumerate(rows, start=1):
        photo = worker.upload(pictures.render_picture(f"{row['picture']}-before-{at}")).json()["media_id"]
        text = f"{row['reports'].split('|')[0]}。"
        made = a_report(grid=GRID, category=None, text=text, address=f"{at}号楼东侧", evidence=[photo])
        answer = worker.post("/cases", made)
        assert answer.status_code == 201, answer.text
    with open_desk(browser, district.base, "dispatcher", "/desk") as page:
        yield page


@pytest.mark.parametrize("language", list(STYLES))
@pytest.mark.parametrize("screen", list(SCREENS))
def test_a_desk_has_no_barriers(district: District, desk: Page, screen: str, language: str) -> None:
    show_as(desk, language, elder=False)
    desk.goto(f"{district.base}{SCREENS[screen]}")
    desk.locator("article.case, .results td").first.wait_for()
    desk.wait_for_load_state("networkidle")

    for size in (TABLET, LARGE):
        resize(desk, size)
        for style in STYLES[language]:
            restyle(desk, **style)
            check(desk)
