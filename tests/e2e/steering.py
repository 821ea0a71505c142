"""What people do in a browser to urge, assign, complete and supervise an order."""

from datetime import date
from pathlib import Path

from playwright.sync_api import Page, expect

from tests.e2e.conftest import District
from tests.e2e.desk import reload_with_draft
from tests.e2e.phone import WAIT_MS, add_photos
from tests.e2e.sorting import a_colleague


def a_crew_member(district: District, department: str) -> tuple[str, str]:
    """Return the login and the id of a new colleague in a department."""

    def known() -> set[str]:
        found = district.person(f"officer-{department.lower()}").get("/department/colleagues").json()
        return {each["account_id"] for each in found["items"]}

    before = known()
    login = a_colleague(district, "department", department=department)
    (account_id,) = known() - before
    return login, account_id


def urge(desk: Page) -> None:
    """Urge the order of the open case, with one key."""
    expect(desk.get_by_role("button", name="催办", exact=True)).to_be_visible(timeout=WAIT_MS)
    desk.keyboard.press("u")
    expect(desk.get_by_role("region", name="催办和督办")).to_contain_text("催办，等待", timeout=WAIT_MS)


def report_progress(page: Page, text: str) -> None:
    """Answer the urging or the supervision of the open order."""
    page.get_by_label("进展和预计完成时间").fill(text)
    page.get_by_role("button", name="反馈进展").click()
    expect(page.get_by_role("region", name="催办和督办")).to_contain_text(text, timeout=WAIT_MS)


def assign(page: Page, account_id: str, *, note: str) -> None:
    """Give the open order to a colleague, and leave a note."""
    inside = page.get_by_role("region", name="本单位内部")
    inside.get_by_label("指派给").select_option(account_id)
    expect(inside).to_contain_text("指派已保存", timeout=WAIT_MS)
    inside.get_by_label("单位内部备注").fill(note)
    inside.get_by_role("button", name="添加备注").click()
    expect(inside).to_contain_text(note, timeout=WAIT_MS)


def complete_my_order(phone: Page, photo: Path, *, note: str) -> None:
    """Open the only order of "my orders", read the note, sign the order and complete it."""
    phone.get_by_role("region", name="我的工单").get_by_role("link").click()
    expect(phone.get_by_role("region", name="同事留言").get_by_text(note)).to_be_visible(timeout=WAIT_MS)
    phone.get_by_role("button", name="签收").click()
    phone.locator("#result").fill("已修复，恢复正常。")
    add_photos(phone, photo)
    phone.locator("form.card").get_by_text("电话", exact=True).click()
    phone.locator("form.card button.main").click()


def supervise(desk: Page, instruction: str, due_on: date) -> None:
    """Put the open case under supervision."""
    desk.get_by_role("button", name="督办", exact=True).click()
    desk.get_by_label("督办要求").fill(instruction)
    desk.get_by_label("督办期限").fill(due_on.isoformat())
    reload_with_draft(desk, due_on.isoformat())
    expect(desk.get_by_label("督办要求")).to_have_value(instruction, timeout=WAIT_MS)
    desk.get_by_role("button", name="列入督办").click()
    expect(desk.get_by_role("region", name="催办和督办")).to_contain_text(instruction, timeout=WAIT_MS)
