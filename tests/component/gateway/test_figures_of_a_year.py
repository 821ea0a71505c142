"""The gateway waits for figures of a year for longer than the service's statements may take."""

import time

import pytest

from chassis.data.timeouts import TIMEOUT_S
from chassis.refusal import Invalid
from contracts.intake.bulletin import GetBulletin
from contracts.intake.queries import GetWorkload
from contracts.registry.queries.reference import ListPlaces
from contracts.vocabulary import Role
from tests.component.gateway.cell import Cell


@pytest.mark.parametrize(
    ("page", "method"), [("bulletin", GetBulletin.method), ("workload", GetWorkload.method)]
)
def test_the_gateway_does_not_give_up_before_the_statement(cell: Cell, page: str, method: str) -> None:
    cell.rpc.tell("intake", method, Invalid("only the request matters"))
    cell.rpc.tell("registry", ListPlaces.method, ())
    began = time.time()
    cell.get(f"/figures/{page}?since=2026-01-01&until=2027-01-01", token=cell.token(Role.INSPECTOR))
    (asked,) = [each for each in cell.rpc.asked if each.method == method]
    assert asked.context.deadline > began + TIMEOUT_S
