"""A lamp goes to an estate's property company, which signs for it and is late; the bureau gets it."""

from collections.abc import Iterator
from datetime import datetime, timedelta

import msgspec
import pytest
from playwright.sync_api import Page, expect

from demo.district.company import COMPANY
from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import a_report, a_word
from tests.support import clock

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def _restored(district: District) -> Iterator[None]:
    yield
    remit = {"remit": msgspec.to_builtins(COMPANY.remit)}
    assert district.person("operator").post(f"/departments/{COMPANY.code}/remit", remit).ok
    clock.reset(district)


def pick(page: Page, field: str, name: str) -> None:
    page.locator(f"#remit-{field}").click()
    page.keyboard.insert_text(name)
    page.get_by_role("option", name=name).click()


def test_a_lamp_passes_from_a_late_company_to_the_bureau(
    district: District, sit_down: SitDown, phone
) -> None:
    page = sit_down("operator", "/reference")
    page.get_by_role("button", name="责任部门", exact=True).click()
    page.get_by_role("button", name="部门管理").click()
    page.get_by_role("button", name="负责区域 四矿物业").click()
    pick(page, "places", "桥头三区2号楼")
    pick(page, "categories", "路灯故障")
    check(page)
    page.get_by_role("button", name="保存").click()
    expect(page.get_by_text("7处区域")).to_be_visible()
    clock.drain(district)

    resident, text = district.person("resident"), f"{a_word()}楼前的路灯不亮"
    report = a_report(
        grid="c01-g03", building="c01-g03-b02", text=text, occurred_at=clock.now(district).isoformat()
    )
    case_id = resident.post("/cases", report).json()["case_id"]
    clock.drain(district)
    page = sit_down("officer-skwy", "/desk/orders")
    page.get_by_text(text).first.click()
    page.get_by_role("button", name="签收", exact=True).click()
    due_at = datetime.fromisoformat(resident.case_when(case_id, "in_progress")["due_at"])

    clock.advance(district, due_at + timedelta(minutes=1) - clock.now(district))
    resident.case_when(case_id, "classified")
    clock.drain(district)
    page = phone.sign_in("resident", f"/cases/{case_id}")
    expect(page.get_by_text("超期未办结，已转由")).to_contain_text("四矿物业")
    page = sit_down("officer-zjj", "/desk/orders")
    page.get_by_text(text).first.click()
    expect(page.get_by_text("超期未办结，自动转主管部门").first).to_be_visible()
    page.get_by_role("button", name="签收", exact=True).click()
    assert resident.case_when(case_id, "in_progress")["lead"] == "ZJJ"
    orders = district.person("dispatcher").get(f"/cases/{case_id}/orders").json()["items"]
    assert {each["department"] for each in orders if each["card"] == "red"} == {COMPANY.code}
