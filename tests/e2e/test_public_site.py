"""The public site on a phone and a desk: no barriers, no scripts, and every link leads somewhere."""

from collections.abc import Iterator

import pytest
import requests
from playwright.sync_api import Browser, Playwright

from tests.e2e.conftest import District
from tests.e2e.phone import check_by_axe, launch

pytestmark = pytest.mark.slow

SIZES = ({"width": 390, "height": 844}, {"width": 1440, "height": 900})
PAGES = ("/", "/figures", "/decisions", "/notices", "/data")


@pytest.fixture(scope="module")
def browser(playwright: Playwright) -> Iterator[Browser]:
    """A browser of somebody who has no account."""
    with launch(playwright) as browser:
        yield browser


@pytest.mark.parametrize("language", ["zh", "en"])
def test_the_public_site_has_no_barriers(district: District, browser: Browser, language: str) -> None:
    page = browser.new_page()
    for path in PAGES:
        page.goto(f"{district.base}/public{path}?lang={language}")
        assert page.locator("script").count() == 0
        for size in SIZES:
            page.set_viewport_size(size)
            assert not page.evaluate("document.documentElement.scrollWidth > innerWidth"), path
            check_by_axe(page)


def test_every_link_of_the_public_site_leads_somewhere(district: District, browser: Browser) -> None:
    page = browser.new_page()
    found = set()
    for path in PAGES:
        page.goto(f"{district.base}/public{path}")
        found.update(page.eval_on_selector_all("main a", "links => links.map(each => each.href)"))
    answers = {
        link: requests.get(link, headers={"Accept": "text/html"}, timeout=60).status_code for link in found
    }
    assert {link: status for link, status in answers.items() if status != 200} == {}
    assert any("/public/" in link for link in found)
