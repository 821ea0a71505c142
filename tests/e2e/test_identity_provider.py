"""Staff sign in through the identity provider of the district, with everything that a cell consists of."""

import shutil
from collections.abc import Iterator
from datetime import UTC, datetime
from uuid import uuid4

import msgspec
import pyotp
import pytest
from playwright.sync_api import Browser, Page

from ops.ports import pick_free
from ops.program import RunningProgram
from ops.runtime.processes import build_applications
from ops.waiting import wait_until
from tests.e2e.conftest import District
from tests.e2e.district import WORKER
from tests.e2e.phone import Handset, handset
from tests.support.identity_provider import identity_provider, is_up

pytestmark = pytest.mark.extended

STAFF, STRANGER, CAREFUL = "248289761001", "248289761002", "248289761003"
# Who has an authenticator app here; nobody has used this login in the cell before.
CAREFUL_LOGIN, PASSWORD = f"wang.{uuid4().hex[:8]}", "a sentence that nobody guesses"
BUTTON = "用统一身份认证登录"


@pytest.fixture(scope="module")
def base(district: District, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Run a second gateway of the cell, which knows a provider; return its address."""
    folder, port = tmp_path_factory.mktemp("gateway"), pick_free()
    people = {STAFF: WORKER, STRANGER: "nobody", CAREFUL: CAREFUL_LOGIN}
    claims = ({"sub": subject, "preferred_username": login} for subject, login in people.items())
    with identity_provider(*claims) as provider:
        programs = build_applications(district.cell, district.servers, mode="test")
        gateway = next(each for each in programs if each.name == "gateway")
        told = {f"QIAOTOU_{name.upper()}": value for name, value in provider.settings.items()} | {
            "QIAOTOU_HTTP_BIND": f"127.0.0.1:{port}",
            "QIAOTOU_METRICS_PORT": str(pick_free()),
            "QIAOTOU_MEDIA_DIR": str(folder / "media"),
        }
        program = msgspec.structs.replace(gateway, environment=gateway.environment | told)
        running = RunningProgram(program, folder / "gateway.log")
        try:
            address = f"http://127.0.0.1:{port}"
            assert wait_until(lambda: is_up(f"{address}/api/v1/healthz"), seconds=60), running.log.read_text()
            yield address
        finally:
            running.stop()
            shutil.rmtree(folder)


@pytest.fixture
def phone(browser: Browser, base: str) -> Iterator[Handset]:
    """A phone at the gateway that knows the provider."""
    with handset(browser, base) as new:
        yield new


@pytest.fixture
def app(district: District) -> pyotp.TOTP:
    """Invite somebody who sets up an authenticator app."""
    operator = district.person("operator")
    asked = {
        "login": CAREFUL_LOGIN,
        "display_name": "王芳",
        "appointments": [{"roles": ["clerk"], "community": "c01"}],
    }
    link = operator.post("/accounts", asked).json()["invitation"]["link"]
    token = link.partition("#")[2]
    assert operator.post("/invitations/accept", {"token": token, "password": PASSWORD}).ok
    who = {"login": CAREFUL_LOGIN, "password": PASSWORD}
    made = pyotp.TOTP(operator.post("/second-factor", who).json()["secret"])
    assert operator.post("/second-factor/accept", {**who, "code": made.now()}).ok
    return made


def sign_in(page: Page, subject: str) -> None:
    """Choose the provider, and a person there."""
    page.get_by_text("工作人员", exact=True).click()
    page.get_by_role("button", name=BUTTON).click()
    page.get_by_role("button", name=subject).click()


def test_staff_sign_in_by_the_district_and_out_here(phone: Handset) -> None:
    page = phone.open()
    sign_in(page, STAFF)
    page.get_by_role("navigation").wait_for()
    phone.open("/me")
    page.get_by_role("button", name="退出登录", exact=True).click()
    page.get_by_role("button", name=BUTTON).wait_for()
    assert page.evaluate("() => fetch('/api/v1/me').then(answer => answer.status)") == 401


def test_who_has_an_app_here_is_asked_for_its_code(phone: Handset, app: pyotp.TOTP) -> None:
    page = phone.open()
    sign_in(page, CAREFUL)
    page.get_by_label("验证码").fill("000000")
    page.get_by_role("button", name="登录").click()
    page.get_by_text("请输入应用显示的下一个验证码").wait_for()
    page.get_by_label("验证码").fill(app.at(datetime.now(UTC), counter_offset=1))
    page.get_by_role("button", name="登录").click()
    page.get_by_role("navigation").wait_for()


def test_whom_nobody_has_invited_reads_whom_to_ask(phone: Handset) -> None:
    page = phone.open()
    sign_in(page, STRANGER)
    assert "请联系本区运维人员开通" in page.get_by_role("alert").inner_text()


def test_where_there_is_no_provider_there_is_no_button(phone: Handset, district: District) -> None:
    page = phone.context.new_page()
    with page.expect_response("**/sessions/provider"):
        page.goto(district.base)
    page.get_by_text("工作人员", exact=True).click()
    page.locator("#login").wait_for()
    assert page.get_by_role("button", name=BUTTON).count() == 0
