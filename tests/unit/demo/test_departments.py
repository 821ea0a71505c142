"""Departments remember their orders, and repeat every message until it is answered."""

import threading
from typing import Any

import pytest

from contracts.department import OrderOffered, ReplyAccepted, ReplyRefused, SignOrder
from demo.departments import DepartmentRefusedError, Departments
from ops.errors import OperatorError

OFFER = {"order_id": "order", "case_id": "case", "cycle": 1}


class Queue:
    """A fake subscriber; every message has the id of its order."""

    def __init__(self, code: str, _uri: str, on_message: Any) -> None:
        self.code, self.receive = code, on_message
        self.sent: list[str] = []
        self.answers_from = 0

    def publish(self, _kind: str, order_id: str, _data: dict[str, Any]) -> str:
        self.sent.append(order_id)
        if 0 < self.answers_from <= len(self.sent):
            self.receive(ReplyAccepted.type, {"in_reply_to": order_id})
        return order_id


@pytest.fixture
def queues(monkeypatch: pytest.MonkeyPatch) -> dict[str, Queue]:
    made: dict[str, Queue] = {}

    def make(code: str, uri: str, on_message: Any) -> Queue:
        made[code] = Queue(code, uri, on_message)
        return made[code]

    monkeypatch.setattr("demo.departments.Subscriber", make)
    monkeypatch.setattr("demo.departments._RESEND_AFTER_S", 0.02)
    return made


@pytest.fixture
def departments(queues: dict[str, Queue]) -> Departments:
    return Departments({"CGJ": "amqp://x", "ZJJ": "amqp://x"}, lambda *_: None)


def test_an_order_is_that_of_the_department_the_case_and_the_cycle(
    departments: Departments, queues: dict[str, Queue]
) -> None:
    queues["CGJ"].receive(OrderOffered.type, OFFER)
    queues["CGJ"].receive(OrderOffered.type, OFFER | {"cycle": 2, "order_id": "second"})
    queues["ZJJ"].receive(OrderOffered.type, OFFER | {"order_id": "redirected"})
    assert departments.wait_for_order("CGJ", "case", 1, within_s=0) == "order"
    assert departments.wait_for_order("CGJ", "case", 2, within_s=0) == "second"
    assert departments.wait_for_order("ZJJ", "case", 1, within_s=0) == "redirected"


def test_an_order_that_is_on_its_way_is_waited_for(
    departments: Departments, queues: dict[str, Queue]
) -> None:
    threading.Timer(0.05, queues["CGJ"].receive, (OrderOffered.type, OFFER)).start()
    assert departments.wait_for_order("CGJ", "case", 1, within_s=5) == "order"


def test_an_order_that_never_comes_is_told(departments: Departments) -> None:
    with pytest.raises(OperatorError, match="CGJ was not offered"):
        departments.wait_for_order("CGJ", "case", 1, within_s=0.01)


def test_an_unanswered_message_is_sent_again(departments: Departments, queues: dict[str, Queue]) -> None:
    queues["CGJ"].answers_from = 3
    departments.send("CGJ", SignOrder.type, "order", {})
    departments.wait_for_answers(within_s=30)
    assert queues["CGJ"].sent == ["order"] * 3


def test_a_message_that_nobody_answers_is_told(departments: Departments) -> None:
    departments.send("CGJ", SignOrder.type, "order", {})
    with pytest.raises(OperatorError, match="nobody has answered"):
        departments.wait_for_answers(within_s=0.01)


def test_an_answer_may_come_before_publish_returns(
    departments: Departments, queues: dict[str, Queue]
) -> None:
    queues["CGJ"].answers_from = 1
    departments.send("CGJ", SignOrder.type, "order", {})
    departments.wait_for_answers(within_s=0)


def test_a_refused_message_ends_the_run(departments: Departments, queues: dict[str, Queue]) -> None:
    departments.send("CGJ", SignOrder.type, "order", {})
    queues["CGJ"].receive(ReplyRefused.type, {"in_reply_to": "order", "code": "illegal_transition"})
    with pytest.raises(DepartmentRefusedError, match=r"CGJ department\.order\.sign\.v1 illegal_transition"):
        departments.wait_for_answers(within_s=1)
