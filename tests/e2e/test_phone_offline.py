"""What is done without a network arrives exactly once, whatever happens to the phone."""

import math
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import psycopg
import pytest
from playwright.sync_api import Browser, Page, Playwright, Request, expect

from ops.servers.servers import Servers
from tests.e2e.conftest import District
from tests.e2e.district import WORKER, a_report, a_word, eventually
from tests.e2e.phone import (
    PLACE,
    Handset,
    KillablePhone,
    add_photos,
    choose,
    found,
    handset,
    leave_receipt,
    open_form,
    report,
    write,
)
from tests.support.videos import a_video
from tools.fault.proxy import run_proxy

pytestmark = pytest.mark.slow

# The server carries it out, and its answer is lost on the way.
LOSE_THE_FIRST_ANSWER = """
const real = window.fetch
let lost = false
window.fetch = async (...asked) => {
  const answer = await real(...asked)
  if (!lost && String(asked[0]).endsWith('/api/v1/cases') && asked[1]?.method === 'POST') {
    lost = true
    throw new TypeError('the line broke')
  }
  return answer
}
"""
# The photo arrives, and its report does not.
LOSE_THE_REPORT = """() => {
  const real = window.fetch
  window.fetch = async (...asked) => {
    if (!String(asked[0]).endsWith('/api/v1/cases')) return real(...asked)
    window.isLost = true
    throw new TypeError('the line broke')
  }
}"""
# The clock of a phone that a test can set.
A_CLOCK = """
const Real = Date
const now = () => Real.now() + Number(localStorage.aheadMs ?? 0)
window.Date = class extends Real {
  constructor(...given) { given.length ? super(...given) : super(now()) }
  static now() { return now() }
}
"""
AN_HOUR_MS = 3_600_000
# As over plain HTTP, or in WeChat.
WITHOUT_TLS = """
for (const name of ['locks', 'serviceWorker', 'storage']) delete Navigator.prototype[name]
delete Crypto.prototype.randomUUID
delete window.BroadcastChannel
"""
WITHOUT_STORAGE = """
IDBFactory.prototype.open = () => { throw new DOMException('not here', 'SecurityError') }
"""
VIDEO_BYTES = 30_000_000
PIECE_BYTES = 2**20
# Slow enough that a piece is still on its way when its line breaks.
DELAY_S = 0.05
NOISE = ("-vf", "noise=alls=100:allf=t+u")
# Returns the video's length in seconds once it plays.
PLAY = """
video => new Promise((resolve, reject) => {
  video.muted = true
  video.onerror = reject
  video.ontimeupdate = () => video.currentTime > 0.5 && resolve(video.duration)
  video.play()
})
"""
WAITS = "等待发送"


@pytest.fixture(scope="module")
def worker(district: District, browser: Browser) -> Iterator[Handset]:
    """A grid worker's phone, which works without a network."""
    with handset(browser, district.base, script=A_CLOCK) as phone:
        phone.signed_in(phone.sign_in(WORKER))
        yield phone


def posts(phone: Handset, ending: str) -> list[Request]:
    """Return a list that the phone's next requests to an address are added to."""
    sent: list[Request] = []

    def note(request: Request) -> None:
        if request.method == "POST" and request.url.endswith(ending):
            sent.append(request)

    phone.context.on("request", note)
    return sent


def nothing_waits(page: Page) -> None:
    page.get_by_text(WAITS).or_(page.get_by_text("正在发送")).first.wait_for(state="detached")


def is_now(moment: str) -> bool:
    return abs(datetime.fromisoformat(moment) - datetime.now(UTC)) < timedelta(minutes=2)


