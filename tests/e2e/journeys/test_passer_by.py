"""Somebody without an account reads the public site and its API, finds a matter nearby, and joins it."""

import pytest
from playwright.sync_api import Page, expect

from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.desk import check
from tests.e2e.phone import Handset, has_no_barriers
from tests.e2e.walking import Trail

pytestmark = pytest.mark.extended

GRID = "c02-g03"
WORKER, BUILDING = f"worker-{GRID}", f"{GRID}-s21"
# English has the longer words.
PAGES = ("/figures?lang=en", "/decisions?lang=en", "/notices", "/", "/data?lang=en")


def read_the_site(phone: Handset) -> Page:
    """Check that the pages need no script and have no barriers, and that their links lead somewhere."""
    links = set()
    for path in PAGES:
        page = phone.open(f"/public{path}")
        assert page.locator("script").count() == 0
        check(page)
        links.update(page.eval_on_selector_all("main a", "links => links.map(each => each.href)"))
    own = [link for link in links if link.startswith(f"{phone.base}/")]
    answers = {link: http_client.get(link, headers={"Accept": "text/html"}).status_code for link in own}
    assert set(answers.values()) == {200}, answers
    return page


def find_a_route(phone: Handset, address: str) -> None:
    """Search the API's viewer, from which no request may leave the cell."""
    with phone.context.new_page() as page:
        asked, errors = [], []
        page.set_viewport_size({"width": 1280, "height": 720})
        page.on("request", lambda request: asked.append(request.url))
        # The browser reports here what the page's policy has blocked.
        page.on("console", lambda line: errors.append(line.text) if line.type == "error" else None)
        page.goto(f"{phone.base}{address}")
        page.get_by_text("Work orders", exact=True).first.wait_for()
        page.get_by_role("button", name="Search").first.click()
        page.get_by_role("combobox").fill("outcome of a message that your software")
        page.get_by_role("option").first.click()
        page.get_by_text("so read answered first").wait_for()
    assert [each for each in asked if not each.startswith(f"{phone.base}/")] == []
    assert errors == []


def test_a_passer_by_reads_what_is_public_and_joins_a_matter_without_a_number(
    district: District, phone: Handset
) -> None:
    trail = Trail(district)
    photo = trail.person(WORKER).photo()
    case = trail.report(WORKER, grid=GRID, building=BUILDING, category="0206", evidence=[photo])
    page = read_the_site(phone)
    find_a_route(phone, page.locator("a[href$='audience=department']").get_attribute("href"))

    phone.open("/public/").get_by_role("link", name="身边事").click()
    page.get_by_role("combobox", name="社区").select_option("c02")
    page.get_by_role("button", name="筛选").click()
    page.get_by_label("类别").select_option("0206")
    page.get_by_text("地图", exact=True).click()
    page.locator(".mark[title*='21号楼']").click()
    expect(page.get_by_role("combobox", name="楼栋")).to_have_value(BUILDING)
    has_no_barriers(page)

    page.locator(f"a[href='/nearby/{case}']").click()
    page.get_by_role("button", name="我也遇到").click()
    page.locator("#phone").wait_for()
    has_no_barriers(page)
    page.get_by_role("button", name="不留手机号，继续使用").click()
    page.get_by_text("已记下您也遇到了").wait_for()
    page.get_by_text("2户反映").wait_for()
    has_no_barriers(page)
    page.get_by_role("button", name="撤回“我也遇到”").click()
    page.get_by_text("1户反映").wait_for()
    trail.take(WORKER, case, "withdrawal")
