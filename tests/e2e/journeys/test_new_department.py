"""An operator gives a new department its officer and a printed slip, and removes it when its work is done."""

import re

import pytest
from playwright.sync_api import expect

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.district import PASSWORD, WORKER, a_report, eventually
from tests.e2e.planting import new_name, posted

pytestmark = pytest.mark.extended


def test_a_new_department_gets_its_officer_from_a_list_and_works_without_a_queue(
    district: District, sit_down: SitDown
) -> None:
    operator, dispatcher, worker = map(district.person, ("operator", "dispatcher", WORKER))
    name, officers_name = new_name("湿地"), new_name("欧")
    code = posted(operator, "/departments", {"name_zh": name, "distinct": True})["code"]

    page = sit_down("operator", "/accounts#file")
    staff = f"姓名,岗位,部门\n{officers_name},维修工,{name}\n司马湿地,保安,{name}\n"
    file = {"name": "名单.csv", "mimeType": "text/csv", "buffer": staff.encode("gbk")}
    page.get_by_label("工作人员名单").set_input_files(file)
    page.get_by_text("不认识岗位“保安”").wait_for()
    check(page)
    page.get_by_role("button", name="导入1人").click()
    page.get_by_role("button", name="打印1张邀请单").wait_for()
    page.emulate_media(media="print")
    slip = page.locator(".invitation-slips section").filter(has_text=officers_name)
    expect(slip.locator("img")).to_be_visible()
    expect(page.locator("nav.side")).to_be_hidden()
    [token] = re.findall(r"invitation#(\S+)", slip.inner_text())
    page.emulate_media(media="screen")
    login = posted(operator, "/invitations/preview", {"token": token})["login"]
    posted(operator, "/invitations/accept", {"token": token, "password": PASSWORD})

    report = a_report(category=None, evidence=[worker.photo()])
    case = f"/cases/{posted(worker, '/cases', report)['case_id']}"
    lamp, officer = {"category": "0202", "lead": code}, district.person(login)
    # Intake learns of the department by an event.
    eventually(lambda: dispatcher.post(f"{case}/classification", lamp), lambda answer: answer.ok)
    [order] = eventually(lambda: officer.get("/department/orders").json()["items"], bool)
    posted(officer, f"/department/orders/{order['order_id']}/signature", {})
    refused = operator.post(f"/departments/{code}/removal", {})
    assert refused.json()["fields"]["why"] == "department_has_orders"

    posted(dispatcher, f"{case}/category", lamp | {"lead": "CGJ", "reason": "路灯由城管局负责"})
    eventually(
        lambda: operator.get("/departments").json()["items"],
        lambda uses: not any(each["open_orders"] for each in uses if each["department"]["code"] == code),
    )
    assert operator.post(f"/departments/{code}/removal", {}).json()["fields"]["why"] == "department_has_staff"
    officer_id = officer.get("/me").json()["account"]["account_id"]
    posted(operator, f"/accounts/{officer_id}/close", {"unattended": True})
    page = sit_down("operator", "/reference#departments")
    page.get_by_role("button", name=f"撤销{name}").click()
    check(page)
    page.get_by_role("button", name="确认撤销").click()
    page.get_by_role("button", name=f"恢复 {name}").wait_for()
