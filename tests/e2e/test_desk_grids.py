"""Staff see who is in charge of each grid, and operators arrange who stands in."""

from random import choice
from uuid import uuid4

import pytest

from tests.e2e.conftest import District, SitDown
from tests.e2e.desk import check
from tests.e2e.phone import show_as

pytestmark = pytest.mark.extended

GRID = "c03-g08"
OWN, COVERED = "和平里第八网格", "和平里第九网格"
OWN_IN = {"zh-CN": OWN, "en": "Hepingli grid 8"}


def a_worker(district: District) -> str:
    """Invite a grid worker; return the name."""
    name = "赵" + "".join(choice("秀英志强丽华建国晓燕春梅海涛玉兰文斌") for _ in range(2))
    appointment = {"roles": ["grid_worker"], "community": "c03", "grid": GRID, "first_day": "2026-01-01"}
    body = {"login": f"worker.{uuid4().hex[:8]}", "display_name": name, "appointments": [appointment]}
    answer = district.person("operator").post("/accounts", body)
    assert answer.status_code == 201, answer.text
    return name


def test_a_clerk_arranges_who_looks_after_a_grid_in_an_absence(district: District, sit_down: SitDown) -> None:
    name = a_worker(district)
    page = sit_down("clerk-c03", "/desk/grids")
    own = page.get_by_role("row", name=OWN)
    own.get_by_text(name).wait_for()
    assert "2026年1月1日起" in own.inner_text()
    check(page)
    page.get_by_role("row", name=COVERED).get_by_role("button", name="安排代管").click()
    form = page.get_by_role("dialog")
    form.get_by_label("由谁代管").select_option(label=name)
    form.get_by_label("第一天").fill("2040-07-10")
    form.get_by_label("最后一天").fill("2040-07-20")
    check(page)
    form.get_by_role("button", name="保存").click()
    page.get_by_role("row", name=COVERED).get_by_text(name).wait_for()
    assert "2040年7月10日至2040年7月20日" in page.get_by_role("row", name=COVERED).inner_text()
    page.once("dialog", lambda question: question.accept())
    cover = page.get_by_role("row", name=COVERED).get_by_text(name)
    cover.get_by_role("button", name="结束代管").click()
    cover.wait_for(state="detached")
    page.get_by_role("searchbox").fill("第九网格")
    page.get_by_role("row", name=OWN).wait_for(state="detached")
    page.get_by_role("searchbox").fill("和平里")
    own.wait_for()


@pytest.mark.parametrize(("login", "language"), [("inspector", "en"), ("dispatcher", "zh-CN")])
def test_other_staff_see_who_is_in_charge_and_change_nothing(
    sit_down: SitDown, login: str, language: str
) -> None:
    page = sit_down(login, "/desk/grids")
    show_as(page, language, elder=False)
    page.reload()
    own = page.get_by_role("row", name=OWN_IN[language])
    own.wait_for()
    check(page)
    assert own.get_by_role("button").count() == 0
