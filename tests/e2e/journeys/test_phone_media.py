"""Photos, videos and recordings, which only a browser can take, shrink and play."""

import base64
import io
import math
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Browser, Page, Request, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk
from tests.e2e.district import WORKER, a_word, eventually
from tests.e2e.phone import WAIT_MS, found, handset, has_no_barriers, leave_receipt, write
from tests.support.videos import a_video
from tools.fault.proxy import run_proxy

pytestmark = pytest.mark.extended

HEIC = Path(__file__).parents[2] / "component" / "gateway" / "data" / "turned-with-place.heic"
PIECE_BYTES = 2**20
# Slow enough that a piece is still on its way when its line breaks.
DELAY_S = 0.05
NOISE = ("-vf", "noise=alls=100:allf=t+u")
# Returns the length in seconds once it plays.
PLAY = """player => new Promise((resolve, reject) => {
  player.muted = true
  player.onerror = reject
  player.ontimeupdate = () => player.currentTime > 0.3 && resolve(player.duration)
  player.play()
})"""
HAS_RECORDED = "() => document.querySelector('[role=timer]')?.textContent.match(/\\d+/)[0] <= 58"


def read_colour_of_preview(page: Page) -> object:
    preview = page.locator(".shot img").first.get_attribute("src") or ""
    with Image.open(io.BytesIO(base64.b64decode(preview.split(",")[1]))) as picture:
        return picture.getpixel((5, 5))


def test_photos_arrive_upright_and_legible_and_a_video_goes_on_where_the_line_broke(
    district: District, browser: Browser, tmp_path: Path
) -> None:
    """This browser cannot read HEIC, so it sends the original; it shrinks the long screenshot itself."""
    screenshot, text = tmp_path / "transparent.png", f"{a_word()}下水道的水漫到路上，录像里看得清楚。"
    Image.new("RGBA", (1080, 5400)).save(screenshot)
    picture = ("libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-qp", "6")
    video = a_video(tmp_path, picture=picture, size=(640, 480), seconds=1, rate=20, more=NOISE)
    pieces = math.ceil(video.stat().st_size / PIECE_BYTES)
    breaks, sent = [pieces // 2 * PIECE_BYTES], []
    worker = district.person(WORKER)
    with run_proxy(district.base) as line, handset(browser, line.url, service_workers="block") as phone:

        def break_the_line(request: Request) -> None:
            if request.method == "PATCH":
                sent.append(int(request.headers["upload-offset"]))
                if breaks and sent[-1] >= breaks[0]:
                    breaks.clear()
                    line.refuse()

        phone.context.on("request", break_the_line)
        page = phone.sign_in(WORKER, "/report")
        write(page, text, screenshot, HEIC, video)
        assert read_colour_of_preview(page) == (255, 255, 255)
        # The report waits, so that the next pages have loaded before the line breaks.
        page.route("**/api/v1/media", lambda route: route.abort())
        page.locator("form button.main").click()
        leave_receipt(page)
        page.unroute("**/api/v1/media")
        line.delay(DELAY_S)
        eventually(lambda: page.evaluate("dispatchEvent(new Event('online'))") and not breaks, bool)
        send = page.get_by_role("button", name="现在发送")
        send.wait_for()
        line.restore()
        page.evaluate("dispatchEvent(new Event('online'))")

        [case_id] = found(worker, text)
        page.locator(f"a[href$='{case_id}']").first.click()
        assert round(page.locator("video").evaluate(PLAY)) == 1
    assert pieces <= len(sent) <= pieces + 2, "only what was on its way is sent again"
    files = worker.get(f"/cases/{case_id}/evidence").json()["items"]
    photos = [(each["width"], each["height"]) for each in files if each["kind"] == "photo"]
    assert photos == [(800, 4000), (80, 120)]


def test_a_report_is_spoken_without_a_network_arrives_once_and_is_heard_at_the_desk(
    district: District, browser: Browser
) -> None:
    dispatcher, line = district.person("dispatcher"), f"楼道的灯不亮{a_word()}"
    with handset(browser, district.base) as phone:
        page = phone.sign_in("resident", "/report")
        phone.signed_in(page)
        with phone.offline():
            page.reload()
            page.get_by_role("button", name="按住说话").hover()
            page.mouse.down()
            page.wait_for_function(HAS_RECORDED)
            page.mouse.up()
            page.get_by_label("第1段录音", exact=True).evaluate(PLAY)
            # Leaving the form ends a recording, and keeps it.
            page.get_by_role("button", name="按住说话").press("Enter")
            page.wait_for_function(HAS_RECORDED)
            page.get_by_role("link", name="返回").click()
            page.get_by_role("navigation").wait_for()
            page.go_back()
            page.get_by_label("第2段录音", exact=True).wait_for()
            has_no_barriers(page)
            page.locator("form button.main").click()
            page.get_by_text("等待发送").first.wait_for()
            page.reload()
        page.get_by_role("heading", name="已送达").wait_for()
        case_id = (page.locator("a[href^='/cases/']").first.get_attribute("href") or "").split("/")[2]
    files = dispatcher.get(f"/cases/{case_id}/evidence").json()["items"]
    assert [each["kind"] for each in files] == ["sound", "sound"]
    assert case_id in dispatcher.get("/cases", unheard="true").text
    assert district.person("resident").get("/cases", unheard="true").json()["items"] == []

    with open_desk(browser, district.base, "dispatcher", f"/cases/{case_id}") as desk:
        assert desk.get_by_label("第1段录音").evaluate(PLAY) > 1
        field = desk.get_by_label("录音里说了什么")
        field.fill(line)
        check(desk)
        desk.get_by_role("button", name="记下").click()
        expect(field).to_have_count(0, timeout=WAIT_MS)
    assert eventually(lambda: found(dispatcher, line), bool) == [case_id]
    assert case_id not in dispatcher.get("/cases", unheard="true").text
