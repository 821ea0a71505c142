"""The kindergarten's topic is raised by the committee, heard and reported on, all on screen."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import expect

from tests.e2e.committee import assert_plain, begin
from tests.e2e.conftest import SitDown
from tests.e2e.hearings import REPORT, SPECIALIST, hear
from tests.e2e.neighbours import heads_of, signed_in
from tests.e2e.test_kindergarten import CLERK, COMMITTEE, GRID, Neighbourhood
from tests.support import clock

pytestmark = pytest.mark.slow


@pytest.fixture
def people(district: Any) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [signed_in(district, phone) for phone in heads_of(GRID, at_most=1)])
    clock.reset(district)


def test_a_hearing_is_announced_with_one_form_and_people_without_phones_take_part(
    people: Neighbourhood, sit_down: SitDown, tmp_path: Path
) -> None:
    page = sit_down(COMMITTEE, "/desk/decisions")
    begin(page, "在锅炉房旧址兴办幼儿园", "public_facility")
    hearing = hear(people, page, tmp_path, window=sit_down(CLERK, "/desk/window"))
    expect(page.get_by_role("radio", name="居民会议或代表会议")).to_be_checked()

    page.goto(f"{people.district.base}/public{hearing}")
    page.locator("main summary").click()
    for each in (REPORT, "没有抽签", "签署笔录后补记", "0人拒签，1人签署时不在场"):
        expect(page.locator("main")).to_contain_text(each)
    expect(page.locator("main")).not_to_contain_text(SPECIALIST)
    assert_plain(page)
