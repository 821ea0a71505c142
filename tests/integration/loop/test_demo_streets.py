"""The demo's street has an order at each stop."""

from datetime import UTC, datetime

from demo.life import streets
from demo.life.setting import Days
from tests.integration.loop import test_stopped_writes
from tests.integration.loop.test_todos import photos

desk = test_stopped_writes.desk


class InlineActors:
    def __init__(self, desk):
        self._desk = desk

    def post(self, login, path, body):
        return self._desk.post(login, path, body, key=str(hash(f"{path}{body}")))

    def upload(self, login, _picture):
        return photos(self._desk, login)[0]

    def wait_for_item(self, login, path):
        return self._desk.get(login, path)["items"][0]


def test_the_demos_street_has_passed_two_orders_down_and_one_answer_waits_for_review(desk):
    for part in (streets.report_first, streets.sign_first, streets.carry_on, streets.hand_in):
        part(InlineActors(desk), Days(datetime.now(UTC)))
    listed = desk.get("officer-yljd", "/department/orders")["items"]
    orders = [desk.get("officer-yljd", f"/department/orders/{each['order_id']}") for each in listed]
    assert {
        each["community"]: (each["state"], bool(each.get("passing")), bool(each.get("draft")))
        for each in orders
    } == {
        "c06": ("completed", False, False),
        "c09": ("signed", True, False),
        "c11": ("offered", False, False),
        "c12": ("signed", True, True),
    }
