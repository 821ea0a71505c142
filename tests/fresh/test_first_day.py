"""Another district goes live by the checklist and four files, and takes its first case to the archive."""

import csv
import re
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import datetime, timedelta
from pathlib import Path
from uuid import uuid4

import pyotp
import pytest
import requests
from playwright.sync_api import Browser, Page, expect

from chassis.local_time import SHANGHAI
from ops.cell import REPOSITORY
from ops.runtime.department_settings import get_api_url
from tests.e2e.desk import DESK, check
from tests.e2e.district import a_photo, eventually
from tests.e2e.phone import handset
from tests.support.cells import own_cell, runner
from tests.support.outlines import zipped_shapefile
from tests.support.sshd import sftp_server
from tools.bench.generated.roster import make_roster

pytestmark = pytest.mark.extended

PASSWORD = "a sentence for the first day"
CODE, NAME = "510107", "武侯区"
GRIDS = {"锦绣社区": ["第一网格", "第二网格"], "望江社区": ["第一网格"]}
PLACES = (
    "武侯区网格划分表\r\n序号,社区,网格,网格编码\r\n"
    "1,锦绣社区,第一网格,WH01\r\n2,,第二网格\r\n3,望江社区,第一网格\r\n"
)
STAFF = """姓名,岗位,社区,网格,部门,登录名
周示例,调度员,,,,zhou
吴示例,档案员,,,,wu.shili
郑示例,网格员,锦绣社区,第一网格,,zheng
冯示例,服务中心工作人员,锦绣社区,,,feng
褚示例,部门经办人,,,城市管理局,chu
"""
ELSEWHERE = ("/openapi.json", "/reference/places", "/reference/outlines", "/messages")
LAMP = "楼门口的路灯两夜不亮，老人出门不便。"


class NewDistrict:
    """An empty production cell, the browsers of its staff, and all that these have been sent."""

    def __init__(self, browser: Browser, base: str, run, folder: Path, windows: ExitStack) -> None:
        self.base, self.run, self.folder = base, run, folder
        self._browser, self._windows = browser, windows
        self._asked: dict[Page, set[str]] = {}

    def open(self, address: str) -> Page:
        """Open an address in a browser of its own."""
        window = handset(self._browser, self.base, viewport=DESK, service_workers="block")
        page = self._windows.enter_context(window).context.new_page()
        asked = self._asked[page] = set()
        page.on("request", lambda each: asked.add(each.url) if each.method == "GET" else None)
        page.goto(address)
        return page

    def file(self, name: str, content: bytes) -> str:
        (self.folder / name).write_bytes(content)
        return str(self.folder / name)

    def shown(self) -> Iterator[tuple[str, str]]:
        """Yield the address and text of what each browser shows, and of all that it has read, read anew."""
        for page, asked in self._asked.items():
            yield page.url, page.content()
            for address in sorted(asked):
                if address.startswith(f"{self.base}/api/") and "/v1/changes" not in address:
                    yield address, page.request.get(address).body().decode(errors="replace")


@pytest.fixture
def new(browser: Browser, tmp_path: Path) -> Iterator[NewDistrict]:
    with own_cell("first-day") as cell, ExitStack() as windows:
        run = runner(cell, {})
        run("init", "--keys", str(tmp_path / "keys.json"), "--password-file", "-", typed=PASSWORD)
        run("up", "--detach")
        yield NewDistrict(browser, get_api_url(cell), run, tmp_path, windows)


def press(page: Page, name: str | re.Pattern[str]) -> None:
    page.get_by_role("button", name=name, exact=True).click()


def sign_in_first(new: NewDistrict) -> Page:
    """Sign the first administrator in, who sets up an authenticator app and then sees the checklist."""
    page = new.open(new.base)
    page.get_by_text("工作人员", exact=True).click()
    page.fill("#login", "admin")
    page.fill("#password", PASSWORD)
    press(page, "登录")
    secret = page.locator("code").inner_text().replace(" ", "")
    page.get_by_label("输入应用显示的6位验证码").fill(pyotp.TOTP(secret).now())
    press(page, "确认")
    recovery_code = page.locator(".codes li").first.inner_text()
    page.get_by_role("button", name="已保存").click()
    page.fill("#password", PASSWORD)
    press(page, "登录")
    page.get_by_label("验证码").fill(recovery_code)
    press(page, "登录")
    page.get_by_text("共9步，已完成0步").wait_for()
    return page


