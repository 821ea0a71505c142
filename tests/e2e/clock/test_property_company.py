"""A lamp goes to an estate's property company, which signs for it and is late; the bureau gets it."""

from collections.abc import Iterator
from datetime import datetime, timedelta

import msgspec
import pytest

from demo.district.company import COMPANY
from tests.e2e.conftest import District
from tests.e2e.district import a_report
from tests.e2e.neighbourhood import DISPATCHER, Neighbourhood, made
from tests.support import clock

pytestmark = pytest.mark.extended

GRID, BUILDING, LAMP = "c01-g03", "c01-g03-b02", "0202"


@pytest.fixture(autouse=True)
def _lamps_in_the_remit(district: District) -> Iterator[None]:
    operator, path = district.person("operator"), f"/departments/{COMPANY.code}/remit"
    remit = msgspec.to_builtins(COMPANY.remit)
    made(operator, path, {"remit": remit | {"places": [BUILDING], "categories": [LAMP]}})
    clock.drain(district)
    yield
    made(operator, path, {"remit": remit})
    clock.reset(district)


def test_a_lamp_passes_from_a_late_company_to_the_bureau(district: District) -> None:
    resident, people = district.person("resident"), Neighbourhood(district, [])
    report = a_report(grid=GRID, building=BUILDING, category=LAMP, occurred_at=people.at())
    case_id = made(resident, "/cases", report)["case_id"]
    made(
        district.person("officer-skwy"),
        f"/department/orders/{people.order_of(case_id)['order_id']}/signature",
        {},
    )
    due_at = datetime.fromisoformat(resident.case_when(case_id, "in_progress")["due_at"])

    clock.advance(district, due_at + timedelta(minutes=1) - clock.now(district))
    resident.case_when(case_id, "classified")
    made(
        district.person("officer-zjj"),
        f"/department/orders/{people.order_of(case_id)['order_id']}/signature",
        {},
    )
    assert resident.case_when(case_id, "in_progress")["lead"] == "ZJJ"
    orders = district.person(DISPATCHER).get(f"/cases/{case_id}/orders")
    assert "超期未办结，自动转主管部门" in str(orders.json())
    assert {each["department"] for each in orders.json()["items"] if each["card"] == "red"} == {COMPANY.code}
