"""One case goes all the way round on phones: reported, done, checked, confirmed, archived."""

import math
import re
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from contracts.vocabulary import Point
from services.distance import measure_distance_m
from services.registry.places.outlines.gcj02 import to_wgs84
from tests.e2e.conftest import District
from tests.e2e.district import GRID, WORKER, a_word, eventually
from tests.e2e.phone import PLACE, Handset, add_photos, check_by_axe, choose, found, handset, report, unfold

pytestmark = pytest.mark.slow

# At the map's closest start; the two kinds of coordinates differ by 567 m here.
HALF_A_TILE_M = 180
TILE_BELOW = """() => {
    const { x, width, bottom } = document.querySelector('.frame > .pin').getBoundingClientRect()
    const isBelow = ({ left, right, top, bottom: end }) =>
        left <= x + width / 2 && x + width / 2 < right && top <= bottom && bottom < end
    const tiles = [...document.querySelectorAll('img.leaflet-tile')]
    return tiles.find(each => isBelow(each.getBoundingClientRect())).src
}"""
TEXT = f"{a_word()}门口的路灯两晚不亮，老人看不清台阶。"
# The oldest browser that the client supports.
CHROME_86 = """
for (const name of ['at', 'findLast', 'findLastIndex', 'toSorted', 'toReversed', 'toSpliced', 'with'])
  delete Array.prototype[name]
delete String.prototype.at
delete Object.hasOwn
delete Object.groupBy
delete Crypto.prototype.randomUUID
delete window.structuredClone
"""
# As over plain HTTP, or in WeChat.
WITHOUT_TLS = """
for (const name of ['locks', 'serviceWorker', 'storage']) delete Navigator.prototype[name]
delete Crypto.prototype.randomUUID
delete window.BroadcastChannel
"""
WITHOUT_STORAGE = "IDBFactory.prototype.open = () => { throw new DOMException('not here', 'SecurityError') }"


@pytest.fixture
def phones(district: District, browser: Browser) -> Iterator[dict[str, Handset]]:
    """A phone each for the resident, the department's officer and the grid worker. Two can do little."""
    with (
        handset(browser, district.base, reduced_motion="no-preference") as resident,
        handset(browser, district.base, script=CHROME_86 + WITHOUT_TLS) as officer,
        handset(browser, district.base, script=WITHOUT_TLS + WITHOUT_STORAGE) as worker,
    ):
        yield {"resident": resident, "officer": officer, "worker": worker}


def mark_place(page: Page) -> str:
    """Move the map by its keys, so that the pin is a little south of the phone; return the tile below it."""
    # As with the tiles of a Chinese map service, which lie 567 m from where satellites see them.
    tiles = {"tiles": "/none/{z}/{x}/{y}.png", "coordinates": "gcj-02", "credit": "地图"}
    page.context.route("**/api/v1/reference/map", lambda route: route.fulfill(json=tiles))
    unfold(page, "place")
    page.get_by_role("button", name="标出位置").click()
    page.locator(".leaflet-container").focus()
    expect(page.locator(".mark [role=status]")).to_have_text("桥头第一网格")
    page.keyboard.press("ArrowDown")
    expect(page.locator(".leaflet-pan-anim")).to_have_count(0)
    check_by_axe(page)
    tile = str(page.evaluate(TILE_BELOW))
    page.get_by_role("button", name="就是这里").click()
    return tile


def middle_of(tile: str) -> Point:
    """Return where the middle of a tile lies in WGS-84; its own coordinates are GCJ-02."""
    zoom, x, y = (int(each) for each in re.findall(r"\d+", tile.partition("/none/")[2]))
    north = math.pi * (1 - 2 * (y + 0.5) / 2**zoom)
    longitude, latitude = to_wgs84((x + 0.5) / 2**zoom * 360 - 180, math.degrees(math.atan(math.sinh(north))))
    return Point(longitude_deg=longitude, latitude_deg=latitude)


def test_a_case_goes_round_on_three_phones(district: District, phones: dict[str, Handset]) -> None:
    phones["resident"].enter(phones["resident"].open("/"), "resident")
    resident = phones["resident"].open("/report")

    choose(resident, "0202")
    tile = mark_place(resident)
    report(resident, TEXT, district.photo)
    [case_id] = eventually(lambda: found(district.person("resident"), TEXT), bool)
    case = district.person("resident").get(f"/cases/{case_id}").json()
    assert case["grid"] == GRID
    assert case["point"]["latitude_deg"] < PLACE["latitude"] - 0.0004
    assert measure_distance_m(middle_of(tile), Point(**case["point"])) < HALF_A_TILE_M
    resident = phones["resident"].open(f"/cases/{case_id}")
    # The picture moves what is below it.
    resident.locator(".pictures img").wait_for()
    resident.get_by_text("在地图上看").click()
    resident.locator(".leaflet-container .pin").wait_for()
    check_by_axe(resident)

    orders = f"/cases/{case_id}/orders"
    [order] = eventually(lambda: district.person("dispatcher").get(orders).json()["items"], bool)
    officer = phones["officer"].sign_in("officer-cgj", f"/orders/{order['order_id']}")
    officer.get_by_role("button", name="签收").click()
    expect(officer.locator("#old-browser")).to_have_count(0)
    add_photos(officer, district.photo)
    officer.fill("#result", "换了新的灯泡，路灯已经亮了。")
    officer.get_by_text("电话", exact=True).click()
    officer.get_by_role("button", name="办结").click()
    officer.get_by_role("link", name="办理结果已送达").click()
    officer.get_by_text("需要返工的，工单会带着原因回来").wait_for()

    district.person(WORKER).case_when(case_id, "answered")
    worker = phones["worker"].sign_in(WORKER, f"/cases/{case_id}")
    add_photos(worker, district.photo)
    worker.get_by_text("处理好了", exact=True).click()
    worker.get_by_role("button", name="发送").click()

    # Nobody reloads: the resident's page hears of it.
    resident.get_by_text("解决了", exact=True).click()
    resident.get_by_text("很满意", exact=True).click()
    resident.get_by_role("button", name="发送").click()
    resident.get_by_role("heading", name="已结案").wait_for()

    archivist = district.person("archivist")
    assert archivist.post(f"/cases/{case_id}/archive", {}).json()["state"] == "archived"
    resident.get_by_role("heading", name="已归档").wait_for()
