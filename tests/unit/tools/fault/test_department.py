"""A department of a fault run repeats messages without an answer, and reconciles missing orders."""

import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from contracts.department import CompleteOrder, OrderOffered, Reconcile, ReplyAccepted, SignOrder
from demo.subscriber import Message, Subscriber
from tools.fault.history import CLIENTS, RECEIVED, Log, Outcome, read_entries, read_received_messages
from tools.fault.load import department as module
from tools.fault.load.department import RECONCILE_AFTER_S, REPEAT_AFTER_S, Department

ORDER = {
    "order_id": "0195b0a6-0000-7000-8000-000000000001",
    "case_id": "0195b0a6-0000-7000-8000-000000000002",
    "category": "0202",
}
RECEIPT = {"result_id": "r-1", "sha256": "ab"}


class FakeSubscriber(Subscriber):
    """Records what is published, and receives what the test gives it."""

    def __init__(self, code: str, uri: str, on_message: Callable[[str, Message], None], **more: Any) -> None:
        super().__init__(code, uri, on_message, **more)
        self.published: list[tuple[str, str]] = []
        self.receive, self.record = on_message, more["on_event"]

    def publish(self, kind: str, order_id: str, data: Message) -> str:
        message_id = self.derive_message_id(kind, order_id, data)
        self.published.append((kind, message_id))
        return message_id


class Setup:
    """A department with a fake subscriber, and how far the clock is ahead."""

    def __init__(self, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.folder, self.ahead_s = folder, 0.0
        self.offered: list[Any] = []
        self.signed: list[Any] = []
        subscribers: list[FakeSubscriber] = []

        def make(*given: Any, **more: Any) -> FakeSubscriber:
            subscribers.append(FakeSubscriber(*given, **more))
            return subscribers[-1]

        began = time.monotonic()
        monkeypatch.setattr(module, "Subscriber", make)
        monkeypatch.setattr(time, "monotonic", lambda: began + self.ahead_s)
        self.logs = (Log(folder / CLIENTS), Log(folder / RECEIVED))
        self.department = Department(
            "CGJ",
            "amqp://nowhere",
            clients=self.logs[0],
            received=self.logs[1],
            on_offered=self.offered.append,
            on_signed=self.signed.append,
        )
        self.subscriber = subscribers[0]

    def kinds(self) -> list[str]:
        return [kind for kind, _ in self.subscriber.published]

    def answer(self) -> None:
        self.subscriber.receive(
            ReplyAccepted.type, {"in_reply_to": self.subscriber.published[-1][1], "state": "signed"}
        )


@pytest.fixture
def setup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Setup]:
    made = Setup(tmp_path, monkeypatch)
    yield made
    for log in made.logs:
        log.close()


def test_a_repeated_order_is_handled_once(setup: Setup) -> None:
    setup.subscriber.receive(OrderOffered.type, ORDER)
    setup.subscriber.receive(OrderOffered.type, ORDER)
    assert setup.offered == [ORDER]


def test_a_message_without_an_answer_is_repeated_under_the_same_id(setup: Setup) -> None:
    setup.department.sign(ORDER)
    setup.department.repeat_unanswered(reconciles=True)
    assert setup.kinds() == [SignOrder.type]
    setup.ahead_s = REPEAT_AFTER_S + 1
    setup.department.repeat_unanswered(reconciles=True)
    assert setup.kinds() == [SignOrder.type] * 2
    assert len({message_id for _, message_id in setup.subscriber.published}) == 1


def test_the_time_between_repeats_doubles(setup: Setup) -> None:
    setup.department.sign(ORDER)
    for seconds, times in ((1, 2), (1.9, 2), (3.1, 3), (5, 3), (7.2, 4)):
        setup.ahead_s = REPEAT_AFTER_S * seconds + 0.1
        setup.department.repeat_unanswered(reconciles=True)
        assert len(setup.kinds()) == times


def test_an_answered_message_is_recorded_and_not_repeated(setup: Setup) -> None:
    setup.subscriber.receive(OrderOffered.type, ORDER)
    setup.department.sign(ORDER)
    setup.answer()
    setup.ahead_s = REPEAT_AFTER_S + 1
    setup.department.repeat_unanswered(reconciles=True)
    assert setup.kinds() == [SignOrder.type]
    assert setup.signed == [ORDER]
    recorded = [(each.action, each.outcome, each.case_id) for each in read_entries(setup.folder)]
    assert recorded == [("sign", Outcome.INVOKE, ORDER["case_id"]), ("sign", Outcome.OK, ORDER["case_id"])]


def test_a_completion_names_the_result(setup: Setup) -> None:
    setup.department.complete(ORDER, RECEIPT)
    assert setup.kinds() == [CompleteOrder.type]


def test_a_missing_order_is_reconciled(setup: Setup) -> None:
    setup.department.expect(ORDER["case_id"])
    setup.ahead_s = RECONCILE_AFTER_S + 1
    setup.department.repeat_unanswered(reconciles=False)
    assert setup.kinds() == []
    setup.department.repeat_unanswered(reconciles=True)
    assert setup.kinds() == [Reconcile.type]


def test_an_order_that_arrived_before_its_receipt_is_not_reconciled(setup: Setup) -> None:
    setup.subscriber.receive(OrderOffered.type, ORDER)
    setup.department.expect(ORDER["case_id"])
    setup.ahead_s = RECONCILE_AFTER_S + 1
    setup.department.repeat_unanswered(reconciles=True)
    assert setup.kinds() == []


def test_every_received_message_is_recorded(setup: Setup) -> None:
    event = {"id": "e-1", "source": "dispatch", "subject": "o-1", "sequence": 2, "type": OrderOffered.type}
    setup.subscriber.record(event | {"data": ORDER})
    found = list(read_received_messages(setup.folder))
    assert [(each.department, each.event_id, each.sequence, each.case_id) for each in found] == [
        ("CGJ", "e-1", 2, ORDER["case_id"])
    ]
