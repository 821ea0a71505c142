"""What one case costs from report to archive, in SQL statements and messages: growth shows without timing."""

import math
from uuid import UUID

import pytest

from contracts.department import SignOrder
from gateway import tokens
from gateway.app import create_app
from gateway.app_services import app_services_of, close
from gateway.auth.repository import SqlSessions
from gateway.settings import GatewaySettings
from services.dispatch.work_order.work_order import order_id_of
from services.registry.demo import PASSWORD
from tests.integration.dispatch.district import completing
from tests.integration.loop.inline_cell import InlineClient
from tests.unit.dispatch.builders import said
from tools.bench import steps
from tools.bench.participants import DEPARTMENT, GRIDS, sign_in_with

# A change that raises a count has to be worth it for every case: see `./qiaotou bench --against`.
STATEMENTS = {"gateway": 1, "intake": 85, "dispatch": 85, "governance": 44, "notify": 70}
MESSAGES = {
    "requests": 6,
    "events": 10,
    "deliveries of events": 27,
    "to the department": 3,
    "from the department": 2,
}
GRID = GRIDS[0]


@pytest.fixture
def app(urls, cell, tmp_path, monkeypatch):
    # These caches expire with time, not with cases.
    for name in ("auth.sessions.CACHED_S", "clock.READ_AGAIN_S", "app._DISTRICT_S"):
        monkeypatch.setattr(f"gateway.{name}", math.inf)
    made = create_app(GatewaySettings(database_url=urls["gateway"], media_dir=str(tmp_path)), cell)
    yield made
    close(made)


def take_to_the_archive(cell, client, people):
    """Take the steps of the benchmark's loop."""
    case_id = steps.report(client, people, GRID)["case_id"]
    order_id = order_id_of(UUID(case_id), 1)
    cell.reply(said(SignOrder(order_id=order_id), department=DEPARTMENT))
    cell.reply(
        said(completing(steps.hand_in(client, people, str(order_id)), order_id), department=DEPARTMENT)
    )
    (case,) = steps.list_answered_cases(client, people, GRID)
    steps.check(client, people, case)
    steps.record_return_visit(client, people, case)
    assert steps.archive(client, people, case)["state"] == "archived"


def test_a_case_takes_a_known_number_of_statements_and_messages(app, cell):
    client = InlineClient(app, cell)
    token = tokens.issue(SqlSessions(app_services_of(app).database), DEPARTMENT)
    people = sign_in_with(client, PASSWORD, {"QIAOTOU_TOKEN": token, "QIAOTOU_AMQP_URI": ""})
    # The first case fills the caches.
    take_to_the_archive(cell, client, people)
    cell.statements.clear()
    cell.messages.clear()

    take_to_the_archive(cell, client, people)

    assert dict(cell.messages) == MESSAGES
    assert dict(cell.statements) == STATEMENTS
