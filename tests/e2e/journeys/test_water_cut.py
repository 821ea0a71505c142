"""The water is cut: a home asks for help, and its building is the last to get water again."""

from collections.abc import Iterator
from contextlib import ExitStack
from uuid import uuid4

import pytest
from playwright.sync_api import Page, expect

from demo.life.setting import BUILDING, HOME_GRID
from tests.e2e.desk import check
from tests.e2e.district import eventually
from tests.e2e.phone import Handset, add_photos, handset, has_no_barriers
from tests.e2e.planting import posted
from tests.e2e.walking import DISPATCHER, RESIDENT, Trail

pytestmark = pytest.mark.extended

TITLE, CLERK, WORKER, RESULT = "主管道爆裂停水", "clerk-c02", f"worker-{HOME_GRID}", "先放水两分钟再用。"


@pytest.fixture
def incident(district) -> Iterator[str]:
    """An open incident. It takes in every matching report, so it is ended afterwards."""
    terms = {"title": TITLE, "category": "0204", "lead": "GSS", "places": [HOME_GRID], "supply": "water"}
    centre = district.person(DISPATCHER)
    incident_id = posted(centre, "/incidents", {"terms": terms, "text": "正在抢修。"})["incident_id"]
    yield incident_id
    end(district, incident_id)


def end(district, incident_id: str) -> None:
    """Call an incident off or, since that is refused once it has had a result, finish its work."""
    centre = district.person(DISPATCHER)
    if not centre.post(f"/incidents/{incident_id}/dismissal", {"reason": "演练结束。"}).ok:
        Trail(district).answered(incident_id, "case.reworked")
        posted(centre, f"/incidents/{incident_id}/end", {"text": RESULT})


@pytest.fixture
def new_phone(district, browser):
    with ExitStack() as phones:
        yield lambda: phones.enter_context(handset(browser, district.base, service_workers="block"))


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def ask_for_help(home: Page) -> str:
    """Join the incident; return the id of the report."""
    home.get_by_role("button", name="我家也是").click()
    home.get_by_label("家里有人需要帮助").check()
    has_no_barriers(home)
    with home.expect_response(lambda response: response.url.endswith("/api/v1/cases")) as sent:
        home.locator(".form-buttons .main").click()
    return str(sent.value.json()["case_id"])


def order_water_at_the_door(worker: Handset, incident: str) -> None:
    worker.sign_in(WORKER)
    page = worker.open(f"/canvasses/{incident}")
    door = page.get_by_role("button", name="这户说家里有人需要帮助")
    door.wait_for()
    with worker.offline():
        door.click()
        page.get_by_role("dialog").get_by_text("缺水", exact=True).click()
        page.get_by_label("需要什么").fill(f"两桶水 {incident[:4]}")
        has_no_barriers(page)
        page.get_by_role("button", name="请社区送来").click()
        expect(page.get_by_role("region", name="已完成")).to_contain_text("缺水")


def restore_all_but(crew: Page, building: str) -> None:
    press(crew, "签收")
    crew.get_by_text("还有楼栋没恢复").click()
    crew.get_by_label(building, exact=True).click()
    has_no_barriers(crew)
    press(crew, "发布并通知这些楼栋")
    expect(crew.locator("body")).to_contain_text("按这张工单继续抢修")


def test_a_home_gets_help_and_a_failed_check_resumes_the_incident_for_its_building(
    district, incident, sit_down, new_phone
) -> None:
    clerk, trail = district.person(CLERK), Trail(district)
    places = clerk.get("/reference/places", tier="building").json()["items"]
    (dry,) = (each["name_zh"] for each in places if each["code"] == BUILDING)
    home = new_phone().sign_in(RESIDENT, "/report")
    case_id = ask_for_help(home)

    desk = sit_down(DISPATCHER, f"/desk#help/{case_id}")
    desk.get_by_label("了解到的情况和安排").fill("家属明早来接。")
    check(desk)
    press(desk, "已安排，记下")
    worker = new_phone()
    order_water_at_the_door(worker, incident)
    (errand,) = eventually(
        lambda: [
            each["key"]
            for each in clerk.get("/desks/todos", kind="errand").json()["items"]
            if f"两桶水 {incident[:4]}" in each["title"]
        ],
        bool,
    )
    posted(clerk, f"/round/{errand}/completion", {"signed": True})

    crew = new_phone().sign_in("officer-gss", f"/orders/{trail.offered(incident, 'case.classified')}")
    restore_all_but(crew, dry)
    home.goto(f"{district.base}/cases/{case_id}")
    expect(home.locator("body")).to_contain_text(f"{dry}仍未恢复")
    crew.get_by_text("全部恢复", exact=True).click()
    add_photos(crew, district.photo)
    crew.get_by_label("告诉居民的话").fill(RESULT)
    crew.fill("#result", "更换了入楼的阀门。")
    press(crew, "办结")
    expect(home.locator("body")).to_contain_text(RESULT)

    checker = worker.open(f"/cases/{incident}")
    add_photos(checker, district.photo)
    checker.get_by_text("没有处理好").click()
    checker.get_by_label(dry, exact=True).check()
    checker.fill("#reason", "这栋楼还是没水。")
    press(checker, "发送")
    expect(home.locator("body")).to_contain_text(f"{dry}仍未恢复")
    # The site caches a page briefly, by its address. An unknown community shows the whole district.
    home.goto(f"{district.base}/public/?community={uuid4()}")
    expect(
        home.get_by_role("listitem").filter(has_text=TITLE).locator("[data-places=affected]")
    ).to_contain_text(dry)

    desk.goto(f"{district.base}/desk/incidents#{incident}")
    # The roll call, which loads by itself, has a row for the building too.
    expect(desk.get_by_role("row", name=dry).filter(has_text="再次抢修")).to_be_visible()
    expect(desk.get_by_role("list", name="求助的住户")).to_contain_text("家属明早来接")
    check(desk)
