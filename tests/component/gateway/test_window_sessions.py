"""What a session can do that was opened with a window code."""

from uuid import uuid4

import pytest

from chassis.rpc_client import RemoteRefusal
from contracts.registry.views.accounts import AccountView
from gateway.policy import list_routes
from gateway.routing.window import ALLOWED
from tests.component.gateway.cell import CASE_ID, code_of
from tests.component.gateway.test_policy_and_sessions import PROTECTED, address_of

RESIDENT = AccountView(
    account_id=uuid4(),
    login="",
    display_name="王*",
    roles=("resident",),
    community="c01",
    grid=None,
    department=None,
)
OF_REPORTS = ("/api/v1/cases", "/api/v1/nearby", "/api/v1/uploads", "/api/v1/media")
# Intake answers these for no confidential case.
OF_PUBLIC_CASES = ("cases.support_case", "nearby.matter_following", "nearby.follow_case")


@pytest.fixture
def token(cell):
    cell.rpc.tell("registry", "sign_in_by_window_code", RESIDENT)
    return cell.post("/sessions/window", {"code": "042137965508"}, key=None).get_json()["token"]


def test_every_route_but_those_of_reports_is_refused(cell, token):
    routes = {(method, route): endpoint for method, route, endpoint in list_routes(cell.app)}
    assert set(routes.values()) >= ALLOWED
    assert {key for key, name in routes.items() if name in ALLOWED and not key[1].startswith(OF_REPORTS)} == {
        ("GET", "/api/v1/me"),
        ("DELETE", "/api/v1/sessions/current"),
    }
    closed = [key for key in PROTECTED if routes[key] not in ALLOWED]
    answers = {key: cell.ask(key[0], address_of(key[1]), token=token).status_code for key in closed}
    assert {key: status for key, status in answers.items() if status != 403} == {}


def test_a_refusal_says_why_and_what_to_do(cell, token):
    assert cell.get("/me", token=token).get_json()["account"]["by_window_code"] is True
    refused = cell.get("/me/votes", token=token, headers={"Accept-Language": "zh"}).get_json()
    assert "只能上报和查看办理进展" in refused["detail"]


def test_no_route_of_a_case_answers_if_intake_hides_the_case(cell, token):
    cell.rpc.tell("intake", "get_case", RemoteRefusal("not_found", "", {}))
    for method, route, endpoint in list_routes(cell.app):
        if endpoint in ALLOWED and "case_id" in route and endpoint not in OF_PUBLIC_CASES:
            address = address_of(route.replace("<uuid:case_id>", str(CASE_ID)))
            assert code_of(cell.ask(method, address, token=token)) == "not_found", route
