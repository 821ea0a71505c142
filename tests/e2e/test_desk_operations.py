"""Operators see at a glance what is wrong with the system, which part of it, since when, and what to do."""

from collections.abc import Iterator
from typing import ClassVar

import amqp
import msgspec
import pytest
from playwright.sync_api import Page, expect

from contracts.naming import name_department_queue, name_inbox_queue
from ops.parked.message import MessageFilter
from ops.parked.unhandled import UnhandledMessages, open_unhandled_messages
from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import DESK, check
from tests.e2e.district import a_report, eventually
from tests.e2e.phone import SIZE, show_as
from tests.support.messages import an_event
from tests.support.servers import connect

pytestmark = pytest.mark.extended

DEPARTMENT = "ZRZ"
NAMES = {"zh-CN": "自然资源局", "en": "Natural resources, planning"}
ADVICE = {"zh-CN": "请给这个部门打电话", "en": "Call the department"}
SIZES = {"zh-CN": DESK, "en": SIZE}
SINCE = {"zh-CN": "起", "en": "since"}


class Unreadable(msgspec.Struct):
    """A message of registry that nobody can read."""

    type: ClassVar[str] = "registry.place.defined.v1"
    lamp: int = 7


@pytest.fixture
def parked(district: District) -> Iterator[UnhandledMessages]:
    """The unhandled messages: during the test there is one that intake cannot read."""
    message = an_event(Unreadable(), subject="lamp 7", sequence=1, source="works")
    with connect(district.amqp()) as connection:
        connection.channel().basic_publish(amqp.Message(message.body), "", name_inbox_queue("intake", 0))
    unhandled = open_unhandled_messages(district.cell)
    [found] = eventually(lambda: unhandled.all(MessageFilter(aggregate="lamp 7")), bool)
    yield unhandled
    unhandled.skip(found.key, by="a test", because="it ends")


@pytest.fixture
def queue(district: District) -> Iterator[str]:
    """The queue of a department, with an order."""
    name = name_department_queue(DEPARTMENT)
    with connect(district.amqp()) as connection:
        connection.channel().basic_publish(amqp.Message(b"{}"), "", name)
        yield name
        connection.channel().queue_purge(name)


def problem(page: Page, text: str) -> str:
    """Wait for a problem about something, and return all that is said of it."""
    found = page.locator(".problems > li").filter(has_text=text)
    found.wait_for()
    return found.inner_text()


def test_a_department_that_stops_reading_is_named_with_the_time_and_what_to_do(
    district: District, sit_down: SitDown, queue: str
) -> None:
    """Seen failing: without `DepartmentReadsNothing` in `checks.yml`."""
    page = sit_down("operator", "/desk/operations")
    with connect(district.amqp()) as software:
        software.channel().basic_consume(queue, callback=lambda _: None)
        page.get_by_role("row", name=NAMES["zh-CN"]).get_by_text("已连接").wait_for()
        expect(page.locator(".problems > li").filter(has_text=NAMES["zh-CN"])).to_have_count(0)
    for language, name in NAMES.items():
        show_as(page, language, elder=False)
        page.reload()
        said = problem(page, name)
        assert SINCE[language] in said
        assert ADVICE[language] in said
        page.set_viewport_size(SIZES[language])
        check(page)
    page.get_by_role("button", name="Runbook").first.click()
    page.get_by_role("heading", name="What to do").wait_for()
    check(page)


def test_an_operator_sees_which_services_a_case_went_through(district: District, sit_down: SitDown) -> None:
    """Seen failing: without the answers of the services about what they have received."""
    case = district.person("resident").post("/cases", a_report()).json()
    page = sit_down("operator", "/desk/operations")
    page.get_by_label("案件编号").fill(case["number"])
    show = page.get_by_role("button", name="查看")
    reported = page.get_by_role("listitem").filter(has_text="intake.case.reported.v1").first

    def shown() -> str:
        show.click()
        return reported.inner_text()

    said = eventually(shown, lambda text: text.count("后已处理") == 3)
    assert all(service in said for service in ("工单", "议事和表决", "通知"))
    page.set_viewport_size(SIZE)
    check(page)


def test_a_parked_message_is_handled_again(parked: UnhandledMessages, sit_down: SitDown) -> None:
    page = sit_down("operator", "/desk/operations")
    row = page.get_by_role("listitem").filter(has_text=Unreadable.type)
    row.get_by_text("程序读不懂它").wait_for()
    row.get_by_role("button", name="重新处理").click()
    page.get_by_label("修复了什么").fill("已升级程序")
    check(page)
    page.get_by_role("dialog").get_by_role("button", name="重新处理").click()
    page.get_by_text("已交给程序重新处理").wait_for()
    # Nothing was repaired, so it is parked again.
    row.get_by_text("程序读不懂它").wait_for()
    row.get_by_role("button", name="重新处理").wait_for()
    assert parked.history()[-1].because == "已升级程序"


def test_a_check_without_an_alert_does_not_claim_a_fault(sit_down: SitDown) -> None:
    page = sit_down("operator", "/desk/operations")
    page.get_by_role("listitem").filter(has_text="网站证书有效期").get_by_text("没有告警").wait_for()
    expect(page.get_by_text("网站证书快到期了")).to_have_count(0)