def test_two_reports_survive_a_dead_phone_and_a_lost_answer(
    district: District, playwright: Playwright, tmp_path: Path
) -> None:
    phone = KillablePhone(playwright, district.base, tmp_path / "profile")
    page = phone.sign_in(WORKER)
    phone.signed_in(page)
    words = [f"{place}的井盖松动，有人差点绊倒。" for place in ("小区北门", "小区南门")]

    phone.context.set_offline(offline=True)
    for text in words:
        report(page, text, district.photo)
    page.get_by_text(WAITS).nth(len(words) - 1).wait_for()
    phone.kill()

    phone.start(offline=True)
    page = phone.open("/records")
    page.get_by_text(WAITS).nth(1).wait_for()
    phone.context.add_init_script(LOSE_THE_FIRST_ANSWER)
    # A browser that was killed may have lost its session: it has ended, at the latest now.
    phone.context.clear_cookies()
    phone.context.set_offline(offline=False)
    page.reload()
    page.get_by_text("登录已过期").wait_for()
    page.get_by_role("button", name="登录").click()
    phone.enter(page, WORKER)

    person = district.person(WORKER)
    for text in words:
        eventually(lambda text=text: found(person, text), bool)
    nothing_waits(page)
    for text in words:
        [case_id] = found(person, text)
        assert len(person.get(f"/cases/{case_id}").json()["evidence"]) == 1
    phone.context.close()


@pytest.fixture(scope="module")
def handled(district: District, browser: Browser) -> str:
    """The case of an order that an officer has signed and completed without a network."""
    elsewhere = {"longitude_deg": 113.6, "latitude_deg": 37.9}
    reporter = district.person(WORKER)
    made = reporter.post("/cases", a_report(point=elsewhere, evidence=[reporter.photo()])).json()
    case_id = str(made["case_id"])
    orders = f"/cases/{case_id}/orders"
    [order] = eventually(lambda: district.person("dispatcher").get(orders).json()["items"], bool)

    officer = handset(browser, district.base)
    page = officer.sign_in("officer-cgj", f"/orders/{order['order_id']}")
    officer.signed_in(page)
    page.get_by_role("button", name="签收").wait_for()
    signed = posts(officer, "/signature")
    completed = posts(officer, "/completion")
    with officer.offline():
        page.get_by_role("button", name="签收").dblclick()
        add_photos(page, district.photo)
        page.fill("#result", "换了新的灯泡，路灯已经亮了。")
        page.get_by_text("电话", exact=True).click()
        page.get_by_role("button", name="办结").click()
        officer.context.clear_cookies()
    page.get_by_text("登录已过期").wait_for()
    page.get_by_role("button", name="登录").click()
    officer.enter(page, "officer-cgj")
    district.person(WORKER).case_when(case_id, "answered")
    officer.context.close()
    answered = {request.headers["idempotency-key"] for request in signed}
    assert len(answered) == 1, "the double tap has signed once"
    assert len({request.headers["idempotency-key"] for request in completed}) == 1
    return case_id


@pytest.mark.extended
def test_work_in_the_field_is_sent_later_and_a_refusal_is_corrected(
    district: District, worker: Handset, handled: str
) -> None:
    """The phone's clock is set an hour ahead meanwhile: what counts is when it was done."""

    def move_to(point: dict[str, float]) -> None:
        assert (
            district.person("dispatcher")
            .post(f"/cases/{handled}/place", {"point": point, "reason": "更正"})
            .ok
        )

    far = district.person(WORKER).get(f"/cases/{handled}").json()["point"]
    move_to({"longitude_deg": PLACE["longitude"], "latitude_deg": PLACE["latitude"]})
    page = worker.open(f"/cases/{handled}")
    page.get_by_text("现场处理好了吗").wait_for()
    checks = posts(worker, "/checks")
    text = "单元门口的旧沙发已和住户一起搬走了。"
    with worker.offline():
        page.evaluate(f"localStorage.aheadMs = {AN_HOUR_MS}")
        add_photos(page, district.photo)
        page.get_by_text("处理好了", exact=True).click()
        page.get_by_role("button", name="发送").click()
        page.locator("nav a").first.click()
        settle(page, text, district.photo)
        page.get_by_text(WAITS).nth(1).wait_for()
        move_to(far)

    # The case now lies three kilometres away: the worker has to say why, and keeps the photo.
    page.get_by_role("button", name="修改后再发").click()
    page.locator(".shot").wait_for()
    page.get_by_text("您离标注的位置较远").wait_for()
    page.fill("#afar", "上报时位置标错了，路灯在小区东门。")
    page.get_by_role("button", name="发送").click()

    person = district.person(WORKER)
    person.case_when(handled, "checked")
    # Only a wait for the page brings the list of its requests up to date.
    nothing_waits(page)
    assert len({request.headers["idempotency-key"] for request in checks}) == 2, "the correction has its own"
    timeline = person.get(f"/cases/{handled}/timeline").json()["entries"]
    [check] = [each for each in timeline if each["step"] == "pass_check"]
    assert is_now(check["at"]), check
    [settled] = eventually(lambda: found(person, text), bool)
    case = person.get(f"/cases/{settled}").json()
    assert is_now(case["occurred_at"])
    assert case["state"] == "closed"
    page.evaluate("localStorage.removeItem('aheadMs')")


