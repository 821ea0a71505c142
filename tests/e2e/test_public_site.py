"""The public site on a phone and a desk: no barriers, no scripts, and every link leads somewhere."""

import pytest

from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.phone import Handset, check_by_axe

pytestmark = pytest.mark.extended

SIZES = ({"width": 390, "height": 844}, {"width": 1440, "height": 900})
PAGES = ("/", "/figures", "/decisions", "/notices", "/data")


@pytest.mark.parametrize("language", ["zh", "en"])
def test_the_public_site_has_no_barriers(district: District, phone: Handset, language: str) -> None:
    page = phone.context.new_page()
    for path in PAGES:
        page.goto(f"{district.base}/public{path}?lang={language}")
        assert page.locator("script").count() == 0
        for size in SIZES:
            page.set_viewport_size(size)
            assert not page.evaluate("document.documentElement.scrollWidth > innerWidth"), path
            check_by_axe(page)


def test_every_link_of_the_public_site_leads_somewhere(district: District, phone: Handset) -> None:
    page = phone.context.new_page()
    found = set()
    for path in PAGES:
        page.goto(f"{district.base}/public{path}")
        found.update(page.eval_on_selector_all("main a", "links => links.map(each => each.href)"))
    answers = {link: http_client.get(link, headers={"Accept": "text/html"}).status_code for link in found}
    assert {link: status for link, status in answers.items() if status != 200} == {}
    assert any("/public/" in link for link in found)
