"""A community whose households have phones: each a window of one browser, with the session of its owner."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from playwright.sync_api import Browser, Page

from tests.e2e.district import Person
from tests.e2e.neighbourhood import Neighbourhood
from tests.e2e.neighbours import all_signed_in
from tests.e2e.phone import Handset, handset
from tests.support import clock


class Estate(Neighbourhood):
    """Residents with a phone each, and their committee."""

    def __init__(self, district: Any, browser: Browser, residents: list[Person]) -> None:
        super().__init__(district, residents)
        self.browser = browser
        self.windows = ExitStack()
        self._phones: list[Handset] = []

    def phone_of(self, owner: Person) -> Handset:
        """Return the phone of somebody who is signed in."""
        phone = handset(self.browser, self.district.base, service_workers="block")
        self.windows.enter_context(phone)
        phone.use_session(owner.token)
        phone.context.new_page()
        return phone

    def open(self, path: str, phones: int = 1) -> list[Page]:
        """Open a page on the phones of the first so many residents at the same time."""
        self._phones += map(self.phone_of, self.residents[len(self._phones) : phones])
        pages = [each.context.pages[0] for each in self._phones[:phones]]
        for page in pages:
            page.goto(f"{self.district.base}{path}", wait_until="commit")
        return pages


@contextmanager
def estate(district: Any, browser: Browser, numbers: list[str]) -> Iterator[Estate]:
    """Give those with these numbers a phone; the cell is on real time again afterwards."""
    people = Estate(district, browser, all_signed_in(district, numbers))
    with people.windows:
        yield people
    clock.reset(district)


def choose(page: Page, choice: str) -> None:
    """Fill in a ballot, up to its last button."""
    page.get_by_text(choice, exact=True).click()
    page.get_by_role("button", name="下一步").click()
