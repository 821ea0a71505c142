"""Staff sign in through the identity provider of the district, in a real browser."""

import threading
from collections.abc import Iterator
from typing import NamedTuple

import pytest
from axe_playwright_python.sync_playwright import Axe
from msgspec.structs import replace
from playwright.sync_api import Browser, Page
from werkzeug.serving import WSGIRequestHandler, make_server

from chassis.rpc_client import RemoteRefusal
from contracts.registry.views.accounts import AccountView, DemoLogins
from tests.component.gateway.cell import Cell, an_account
from tests.component.gateway.test_desk_security import lock_in
from tests.e2e.phone import SIZE, TABLET, handset
from tests.support.identity_provider import identity_provider

pytestmark = pytest.mark.extended

SUBJECT = "248289761001"
BUTTON = "用统一身份认证登录"
ACCOUNT = an_account("grid_worker", community="c01", grid="c01-g01", name="张三")
FOUND = AccountView(
    account_id=ACCOUNT.account_id,  # type: ignore[arg-type]
    login="zhang.san",
    display_name=ACCOUNT.display_name,
    roles=ACCOUNT.roles,
    community=ACCOUNT.community,
    grid=ACCOUNT.grid,
    department=None,
)


class Served(NamedTuple):
    """A gateway with a provider, and its address."""

    cell: Cell
    base: str


class Quiet(WSGIRequestHandler):
    def log(self, *_: object) -> None:
        pass


@pytest.fixture(scope="module")
def served(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Served]:
    with identity_provider({"sub": SUBJECT, "preferred_username": "zhang.san"}) as provider:
        cell = Cell(tmp_path_factory.mktemp("gateway"), **provider.settings)
        cell.rpc.tell("registry", "demo_logins", DemoLogins(items=()))
        server = make_server("127.0.0.1", 0, cell.app, threaded=True, request_handler=Quiet)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield Served(cell, f"http://127.0.0.1:{server.server_port}")
        server.shutdown()
        server.server_close()


@pytest.fixture
def page(browser: Browser, served: Served, request: pytest.FixtureRequest) -> Iterator[Page]:
    """Give the page where staff sign in."""
    phone = handset(browser, served.base, viewport=getattr(request, "param", SIZE))
    opened = phone.open()
    opened.get_by_text("工作人员", exact=True).click()
    opened.get_by_role("button", name=BUTTON).wait_for()
    yield opened
    phone.context.close()


def sign_in(page: Page) -> None:
    page.get_by_role("button", name=BUTTON).click()
    page.get_by_role("button", name=SUBJECT).first.click()


def check(page: Page) -> None:
    """Check that a screen has no barriers, and is not wider than the window."""
    assert not page.evaluate("() => document.documentElement.scrollWidth > innerWidth")
    found = Axe().run(page)
    assert found.violations_count == 0, found.generate_report()


@pytest.mark.parametrize("page", [SIZE, TABLET], ids=["360", "768"], indirect=True)
def test_staff_sign_in_by_the_district_and_out_here(page: Page, served: Served) -> None:
    served.cell.rpc.tell("registry", "sign_in_by_provider", FOUND)
    check(page)
    sign_in(page)
    page.get_by_role("navigation").wait_for()
    assert page.url == f"{served.base}/"
    page.goto(f"{served.base}/me")
    page.get_by_role("button", name="退出登录", exact=True).click()
    page.get_by_role("button", name=BUTTON).wait_for()
    assert page.evaluate("() => fetch('/api/v1/me').then(answer => answer.status)") == 401


def test_the_provider_unlocks_a_desk_and_leads_back_to_its_page(page: Page, served: Served) -> None:
    served.cell.session_rows.kept.clear()
    served.cell.rpc.tell("registry", "sign_in_by_provider", replace(FOUND, roles=("inspector",)))
    sign_in(page)
    page.get_by_role("navigation").wait_for()
    page.goto("about:blank")
    lock_in(served.cell, 0)
    page.goto(f"{served.base}/desk/sign-ins")
    page.get_by_text("工作台已锁定").wait_for()
    sign_in(page)
    page.get_by_role("cell", name="统一身份认证").first.wait_for()


def test_who_has_an_app_here_is_asked_for_its_code(page: Page, served: Served) -> None:
    served.cell.rpc.tell("registry", "sign_in_by_provider", RemoteRefusal("code_needed"))
    sign_in(page)
    page.get_by_label("验证码").fill("042137")
    check(page)
    served.cell.rpc.tell("registry", "sign_in_by_provider", FOUND)
    page.get_by_role("button", name="登录").click()
    page.get_by_role("navigation").wait_for()


def test_whom_nobody_has_invited_reads_whom_to_ask(page: Page, served: Served) -> None:
    served.cell.rpc.tell("registry", "sign_in_by_provider", RemoteRefusal("no_account"))
    sign_in(page)
    assert "请联系本区运维人员开通" in page.get_by_role("alert").inner_text()
    assert page.url == f"{served.base}/signed-in"
    check(page)
    page.get_by_text("返回登录").click()
    page.get_by_role("button", name=BUTTON).wait_for()


def test_who_gives_up_at_the_provider_can_start_again(page: Page) -> None:
    page.get_by_role("button", name=BUTTON).click()
    page.get_by_role("button", name="Deny").click()
    page.get_by_text("登录没有完成").wait_for()
