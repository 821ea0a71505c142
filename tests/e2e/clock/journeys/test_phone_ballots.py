"""A resident votes on the phone, whose battery is empty just then, and later finds the ballot counted."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Playwright

from tests.e2e.conftest import District
from tests.e2e.deciding import drafted, listed, opened
from tests.e2e.district import eventually
from tests.e2e.neighbourhood import GRID, Neighbourhood, made, state_when
from tests.e2e.neighbours import heads_of, sign_in_by_code
from tests.e2e.phone import KillablePhone, has_no_barriers
from tests.support import clock
from tests.support.traces import Trace

pytestmark = pytest.mark.slow


@pytest.fixture
def people(district: District) -> Iterator[Neighbourhood]:
    yield Neighbourhood(district, [])
    clock.reset(district)


@pytest.fixture
def phone(district: District, playwright: Playwright, tmp_path: Path) -> Iterator[KillablePhone]:
    phone = KillablePhone(playwright, district.base, tmp_path / "phone")
    yield phone
    phone.context.close()


def test_a_ballot_outlives_the_phone_that_dies_while_sending_it(
    people: Neighbourhood, phone: KillablePhone
) -> None:
    vote = drafted(people)
    listed(people, vote)
    opened(people, vote)
    (number,) = heads_of(GRID, at_most=1)
    sign_in_by_code(phone, people.district, number)
    page = phone.context.pages[0]
    page.get_by_role("link", name="去投票").first.click()
    page.get_by_text("同意", exact=True).click()
    has_no_barriers(page)
    page.get_by_role("button", name="下一步").click()
    has_no_barriers(page)
    with page.expect_request("**/ballots"):
        page.get_by_role("button", name="投出").click()
    # Chromium writes a new cookie only after half a minute.
    session = phone.context.cookies()
    phone.kill()

    phone.start()
    phone.context.add_cookies(session)
    page = phone.open(vote)
    page.locator("summary").click()
    receipt = page.locator("code").inner_text()
    has_no_barriers(page)
    people.pass_days(1)
    state_when(people, vote, "closed")
    made(people.committee, f"{vote}/count", {})
    made(people.committee, f"{vote}/count/end", {})
    bundle = eventually(lambda: people.committee.get(f"{vote}/bundle"), lambda answer: answer.ok)
    page = phone.open(vote)
    page.get_by_role("button", name="核对我的选票").click()
    page.get_by_text("您的选票算进去了").wait_for()
    has_no_barriers(page)
    assert [Trace(each).receipt for each in bundle.json()["ballots"]] == [receipt]
