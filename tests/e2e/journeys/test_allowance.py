"""A daughter applies for her mother's allowance with a paper missing, and is refused for her residence."""

from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from tests.e2e.committee import printed
from tests.e2e.desk import check, open_tab
from tests.e2e.district import a_photo, eventually

pytestmark = pytest.mark.extended

CLERK, OFFICER, REASON = "clerk-c02", "officer-mzj", "户籍不在本区。"


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def photograph(page: Page, paper: str) -> None:
    field = page.get_by_role("group", name=paper)
    field.locator("input[type=file]").set_input_files(
        {"name": "paper.jpg", "mimeType": "image/jpeg", "buffer": a_photo()}
    )
    expect(field.get_by_role("img")).to_be_visible()


def apply(page: Page, mother: str) -> None:
    page.get_by_role("link", name="办事", exact=True).click()
    page.get_by_role("link", name="高龄津贴").last.click()
    page.get_by_text(mother, exact=True).click()
    for paper in ("身份证", "户口簿"):
        photograph(page, paper)
    expect(page.get_by_text("还没有照片：本人银行卡")).to_be_visible()
    check(page)
    press(page, "提交申请")
    expect(page.get_by_role("list", name="接下来")).to_contain_text("服务中心核对材料")
    page.get_by_role("link", name="补充或撤回").click()
    expect(page.get_by_text("待窗口核对")).to_be_visible()


def complete_the_papers(desk: Page, page: Page, folder: Path) -> None:
    expect(desk.locator(".papers").get_by_role("img", name="户口簿")).to_be_visible()
    press(desk, "核对材料")
    press(desk, "告知所缺材料")
    expect(page.get_by_role("heading", name="请您补材料")).to_be_visible()
    expect(page.get_by_text("补充照片或录像")).to_have_count(0)
    assert "未交\t本人银行卡" in printed(desk, "打印一次性告知单", folder / "missing.pdf")
    press(page, "拍照补交材料")
    photograph(page, "本人银行卡")
    press(page, "提交材料")
    press(desk, "核对材料")
    expect(desk.get_by_role("checkbox", name="本人银行卡")).to_be_checked()
    press(desk, "受理申请")
    expect(page.get_by_text("承诺在")).to_be_visible()
    assert "民政局" in printed(desk, "打印受理回执", folder / "receipt.pdf")


def refuse(bureau: Page) -> None:
    bureau.get_by_role("button", name="签收").click()
    bureau.locator("form.asked .main").click()
    press(bureau, "作出审批决定")
    bureau.get_by_role("group", name="结论").get_by_text("不予批准", exact=True).click()
    bureau.get_by_label("决定内容和理由").fill(REASON)
    bureau.get_by_role("textbox", name="文号").fill("民老字第12号")
    check(bureau)
    press(bureau, "提交结论")


def certify_residence(desk: Page) -> None:
    open_tab(desk, "受理")
    desk.get_by_role("button", name="办事申请").click()
    applicant = desk.get_by_role("group", name="申请人")
    applicant.get_by_role("button").first.click()
    desk.get_by_role("dialog").get_by_role("combobox").fill("11-3-302")
    desk.get_by_role("dialog").get_by_role("option").first.click()
    applicant.locator("label .button").first.click()
    desk.get_by_label("申请事项").select_option(label="居住证明")
    for paper in ("身份证", "房产证"):
        desk.get_by_label(paper).check()
    check(desk)
    press(desk, "受理申请")


def test_an_application_from_home_gets_its_papers_its_decision_and_a_certificate(
    district, sit_down, phone, tmp_path, request
) -> None:
    resident, clerk = district.person("resident"), district.person(CLERK)
    mother = resident.get("/me/home?members=true").json()["members"][1]["name"]
    page = phone.sign_in("resident")
    apply(page, mother)
    case = page.url.removeprefix(district.base)
    # An undecided application would refuse the next one.
    request.addfinalizer(lambda: resident.post(f"{case}/withdrawal", {}))

    desk = sit_down(CLERK, "/desk/window")
    desk.get_by_role("region", name="居民在手机上提交的申请").locator(f"a[href='{case}']").click()
    complete_the_papers(desk, page, tmp_path)
    (order,) = eventually(lambda: clerk.get(f"{case}/orders").json()["items"], bool)
    refuse(sit_down(OFFICER, f"/orders/{order['order_id']}"))
    expect(page.get_by_role("heading", name="不予批准", exact=True)).to_be_visible()
    page.reload()
    expect(page.get_by_text(REASON).first).to_be_in_viewport()
    notice = printed(desk, "打印办理结果告知书", tmp_path / "refusal.pdf")
    assert [each for each in (mother, "民老字第12号", REASON, "行政复议") if each not in notice] == []
    press(desk, "登记送达")
    desk.get_by_text("已告知申请人", exact=True).click()
    press(desk, "保存记录")
    clerk.case_when(order["case_id"], "checked")

    certify_residence(desk)
    assert "特此证明" in printed(desk, "打印居住证明", tmp_path / "certificate.pdf")
