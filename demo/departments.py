"""The departments of the demo: each consumes its own queue and replies as its own broker user."""

import threading
import time
from collections.abc import Callable, Mapping
from typing import NamedTuple

from contracts.department import OrderOffered, ReplyAccepted, ReplyRefused
from demo.subscriber import Message, Subscriber
from ops.errors import OperatorError

OnMessage = Callable[[str, str, Message], None]
_RESEND_AFTER_S = 3.0


class DepartmentRefusedError(OperatorError):
    """The cell refused a department's message: the plan does not match the cell's state."""


class SentMessage(NamedTuple):
    """A sent message that has not been answered yet."""

    code: str
    kind: str
    order_id: str
    data: Message


class Departments:
    """Tracks the orders offered to each department, and sends the departments' replies."""

    def __init__(self, amqp_uris: Mapping[str, str], on_message: OnMessage) -> None:
        self._on_message = on_message
        self._subscribers = {
            code: Subscriber(code, uri, lambda kind, data, code=code: self._handle_message(code, kind, data))  # type: ignore[misc]
            for code, uri in amqp_uris.items()
        }
        self._changed = threading.Condition()
        self._orders: dict[tuple[str, str, int], str] = {}
        self._unanswered: dict[str, SentMessage] = {}
        # Answers that arrived before `publish` had returned.
        self._answered: set[str] = set()
        self._refused: list[str] = []

    def start(self) -> None:
        """Start consuming."""
        for each in self._subscribers.values():
            each.start()

    def stop(self) -> None:
        """Stop consuming."""
        for each in self._subscribers.values():
            each.stop()

    def wait_for_order(self, code: str, case_id: str, cycle: int, *, within_s: float) -> str:
        """Return the id of a department's order for a case and cycle. Raises: OperatorError."""
        key = (code, case_id, cycle)
        with self._changed:
            if not self._changed.wait_for(lambda: key in self._orders, within_s):
                raise OperatorError(f"{code} was not offered the case {case_id} within {within_s:.0f} s.")
            return self._orders[key]

    def send(self, code: str, kind: str, order_id: str, data: Message) -> None:
        """Send a department's message about an order."""
        message_id = self._subscribers[code].publish(kind, order_id, data)
        with self._changed:
            if message_id not in self._answered:
                self._unanswered[message_id] = SentMessage(code, kind, order_id, data)

    def wait_for_answers(self, *, within_s: float) -> None:
        """Wait until every message has been answered; unanswered ones are sent again.

        Raises: DepartmentRefusedError for a refused message, OperatorError for a missing answer.
        """
        until = time.monotonic() + within_s
        while not self._wait_until_all_answered(_RESEND_AFTER_S):
            if time.monotonic() > until:
                left = {sent.kind for sent in self._unanswered.values()}
                raise OperatorError(f"After {within_s:.0f} s nobody has answered {', '.join(sorted(left))}.")
            for sent in list(self._unanswered.values()):
                self._subscribers[sent.code].publish(*sent[1:])
        if self._refused:
            raise DepartmentRefusedError(f"Departments were refused: {'; '.join(self._refused[:5])}")

    def _wait_until_all_answered(self, within_s: float) -> bool:
        """Wait for the answers to all sent messages; return whether they arrived in time."""
        with self._changed:
            return self._changed.wait_for(lambda: not self._unanswered, within_s)

    def _handle_message(self, code: str, kind: str, data: Message) -> None:
        with self._changed:
            if kind == OrderOffered.type:
                self._orders[code, data["case_id"], data["cycle"]] = data["order_id"]
            elif kind in {ReplyAccepted.type, ReplyRefused.type}:
                sent = self._unanswered.pop(data["in_reply_to"], None)
                self._answered.add(data["in_reply_to"])
                if kind == ReplyRefused.type:
                    self._refused.append(f"{code} {sent.kind if sent else ''} {data['code']}")
            self._changed.notify_all()
        self._on_message(code, kind, data)
