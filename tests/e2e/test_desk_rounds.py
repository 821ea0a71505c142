"""The desks by which cases go round: each with some matters of a neighbourhood, in every look."""

import csv
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple
from uuid import uuid4

import pytest
from playwright.sync_api import Page

from demo import pictures
from demo.plans import matters
from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import LARGE, check, weekly_report_of
from tests.e2e.phone import TABLET, resize
from tests.e2e.walking import DISPATCHER, RESIDENT, Trail

pytestmark = pytest.mark.extended

GRID, WORKER, CLERK = "c07-g01", "worker-c07-g01", "clerk-c07"
# What the neighbourhood has reported, by the desk at which each case waits now.
WAITING = {
    "checks": ("rubbish", "manhole", "gym"),
    "visits": ("lamp", "bills", "drain"),
    "archive": ("wall", "fire", "garden"),
    "conference": ("road",),
}
LOGINS = {
    "checks": WORKER,
    "visits": CLERK,
    "archive": "archivist",
    "conference": DISPATCHER,
    "report": DISPATCHER,
    "calls": "hotline",
}
PATHS = {
    "checks": "/desk#check",
    "visits": "/desk#visit",
    "archive": "/desk#archive",
    "conference": "/desk/conference",
    "calls": "/desk/window",
}
HARDEST_LOOK = {"language": "en", "theme": "dark", "elder": "1"}
SATISFIED = {"resolved": True, "score": 5, "channel": "phone"}
STILL_WRONG = {"reason": "补过的地方下了一场雨又塌了，骑车还是会摔。", "channel": "phone"}


class Matter(NamedTuple):
    """A matter of the demo, with its pictures."""

    code: str
    picture: str
    text: str
    result: str

    def shown(self, trail: Trail, login: str, stage: str) -> list[str]:
        content = pictures.render_picture(f"{self.picture}-{stage}-{uuid4()}")
        return [trail.person(login).upload(content).json()["media_id"]]


def known() -> dict[str, Matter]:
    with (Path(matters.__file__).with_name("matters.csv")).open(encoding="utf-8") as file:
        return {
            row["picture"]: Matter(
                row["code"], row["picture"], f"{row['reports'].split('|')[0]}。", f"{row['result']}。"
            )
            for row in csv.DictReader(file)
        }


def bring(trail: Trail, matter: Matter, desk: str) -> None:
    """Report a matter, and take its case to a desk."""
    who, by = (CLERK, trail.caller(CLERK)) if desk == "visits" else (RESIDENT, {})
    shown = {"text": matter.text, "evidence": matter.shown(trail, who, "before"), **by}
    address = f"{len(matter.text)}号楼东侧"
    case_id = trail.report(who, grid=GRID, category=matter.code, address=address, **shown)
    for cause in ("case.classified", "case.reopened", "case.reopened"):
        order_id = trail.signed(case_id, cause)
        officer = f"officer-{trail.order(order_id)['department'].lower()}"
        done = {"text": matter.result, "evidence": matter.shown(trail, officer, "after")}
        body = trail.result(officer) | done
        trail.by_hand(order_id, "signed command complete completed", "completion", body)
        trail.case_when(case_id, "answered")
        if desk == "checks":
            return
        trail.take(WORKER, case_id, "checks", {"evidence": matter.shown(trail, WORKER, "done")})
        if desk == "visits":
            return
        if desk == "archive":
            trail.take(CLERK, case_id, "visits/satisfied", SATISFIED)
            return
        trail.take(CLERK, case_id, "visits/dissatisfied", STILL_WRONG)
    trail.agenda_item(case_id)


@pytest.fixture(scope="module")
def neighbourhood(district: District) -> None:
    """Bring some matters to each desk."""
    found = known()
    asked = [(Trail(district), found[name], desk) for desk, names in WAITING.items() for name in names]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda each: bring(*each), asked))


def show(desk: Page, screen: str) -> None:
    """Do what people do first at a desk."""
    if screen == "visits":
        desk.locator(".page-bar .main").wait_for()
        desk.keyboard.press("t")
        desk.locator(".page-bar a[href^=tel]").wait_for()
    if screen == "conference":
        desk.locator(".list li button").first.click()
        desk.get_by_role("link", name="查看案件").first.click()
        desk.locator("article h2").first.wait_for()
    if screen == "calls":
        desk.get_by_label("对方的电话").fill("12000000000")
        desk.get_by_label("反映什么问题").fill("路口的雨水井盖不见了，行人和车辆都很危险。")
        desk.get_by_text("登记的居民：").wait_for()
        desk.locator("#place").click()
        desk.get_by_role("dialog").get_by_role("combobox").fill(GRID)
        desk.keyboard.press("Enter")
        desk.get_by_role("heading", name="附近已经有人上报").wait_for()


def check_in_both_sizes(desk: Page) -> None:
    desk.locator("main :is(.queue li, .list li, .report td, form)").first.wait_for()
    desk.wait_for_load_state("networkidle")
    # A narrow window shows the list while nothing is open.
    resize(desk, TABLET)
    opened = desk.evaluate("() => location.hash")
    desk.evaluate("() => (location.hash = '')")
    check(desk)
    desk.evaluate("hash => (location.hash = hash)", opened)
    resize(desk, LARGE)
    if opened:
        desk.locator("main :is(article, .report) h2").first.wait_for()
    check(desk)


@pytest.mark.usefixtures("neighbourhood")
@pytest.mark.parametrize("screen", list(LOGINS))
def test_every_desk_has_no_barriers(district: District, sit_down: SitDown, screen: str) -> None:
    path = weekly_report_of(Trail(district).day(0)) if screen == "report" else PATHS[screen]
    desk = sit_down(LOGINS[screen], path)
    check_in_both_sizes(desk)
    show(desk, screen)
    check(desk)

    desk.evaluate("look => Object.assign(localStorage, look)", HARDEST_LOOK)
    # An address with a fragment would not load the page again.
    desk.goto("about:blank")
    desk.goto(district.base + path)
    check_in_both_sizes(desk)
