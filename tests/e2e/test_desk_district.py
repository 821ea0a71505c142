"""An operator gives the district an emblem, which everybody sees who signs in."""

from io import BytesIO

import pytest
from PIL import Image
from playwright.sync_api import Browser, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk

pytestmark = pytest.mark.extended


def a_large_picture() -> bytes:
    file = BytesIO()
    Image.new("RGB", (1200, 600), "darkred").save(file, "JPEG")
    return file.getvalue()


def test_an_emblem_is_reduced_shown_at_the_sign_in_and_removed(district: District, browser: Browser) -> None:
    with (
        open_desk(browser, district.base, "operator", "/reference") as desk,
        browser.new_context(locale="zh-CN") as visitor,
    ):
        desk.get_by_text("其他操作").click()
        desk.get_by_role("button", name="本区信息").click()
        expect(desk.get_by_label("行政区划代码")).to_have_value("140303")
        chosen, save = desk.get_by_label("标志（可以不传）"), desk.get_by_role("button", name="保存")
        chosen.set_input_files({"name": "区徽.jpg", "mimeType": "image/jpeg", "buffer": b"no picture"})
        expect(desk.get_by_role("alert")).to_contain_text("不是能打开的图片")
        chosen.set_input_files({"name": "区徽.jpg", "mimeType": "image/jpeg", "buffer": a_large_picture()})
        expect(desk.get_by_role("img", name="本区的标志")).to_have_js_property("naturalWidth", 256)
        check(desk)
        save.click()
        expect(desk.get_by_text("已保存。")).to_be_visible()

        page = visitor.new_page()
        page.goto(district.base)
        expect(page.locator(".letterhead")).to_contain_text("矿区")
        expect(page.locator(".letterhead img")).to_have_js_property("naturalHeight", 128)

        desk.get_by_role("button", name="不用标志").click()
        with desk.expect_response("**/district/emblem/removal") as removed:
            save.click()
        assert removed.value.json()["emblem"] is None