def settle(page: Page, text: str, photo: Path) -> None:
    """Report what has been settled on the spot."""
    write(page, text)
    choose(page, "0101")
    page.get_by_text("已当场解决").click()
    add_photos(page, photo)
    add_photos(page, photo, at=1)
    page.get_by_text("居民确认已解决").click()
    page.locator("form button.main").click()
    leave_receipt(page)


@pytest.mark.extended
def test_two_tabs_send_once_and_show_the_same(district: District, worker: Handset) -> None:
    first = worker.open("/")
    second = worker.context.new_page()
    sent = posts(worker, "/api/v1/cases")
    text = "健身器材的扶手松了，孩子容易摔下来。"
    with worker.offline():
        write(first, text, district.photo)
        # The unfinished form is open in both, and sent from both.
        second.goto(f"{worker.base}/report")
        second.locator(".shot").wait_for()
        expect(second.locator("#text")).to_have_value(text)
        for page in (first, second):
            page.locator("form button.main").click()
            leave_receipt(page)
            page.get_by_text(WAITS).first.wait_for()
        for page in (first, second):
            expect(page.get_by_text(WAITS)).to_have_count(1, timeout=60_000)
    for page in (first, second):
        nothing_waits(page)
    second.close()
    assert len(sent) == 1
    assert len(found(district.person(WORKER), text)) == 1


@pytest.mark.extended
def test_a_photo_that_waited_too_long_for_its_report_is_sent_again(
    district: District, worker: Handset
) -> None:
    page = worker.open("/")
    text = "花坛边的铁栏杆断了一根，尖头朝外。"

    page.evaluate(LOSE_THE_REPORT)
    report(page, text, district.photo)
    page.wait_for_function("() => window.isLost")
    # As the system does after a week.
    with psycopg.connect(Servers(district.cell).databases.url("gateway")) as connection:
        deleted = connection.execute("DELETE FROM uploads WHERE NOT is_used").rowcount
    assert deleted >= 1
    worker.open("/")
    (case_id,) = eventually(lambda: found(district.person(WORKER), text), bool)
    assert len(district.person(WORKER).get(f"/cases/{case_id}").json()["evidence"]) == 1


