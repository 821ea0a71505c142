"""A clerk imports a file in the web client: checks it, takes the right rows, and gets the others back."""

from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from random import randrange
from uuid import uuid4

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.e2e.conftest import District
from tests.e2e.desk import check, open_desk, open_tab, search
from tests.e2e.phone import show_as
from tests.support.ledger import HEADINGS, untidy_ledger

pytestmark = pytest.mark.extended

HOME = "c02-g03-s21-d5-h502"
# Children: no roll that another test asks for counts them. The next run in a cell brings others.
RIGHT, WRONG = f"诸葛{uuid4().hex[:6]}", "诸葛小满"
BORN = date(2012, 1, 1) + timedelta(days=randrange(2000))
ROWS = (
    "三号楼儿童登记表",
    "户编码,与户主关系,姓名,出生日期,电话,民族",
    f"{HOME},其他,{RIGHT},{BORN},12087650002,汉族",
    f"{HOME},其他,{WRONG},2019年春,12087650002,汉族",
)
LONG = 5_000


@pytest.fixture(scope="module")
def desk(district: District, browser: Browser) -> Iterator[Page]:
    """Give the page that imports files, opened by a clerk."""
    with open_desk(browser, district.base, "clerk-c02", "/desk/imports") as page:
        yield page


def check_file(desk: Page, rows: Iterable[str]) -> None:
    """Choose a file, and have it checked."""
    content = "\r\n".join(rows).encode("gb18030")
    file = {"name": "儿童.csv", "mimeType": "text/csv", "buffer": content}
    desk.get_by_label("文件", exact=True).set_input_files([file])


def in_both_languages(desk: Page) -> None:
    """Check a page in English and in Chinese. It shows the same import again each time."""
    for language in ("en", "zh-CN"):
        show_as(desk, language, elder=False)
        desk.reload()
        desk.locator(f"html[lang={language}] main .flow").wait_for()
        check(desk)


def names_at_home(district: District) -> list[str]:
    found = district.person("clerk-c02").post("/people/search", {"name": RIGHT}).json()["items"]
    return [each["name"] for each in found]


def test_the_right_row_is_imported_and_the_wrong_one_comes_back(district: District, desk: Page) -> None:
    in_both_languages(desk)
    check_file(desk, ROWS)
    desk.get_by_role("heading", name="已检查，1行有错误").wait_for()
    expect(desk.get_by_role("row", name=f"第4行 {WRONG}：“2019年春”")).to_be_visible()
    expect(desk.get_by_label("民族")).to_have_value("")
    assert names_at_home(district) == []

    desk.get_by_role("button", name="只导入正确的1行").click()
    desk.get_by_role("heading", name="已导入，1行除外").wait_for()
    assert names_at_home(district) == ["诸*"]
    in_both_languages(desk)

    with desk.expect_download() as download:
        desk.get_by_role("link", name="下载有错误的行").click()
    returned = download.value.path().read_text("utf-8-sig")
    assert WRONG in returned
    assert RIGHT not in returned


def test_whoever_leaves_finds_the_file_again(desk: Page) -> None:
    check_file(desk, [*ROWS[:2], *ROWS[3:] * LONG])
    desk.get_by_role("progressbar").wait_for()
    check(desk)
    search(desk, RIGHT)
    desk.get_by_role("option", name=RIGHT).first.click()
    desk.get_by_role("heading", name="登记内容").wait_for()
    open_tab(desk, "设置", "导入")
    desk.get_by_role("heading", name=f"已检查，{LONG}行有错误").wait_for()
    check(desk)


def test_an_operator_sees_which_buildings_a_roster_would_add(district: District, browser: Browser) -> None:
    roster = (
        "社区,网格,住址,姓名,出生日期,电话",
        f"桥头,1,示例花园三栋2单元101,诸葛小寒,{BORN},12087650003",
        f"桥头,1,示例花圆4-1-101,诸葛大寒,{BORN},12087650003",
        f"段南沟,,四矿小区3号楼101,诸葛立春,{BORN},12087650003",
    )
    with open_desk(browser, district.base, "operator", "/desk/imports") as page:
        check_file(page, roster)
        page.get_by_role("heading", name="将新建2栋楼、2套住房").wait_for()
        expect(page.get_by_role("row", name="与“示例花园”相似")).to_contain_text("示例花圆4号楼")
        expect(page.get_by_role("row", name="第4行 诸葛立春")).to_contain_text("缺少单元")
        check(page)


def test_a_predecessors_untidy_ledger_gets_in_sheet_by_sheet(desk: Page) -> None:
    desk.reload()
    desk.get_by_label("哪个网格的台账").select_option("c02-g03")
    desk.get_by_label("文件", exact=True).set_input_files(
        {"name": "台账.xlsx", "mimeType": "application/zip", "buffer": untidy_ledger()}
    )
    desk.get_by_text("请在下面选出哪一列是“姓名”和“住址”").wait_for()
    for field, heading in HEADINGS.items():
        desk.get_by_label(heading, exact=True).select_option(field)
    desk.get_by_label("第5行 司马春：“父亲已故”").check()
    check(desk)
    desk.get_by_role("button", name="确认并重新检查").click()
    desk.locator(".result").get_by_role("button", name="导入", exact=True).click()
    desk.get_by_role("heading", name="已新建1栋楼、3套住房").wait_for()
    expect(desk.locator(".result .counts")).to_contain_text("新登记2标为空置1")

    desk.get_by_label("工作表").select_option(label="西院")
    desk.locator(".result").get_by_role("button", name="导入", exact=True).click()
    desk.get_by_role("heading", name="已新建1栋楼、1套住房").wait_for()


def test_swapped_columns_and_two_phones_are_settled_in_the_preview(
    district: District, browser: Browser
) -> None:
    names = [f"上官{first}{second}" for first in "春夏秋冬东南西北" for second in "松竹梅兰菊桂荷柳"]
    phones = [f"120876510{at:02}" for at in range(len(names))]
    phones[1] += "/12087652000"
    roster = [
        "网格,住址,姓名,出生日期,电话,是否独居",
        *(
            f"1,对调里1-1-{101 + at // 2},{phone},2014-05-17,{name},{'是' if at in {2, 4} else ''}"
            for at, (name, phone) in enumerate(zip(names, phones, strict=True))
        ),
    ]
    with open_desk(browser, district.base, "clerk-c02", "/desk/imports") as page:
        check_file(page, roster)
        page.get_by_text("“电话”一列填的像是姓名").wait_for()
        check(page)
        page.get_by_role("button", name="按内容调整各列").click()
        page.get_by_text("第二个", exact=True).click()
        check(page)
        page.get_by_role("button", name="确认并重新检查").click()
        expect(page.get_by_role("row", name="120****2000")).to_contain_text("紧急联系电话：120****1001")
        page.get_by_role("button", name="下一页").click()
        page.get_by_text("第51至64条，共64条").wait_for()
