"""The department of the benchmark, which signs and completes every order."""

from collections.abc import Callable
from typing import Any

from contracts.department import CompleteOrder, OrderOffered, ReplyRefused, SignOrder
from demo.subscriber import Subscriber


class Department:
    """A simulated department that signs every order, and then passes the order to `hand_in`.

    The caller hands in a result, and calls `complete` with the result's receipt.
    """

    def __init__(self, code: str, amqp_uri: str, hand_in: Callable[[dict[str, Any]], None]) -> None:
        self._hand_in = hand_in
        self._subscriber = Subscriber(code, amqp_uri, self._handle_message)
        self.refused: list[str] = []

    def start(self) -> None:
        """Consume in a thread."""
        self._subscriber.start()

    def stop(self) -> None:
        """Stop consuming."""
        self._subscriber.stop()

    def repeat(self, order_id: str, receipt: dict[str, Any]) -> None:
        """Resend an order's sign and complete messages; the system ignores duplicates by their ids."""
        self._sign(order_id)
        self.complete(order_id, receipt)

    def complete(self, order_id: str, receipt: dict[str, Any]) -> None:
        """Complete an order with the result that was handed in."""
        result = {"result_id": receipt["result_id"], "result_sha256": receipt["sha256"]}
        self._subscriber.publish(CompleteOrder.type, order_id, {"order_id": order_id} | result)

    def _sign(self, order_id: str) -> None:
        self._subscriber.publish(SignOrder.type, order_id, {"order_id": order_id})

    def _handle_message(self, kind: str, data: dict[str, Any]) -> None:
        if kind == OrderOffered.type:
            self._sign(data["order_id"])
            self._hand_in(data)
        elif kind == ReplyRefused.type:
            self.refused.append(data["code"])