@pytest.mark.extended
def test_a_long_video_goes_on_where_the_line_broke(
    district: District, browser: Browser, tmp_path: Path
) -> None:
    picture = ("libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-qp", "6")
    video = a_video(tmp_path, picture=picture, size=(640, 480), seconds=3, rate=25, more=NOISE)
    pieces = math.ceil(video.stat().st_size / PIECE_BYTES)
    assert pieces * PIECE_BYTES > VIDEO_BYTES
    text = "下水道的水漫到路上，录像里看得清楚。"
    breaks = [pieces // 3 * PIECE_BYTES, pieces // 2 * PIECE_BYTES]
    sent: list[int] = []
    with run_proxy(district.base) as line:
        phone = handset(browser, line.url)

        def break_the_line(request: Request) -> None:
            if request.method == "PATCH":
                sent.append(int(request.headers["upload-offset"]))
                # Where the line broke, a part of a piece may have arrived.
                if breaks and sent[-1] >= breaks[0]:
                    del breaks[0]
                    line.refuse()

        phone.context.on("request", break_the_line)
        page = phone.sign_in(WORKER)
        line.delay(DELAY_S)
        report(page, text, video)
        send = page.get_by_role("button", name="现在发送")
        for _ in range(2):
            send.wait_for()
            line.restore()
            line.delay(DELAY_S)
            send.click()
            send.wait_for(state="detached")
        nothing_waits(page)
        assert not breaks
        assert pieces <= len(sent) <= pieces + 2, "only what was on its way is sent again"

        [case_id] = found(district.person(WORKER), text)
        line.delay(0)
        page = phone.open(f"/cases/{case_id}")
        player = page.locator("video")
        player.wait_for()
        assert player.count() == 1
        assert round(player.evaluate(PLAY)) == 3
        phone.context.close()


@pytest.mark.extended
def test_a_full_phone_says_so_and_loses_nothing(district: District, browser: Browser) -> None:
    phone = handset(browser, district.base)
    page = phone.context.new_page()
    full = {"origin": district.base, "quotaSize": 1}
    phone.context.new_cdp_session(page).send("Storage.overrideQuotaForOrigin", full)
    # Nothing can be stored, so only pages that were open before work without a network.
    page = phone.sign_in(WORKER)
    open_form(page)
    page.wait_for_function("() => performance.getEntries().some(each => /ReceiptPage.*js$/.test(each.name))")
    page.get_by_role("link", name="返回").click()
    page.locator("nav a[href='/records']").click()
    page.get_by_role("heading", name="我的上报").wait_for()
    text = f"{a_word()}楼道里堆满了纸箱，挡住了消防通道。"
    warning = page.get_by_role("alert").filter(has_text="不要关闭本页")
    with phone.offline():
        report(page, text, district.photo)
        page.get_by_text(WAITS).wait_for()
        warning.wait_for()
        with page.expect_event("dialog") as asked:
            page.close(run_before_unload=True)
        assert asked.value.type == "beforeunload"
        asked.value.dismiss()
    nothing_waits(page)
    warning.wait_for(state="detached")
    [case_id] = found(district.person(WORKER), text)
    assert len(district.person(WORKER).get(f"/cases/{case_id}").json()["evidence"]) == 1
    phone.context.close()


@pytest.mark.extended
def test_signing_in_without_a_network_says_so(phone: Handset) -> None:
    page = phone.open()
    page.get_by_text("工作人员", exact=True).click()
    page.fill("#login", WORKER)
    page.fill("#password", "any")
    with phone.offline():
        page.get_by_role("button", name="登录").click()
        page.get_by_role("alert").filter(has_text="要联网").wait_for()


@pytest.mark.parametrize("script", [WITHOUT_TLS, WITHOUT_TLS + WITHOUT_STORAGE], ids=["no TLS", "private"])
@pytest.mark.extended
def test_a_browser_that_can_do_little_sends_all_the_same(
    district: District, browser: Browser, script: str, request: pytest.FixtureRequest
) -> None:
    phone = handset(browser, district.base, script=script)
    page = phone.sign_in(WORKER)
    text = f"围墙的砖掉了几块，路过的人要绕着走。{request.node.callspec.id}"
    report(page, text, district.photo)
    eventually(lambda: found(district.person(WORKER), text), bool)
    nothing_waits(page)
    assert len(found(district.person(WORKER), text)) == 1
    phone.context.close()


@pytest.mark.extended
def test_two_people_on_one_phone_send_each_their_own(district: District, worker: Handset) -> None:
    """What the first one has made waits for the first one, also in a tab that was left open."""
    first = worker.open("/")
    text = "路口的信号灯被树枝挡住，司机看不见。"
    with worker.offline():
        report(first, text, district.photo)
        write(first, "还没有写完的")
        worker.context.clear_cookies()
    first.get_by_text("登录已过期").wait_for()

    second = worker.context.new_page()
    second.goto(worker.base)
    second.get_by_role("button", name="登录").click()
    worker.enter(second, "resident")
    open_form(second)
    assert second.input_value("#text") == ""
    with first.expect_response(lambda answer: answer.url.endswith("/media")) as refused:
        first.evaluate("dispatchEvent(new Event('online'))")
    assert refused.value.status == 401

    first.get_by_role("button", name="登录").click()
    worker.enter(first, WORKER)
    [case_id] = eventually(lambda: found(district.person(WORKER), text), bool)
    assert district.person(WORKER).get(f"/cases/{case_id}").json()["mine"]
    expect(first.locator("#text")).to_have_value("还没有写完的")
    second.close()