def go_live(new: NewDistrict, page: Page) -> dict[str, str]:
    """Go through the checklist; return the links on the invitation slips, by login."""
    check(page)
    press(page, "下一步：本区名称和功能")
    page.get_by_label("区名", exact=True).fill(NAME)
    page.get_by_label("行政区划代码").fill(CODE)
    page.get_by_label("号码").fill("028-00000000")
    press(page, "保存")

    press(page, "下一步：社区和网格")
    page.get_by_label("社区和网格名单").set_input_files(new.file("网格.csv", PLACES.encode("gbk")))
    page.get_by_text(re.compile(r"将新增 ?2 ?个社区、3 ?个网格")).wait_for()
    check(page)
    press(page, "全部导入")

    press(page, "下一步：居民")
    grids = [(community, grid) for community, names in GRIDS.items() for grid in names]
    page.get_by_label("文件", exact=True).set_input_files(
        new.file("花名册.csv", make_roster(300, grids, real=True))
    )
    page.get_by_text("将新建3栋楼、150套住房").wait_for()
    press(page, "导入")

    press(page, "下一步：部门")
    press(page, "部门和分工已核对")

    page.get_by_label("工作人员名单").set_input_files(new.file("人员.csv", STAFF.encode("utf-8-sig")))
    press(page, "导入5人")
    page.get_by_role("button", name="打印5张邀请单").wait_for()
    slips = page.locator(".invitation-slips section").all()
    links = {each.locator("strong").text_content(): each.locator(".link").text_content() for each in slips}
    page.get_by_text("没有网格员的网格").click()
    page.get_by_text("锦绣社区第二网格、望江社区第一网格").wait_for()
    check(page)

    press(page, "下一步：网格边界")
    page.get_by_label("边界文件").set_input_files(new.file("边界.zip", zipped_shapefile(GRIDS)))
    page.get_by_text("对应上2个社区、3个网格").wait_for()
    press(page, "保存边界")

    press(page, "下一步：工作日历")
    page.get_by_label("工作时间", exact=True).fill("9：00-12：00，13：30-17：00")
    page.get_by_text("改动还没有保存").wait_for()
    press(page, "保存")
    page.get_by_text("09:00-12:00,13:30-17:00").wait_for()
    press(page, "工作时间和节假日已核对")
    page.get_by_role("heading", name="没有短信时").wait_for()
    check(page)
    press(page, "暂时不用短信")
    page.get_by_text("还没有存在别的机器上的备份。").wait_for()
    with sftp_server(new.folder) as server:
        far = f"{server}{new.folder}/far away"
        access = ("--keys", f"{far}/keys", "--ssh-key", str(new.folder / "first"))
        new.run("backup", "setup", f"{far}/repository", *access)
    page.get_by_text("共9步，已完成9步").wait_for()
    press(page, "回到总览")
    page.get_by_text(f"邀请单印的是本机地址 {new.base}").wait_for()
    page.get_by_text("登记第一件事").wait_for()
    return links


def join(new: NewDistrict, link: str, path: str = "/desk") -> Page:
    """Choose a password by the link on a slip, and go to a desk."""
    page = new.open(link)
    page.get_by_label("新密码").fill(PASSWORD)
    press(page, "设置并登录")
    page.get_by_role("navigation").first.wait_for()
    page.goto(f"{new.base}{path}")
    return page


def take_up(page: Page) -> None:
    """Open the only case of a desk's list."""
    page.locator(".queue li", has_text=LAMP[:8]).get_by_role("button").click()
    page.locator("article").get_by_text(LAMP[:8]).first.wait_for()


