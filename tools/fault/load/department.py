"""The software of one department in a fault run: it signs and completes orders, and reconciles missing ones.

Like any department it has no publisher confirms: it repeats a message until the system has answered.
"""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

from contracts.department import (
    CompleteOrder,
    OrderOffered,
    Reconcile,
    ReplyAccepted,
    ReplyRefused,
    SignOrder,
)
from demo.subscriber import Subscriber
from tools.fault.history import Entry, Log, Outcome, ReceivedMessage

REPEAT_AFTER_S, RECONCILE_AFTER_S = 5.0, 20.0
_MAX_DOUBLINGS = 3
_ACTIONS = {SignOrder.type: "sign", CompleteOrder.type: "complete", Reconcile.type: "reconcile"}

Order = dict[str, Any]


@dataclass
class _PendingMessage:
    """A sent message that has not been answered yet; `at` is in monotonic seconds."""

    kind: str
    order_id: str
    case_id: str
    data: Order
    at: float
    attempt: int = 1

    @property
    def repeat_after_s(self) -> float:
        """The time before the next repeat; it doubles, so that repeats do not overload the system."""
        return REPEAT_AFTER_S * (1 << min(self.attempt - 1, _MAX_DOUBLINGS))


class Department:
    """A simulated department.

    It calls `on_offered` and `on_signed` once per order. The caller decides when to call `sign` and
    `complete`.
    """

    def __init__(
        self,
        code: str,
        amqp_uri: str,
        *,
        clients: Log,
        received: Log,
        on_offered: Callable[[Order], None],
        on_signed: Callable[[Order], None],
    ) -> None:
        self.code = code
        self._clients = clients
        self._received = received
        self._on_offered = on_offered
        self._on_signed = on_signed
        self._lock = threading.Lock()
        self._orders: dict[str, Order] = {}
        self._expected: dict[str, float] = {}
        self._arrived: set[str] = set()
        self._unanswered: dict[str, _PendingMessage] = {}
        self._reconciled = time.monotonic()
        self._subscriber = Subscriber(
            code, amqp_uri, self._handle_message, on_event=self._log_received_message
        )
        self.refused: list[str] = []

    def start(self) -> None:
        """Consume in a thread."""
        self._subscriber.start()

    def stop(self) -> None:
        """Stop consuming."""
        self._subscriber.stop()

    def expect(self, case_id: str) -> None:
        """Expect the order of a case that was reported."""
        with self._lock:
            if case_id not in self._arrived:
                self._expected[case_id] = time.monotonic()

    def sign(self, order: Order) -> None:
        """签收: sign for an order."""
        self._send(SignOrder.type, order, {"order_id": order["order_id"]})

    def complete(self, order: Order, receipt: Order) -> None:
        """办结: complete an order, with the receipt of the result that was handed in."""
        result = {"result_id": receipt["result_id"], "result_sha256": receipt["sha256"]}
        self._send(CompleteOrder.type, order, {"order_id": order["order_id"]} | result)

    def repeat_unanswered(self, *, reconciles: bool) -> None:
        """Repeat messages without an answer; with `reconciles`, also reconcile if an order is overdue."""
        now = time.monotonic()
        with self._lock:
            overdue_answers = {
                key: sent for key, sent in self._unanswered.items() if now - sent.at > sent.repeat_after_s
            }
            is_order_overdue = any(now - since > RECONCILE_AFTER_S for since in self._expected.values())
        for key, sent in overdue_answers.items():
            # It may have been answered while the others were repeated.
            if key in self._unanswered:
                sent.at, sent.attempt = now, sent.attempt + 1
                self._publish(sent)
        if reconciles and is_order_overdue and now - self._reconciled > RECONCILE_AFTER_S:
            self._reconciled = now
            self._send(Reconcile.type, {"order_id": str(uuid4()), "case_id": ""}, {})

    def _send(self, kind: str, order: Order, data: Order) -> None:
        """Publish a message, and track it until it is answered."""
        sent = _PendingMessage(kind, order["order_id"], order["case_id"], data, time.monotonic())
        with self._lock:
            self._unanswered[self._subscriber.derive_message_id(kind, sent.order_id, data)] = sent
        self._publish(sent)

    def _publish(self, sent: _PendingMessage) -> None:
        self._log_attempt(sent, Outcome.INVOKE)
        self._subscriber.publish(sent.kind, sent.order_id, sent.data)

    def _log_received_message(self, event: dict[str, Any]) -> None:
        data = event["data"]
        self._received.write(
            ReceivedMessage(
                at=time.time(),
                department=self.code,
                event_id=event["id"],
                source=event["source"],
                subject=event["subject"],
                sequence=event["sequence"],
                type=event["type"],
                case_id=str(data.get("case_id") or ""),
                order_id=str(data.get("order_id") or ""),
                epoch=event.get("epoch", 1),
            )
        )

    def _handle_message(self, kind: str, data: Order) -> None:
        if kind == OrderOffered.type:
            self._handle_order(data)
        elif kind in {ReplyAccepted.type, ReplyRefused.type}:
            self._handle_answer(data, accepted=kind == ReplyAccepted.type)

    def _handle_order(self, order: Order) -> None:
        with self._lock:
            self._expected.pop(order["case_id"], None)
            self._arrived.add(order["case_id"])
            is_known = order["order_id"] in self._orders
            self._orders[order["order_id"]] = order
        if not is_known:
            self._on_offered(order)

    def _handle_answer(self, data: Order, *, accepted: bool) -> None:
        """Record the system's answer to a sent message, and call `on_signed` if it accepts a signature.

        A repeated message may be answered twice; the second answer is ignored.
        """
        with self._lock:
            sent = self._unanswered.pop(data["in_reply_to"], None)
        if sent is None:
            return
        took_s = round(time.monotonic() - sent.at, 4)
        code = "" if accepted else str(data["code"])
        self._log_attempt(sent, Outcome.OK if accepted else Outcome.FAIL, took_s=took_s, code=code)
        if not accepted:
            self.refused.append(f"{_ACTIONS[sent.kind]}: {code}")
        elif sent.kind == SignOrder.type:
            self._on_signed(self._orders[sent.order_id])

    def _log_attempt(self, sent: _PendingMessage, outcome: Outcome, **more: Any) -> None:
        action = _ACTIONS[sent.kind]
        entry = Entry(
            at=time.time(),
            client=f"department-{self.code}",
            op=f"{action}-{sent.order_id}",
            action=action,
            outcome=outcome,
            attempt=sent.attempt,
            case_id=sent.case_id,
            **more,
        )
        self._clients.write(entry)
