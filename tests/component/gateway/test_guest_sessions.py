"""What a guest's session can do, and how guests share the gateway with everybody else."""

from contextlib import ExitStack

import pytest

from chassis.data.engine import Database
from chassis.refusal import Unavailable
from gateway.auth.allowances import Allowances, get_network
from gateway.policy import list_routes
from gateway.routing.guests import ALLOWED
from tests.component.gateway.test_policy_and_sessions import PROTECTED, address_of


def test_every_route_but_those_of_reports_and_messages_is_refused(cell):
    token = cell.post("/sessions/guests", {}, key=None).get_json()["token"]
    routes = {(method, route): endpoint for method, route, endpoint in list_routes(cell.app)}
    assert set(routes.values()) >= ALLOWED
    closed = [key for key in PROTECTED if routes[key] not in ALLOWED]
    assert {("GET", "/api/v1/me/votes"), ("GET", "/api/v1/me/data")} <= set(closed)
    answers = {key: cell.ask(key[0], address_of(key[1]), token=token).status_code for key in closed}
    assert {key: status for key, status in answers.items() if status != 403} == {}


def test_a_flood_holds_few_threads_and_one_address_cannot_hold_them_all():
    allowances = Allowances(Database("postgresql://"), "key", at_once=3)
    with ExitStack() as running:
        for address, is_taken in (("a", True), ("a", True), ("a", False), ("b", True), ("c", False)):
            if is_taken:
                running.enter_context(allowances.turn(address))
            else:
                with pytest.raises(Unavailable):
                    running.enter_context(allowances.turn(address))
    with allowances.turn("a"):
        pass


def test_the_addresses_of_one_subscriber_count_as_one():
    assert (
        get_network("2001:db8:1:2::5")
        == get_network("2001:db8:1:2:ffff::1")
        != get_network("2001:db8:1:3::5")
    )
    assert get_network("::ffff:192.0.2.1") == get_network("192.0.2.1") != get_network("192.0.2.2")
