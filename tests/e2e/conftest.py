"""The district that the tests speak to: a running cell, and its people signed in."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from uuid import UUID

import pytest
from click.testing import CliRunner
from playwright.sync_api import Browser, Page
from qiaotou_department import Contact, steps
from qiaotou_department.department import Department
from qiaotou_department.settings import Settings

from ops.cell import Cell
from ops.cli import main
from tests.e2e.desk import open_desk
from tests.e2e.district import Document, Person, a_photo, eventually, new_session
from tests.e2e.phone import Handset, handset
from tests.support.cells import RunningCell

SitDown = Callable[[str, str], Page]


class District(RunningCell):
    """A running cell with its people."""

    def __init__(self, cell: Cell, folder: Path) -> None:
        super().__init__(cell)
        self._people: dict[str, Person] = {}
        self._document = Document()
        self.photo = folder / "after.jpg"
        self.photo.write_bytes(a_photo("yellow"))

    def person(self, login: str) -> Person:
        """Return somebody who is signed in, once for the whole run."""
        if login not in self._people:
            self._people[login] = Person(self.base, new_session(self.base, login), self._document)
        return self._people[login]

    def issue_open311_key(self, program: str) -> str:
        """Give a program a key, as an operator does."""
        printed = CliRunner().invoke(main, ["open311", "--cell", str(self.cell.folder), "issue", program])
        assert printed.exit_code == 0, printed.output
        return printed.output.strip()

    def handle(self, code: str, case_id: str) -> None:
        """Have a department sign and complete its order for a case."""
        department = Department(Settings.from_env(self.department(code)))
        orders = eventually(
            lambda: [each for each in department.api.orders(state="offered") if each["case_id"] == case_id],
            lambda found: len(found) == 1,
        )
        order_id = UUID(orders[0]["order_id"])
        assert steps.sign(department, order_id, timeout_s=60).taken
        done = steps.complete(
            department,
            order_id,
            text="灯泡已更换, 路灯恢复照明。",
            photos=[self.photo],
            papers=[],
            contact=Contact(channel="phone"),
            timeout_s=60,
        )
        assert done.taken


@pytest.fixture(scope="session")
def district(running_cell: RunningCell, tmp_path_factory: pytest.TempPathFactory) -> District:
    """Everybody of the running cell."""
    shared = District(running_cell.cell, tmp_path_factory.mktemp("photos"))
    shared.keeps_real_time = True
    return shared


@pytest.fixture
def sit_down(district: District, browser: Browser) -> Iterator[SitDown]:
    """Open a page of the desk for somebody, in a window of their own."""
    with ExitStack() as desks:
        yield lambda login, path: desks.enter_context(open_desk(browser, district.base, login, path))


@pytest.fixture
def phone(district: District, browser: Browser) -> Iterator[Handset]:
    """A new phone without a service worker, which would fetch the whole client."""
    with handset(browser, district.base, service_workers="block") as new:
        yield new


@pytest.fixture
def triage(sit_down: SitDown) -> Page:
    """The triage desk, opened by a dispatcher."""
    return sit_down("dispatcher", "/desk#triage")
