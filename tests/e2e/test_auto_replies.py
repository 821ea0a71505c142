"""The departments of a demo answer a visitor's report, and leave alone what somebody else attends to."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from itertools import count
from typing import Any

import pytest

from contracts.naming import name_department_queue
from demo.auto_replies import DELAY_S, AutoReplies
from ops.servers.broker_connection import connect_to_broker
from tests.e2e import http_client
from tests.e2e.conftest import District
from tests.e2e.district import PASSWORD, a_report, a_word, eventually, new_session

pytestmark = pytest.mark.extended

# No other test plays these departments.
LEAD, CO_HANDLER = "YBJ", "TYJ"
REPORTER = "resident"


@contextmanager
def in_browser(district: District, login: str, device: str = "Chrome, Linux") -> Iterator[dict[str, str]]:
    """Sign somebody in as a browser does, and yield the headers of their requests."""
    address = f"{district.base}/api/v1/sessions"
    opened = http_client.post(address, json={"login": login, "password": PASSWORD, "device": device})
    headers = {"Authorization": f"Bearer {opened.json()['token']}"}
    yield headers
    http_client.Client().delete(f"{address}/current", headers=headers).raise_for_status()


class Visit:
    """A visitor's case with an order for two departments."""

    def __init__(self, district: District, replies: AutoReplies) -> None:
        self._replies, self._times_s = replies, count(0, DELAY_S)
        self._dispatcher, reporter = district.person("dispatcher"), district.person(REPORTER)
        with in_browser(district, REPORTER):
            case_id = reporter.post("/cases", a_report(category=None, text=a_word())).json()["case_id"]
        self._path = f"/cases/{case_id}"
        body = {"category": "0904", "lead": LEAD, "co_handlers": [CO_HANDLER]}
        self._dispatcher.post(f"{self._path}/classification", body).raise_for_status()
        [self.order] = eventually(self._orders, bool)

    def _orders(self) -> Any:
        return self._dispatcher.get(f"{self._path}/orders").json().get("items")

    def states(self, rounds: int) -> list[str]:
        """Let the delay pass several times, and return the order's state after each."""
        found = []
        for _ in range(rounds):
            for each in self._replies.list_open_orders():
                if each.order_id == self.order["order_id"]:
                    self._replies.advance(each, next(self._times_s))
            found.append(self._orders()[0]["state"])
        return found


@pytest.fixture
def visit(district: District) -> Iterator[Visit]:
    with closing(AutoReplies(district.cell, datetime.now(UTC))) as replies:
        yield Visit(district, replies)


def test_an_order_is_signed_and_completed_with_a_delay_before_each_step(visit: Visit) -> None:
    assert visit.states(3) == ["offered", "signed", "completed"]


def test_the_orders_of_the_sample_cases_stay_open(district: District, visit: Visit) -> None:
    later = datetime.fromisoformat(visit.order["offered_at"]) + timedelta(seconds=1)
    with closing(AutoReplies(district.cell, later)) as replies:
        assert visit.order["order_id"] not in [each.order_id for each in replies.list_open_orders()]


def test_an_order_waits_while_an_officer_or_the_tour_attends_to_it(district: District, visit: Visit) -> None:
    with in_browser(district, f"officer-{LEAD.lower()}"):
        assert visit.states(2) == ["offered", "offered"]
    with in_browser(district, "dispatcher", f"tour {visit.order['number']}"):
        assert visit.states(1) == ["offered"]
    assert visit.states(1) == ["signed"]


def test_an_order_waits_while_a_program_consumes_the_queue(district: District, visit: Visit) -> None:
    with connect_to_broker(district.department(LEAD)["QIAOTOU_AMQP_URI"]) as connection:
        connection.channel().basic_consume(name_department_queue(LEAD), callback=lambda _: None)
        assert visit.states(2) == ["offered", "offered"]


def test_what_a_program_has_reported_is_left_to_it(district: District, visit: Visit) -> None:
    new_session(district.base, REPORTER)
    assert visit.states(2) == ["offered", "offered"]


def test_an_order_stays_with_the_officer_who_signed_it(district: District, visit: Visit) -> None:
    address = f"{district.base}/api/v1/department/orders/{visit.order['order_id']}/signature"
    with in_browser(district, f"officer-{LEAD.lower()}") as headers:
        http_client.post(address, json={}, headers=headers | {"Idempotency-Key": a_word() * 2})
    assert visit.states(3) == ["signed"] * 3