def go_round(new: NewDistrict, links: dict[str, str]) -> str:
    """Take a call, and have everybody do their step; return the case's number."""
    photo = new.file("lamp.jpg", a_photo("yellow"))
    clerk = join(new, links["feng"], "/desk/window")
    clerk.get_by_label("对方的电话").fill("14409990000")
    clerk.get_by_label("怎么称呼").fill("王女士")
    clerk.get_by_label("反映什么问题").fill(LAMP)
    for field, typed in (("#place", "示例花园1期1号楼"), ("#category", "路灯")):
        clerk.locator(field).click()
        clerk.get_by_role("dialog").get_by_role("combobox").fill(typed)
        clerk.get_by_role("option", name=typed).first.click()
    press(clerk, "登记并上报")
    expect(clerk.locator("#matter")).to_contain_text("已上报，编号")
    number = re.search(r"\d{6}-[\d-]+", clerk.get_by_text("已上报，编号").inner_text()).group()

    officer = join(new, links["chu"])
    take_up(officer)
    officer.locator("article").get_by_role("button", name="签收").click()
    officer.locator("article").get_by_role("button", name="办结").click()
    officer.locator("form input[type=file]").set_input_files(photo)
    officer.get_by_label("处置结果").fill("灯泡和线路都已更换，现场试灯正常。")
    officer.get_by_text("电话", exact=True).click()
    officer.locator("form button.main").click()

    worker = join(new, links["zheng"])
    take_up(worker)
    worker.keyboard.press("y")
    worker.locator("form input[type=file]").set_input_files(photo)
    worker.get_by_label("位置对不上的原因").fill("昨晚路过时看到路灯已经亮了。")
    worker.locator("form button.main").click()

    clerk.goto(f"{new.base}/desk")
    take_up(clerk)
    clerk.keyboard.press("t")
    clerk.get_by_role("link", name="14409990000").wait_for()
    clerk.keyboard.press("5")
    clerk.get_by_text("已结案").first.wait_for()

    archivist = join(new, links["wu.shili"])
    archivist.locator(".queue li").get_by_role("checkbox").check()
    archivist.once("dialog", lambda question: question.accept())
    archivist.locator("button.main:visible", has_text="归档").first.click()
    archivist.get_by_text("已归档1件").wait_for()
    return number


def public_pages(base: str) -> Iterator[tuple[str, str]]:
    """Yield every page and file that the public site links to."""
    seen, waiting = set(), ["/public/"]
    while waiting:
        if (path := waiting.pop()) not in seen:
            seen.add(path)
            text = requests.get(base + path, timeout=60).content.decode(errors="replace")
            waiting += re.findall(r'href="(/public/[^"#?]*)"', text)
            yield path, text


def published(new: NewDistrict) -> Iterator[tuple[str, str]]:
    """Yield the signed files from which anyone recomputes the figures."""
    today, out = datetime.now(SHANGHAI).date(), new.folder / "published"
    period = ("--from", str(today - timedelta(days=1)), "--to", str(today + timedelta(days=1)))
    new.run("publish", *period, "--out", str(out))
    yield from ((each.name, each.read_text(encoding="utf-8")) for each in out.iterdir())


def exported(new: NewDistrict, page: Page) -> str:
    """Return an export of all cases."""
    headers = {"Idempotency-Key": str(uuid4()), "Origin": new.base}
    asked = page.request.post(f"{new.base}/api/v1/exports", data={}, headers=headers)
    address = f"{new.base}/api/v1/exports/{asked.json()['export_id']}/file"
    return eventually(lambda: page.request.get(address), lambda answer: answer.ok).text()


def traces_of_the_demo() -> re.Pattern[str]:
    with (REPOSITORY / "services/registry/data/places.csv").open(encoding="utf-8") as file:
        names = {
            row["zh"].removesuffix("(虚构)") for row in csv.DictReader(file) if row["tier"] == "community"
        }
    return re.compile("|".join(["140303", "矿区", "Mining District", "阳泉", "四矿", "虚构", *names]))


def test_a_district_goes_live_and_archives_its_first_case(new: NewDistrict) -> None:
    administrator = sign_in_first(new)
    links = go_live(new, administrator)
    number = go_round(new, links)
    assert number.startswith(f"{CODE}-")
    administrator.reload()
    administrator.get_by_role("heading", name="已经开通").wait_for()

    dispatcher = join(new, links["zhou"], "/desk/cases")
    dispatcher.get_by_role("link", name=LAMP[:8]).click()
    expect(dispatcher.locator("article").first).to_contain_text("已归档")
    head = eventually(lambda: requests.get(f"{new.base}/api/v1/archive/log", timeout=60), lambda it: it.ok)
    assert head.json()["district"] == CODE

    texts = [*new.shown(), *public_pages(new.base), ("head", head.text), *published(new)]
    texts += [(path, dispatcher.request.get(f"{new.base}/api/v1{path}").text()) for path in ELSEWHERE]
    texts.append(("export", exported(new, dispatcher)))
    assert number in texts[-1][1]
    assert any(number in text for _, text in texts)
    assert NAME in dict(texts)["/public/"]
    demo = traces_of_the_demo()
    assert {address: found for address, text in texts if (found := demo.findall(text))} == {}
