"""Measures latencies with one case at a time in an otherwise idle cell."""

import time
from contextlib import closing
from queue import SimpleQueue
from typing import Any

import msgspec

from demo.http_client import Client
from tools.bench import steps
from tools.bench.department import Department
from tools.bench.participants import Participants

# Several times the time of each step on a busy machine.
_PATIENCE_S = 60.0
_LOOK_EVERY_S = 0.005


class Waits(msgspec.Struct, frozen=True, kw_only=True):
    """Two latencies for each case, in milliseconds.

    `reported` is how long the request of its report took. `answered` is the time from the department's
    completion of its order until the case was shown as answered.
    """

    reported: tuple[float, ...]
    answered: tuple[float, ...]


def measure(host: str, port: int, participants: Participants, *, cases: int) -> Waits:
    """Process cases one at a time, each until it is answered, and return the latencies."""
    orders: SimpleQueue[dict[str, Any]] = SimpleQueue()
    department = Department(participants.department_code, participants.department_amqp, orders.put)
    department.start()
    reported, answered = [], []
    try:
        with closing(Client(host, port)) as client:
            for number in range(cases):
                grid = participants.grids[number % len(participants.grids)]
                began = time.monotonic()
                case_id = steps.report(client, participants, grid)["case_id"]
                reported.append(_measure_ms_since(began))
                order_id = _wait_for_order_id(case_id, orders)
                result = steps.hand_in(client, participants, order_id)
                began = time.monotonic()
                department.complete(order_id, result)
                _wait_for_answer(client, case_id, participants.workers[grid])
                answered.append(_measure_ms_since(began))
    finally:
        department.stop()
    return Waits(reported=tuple(reported), answered=tuple(answered))


def _wait_for_order_id(case_id: str, orders: SimpleQueue[dict[str, Any]]) -> str:
    while True:
        order = orders.get(timeout=_PATIENCE_S)
        if order["case_id"] == case_id:
            return str(order["order_id"])


def _wait_for_answer(client: Client, case_id: str, token: str) -> None:
    until = time.monotonic() + _PATIENCE_S
    while client.get(f"/api/v1/cases/{case_id}", token=token)["state"] != "answered":
        if time.monotonic() > until:
            raise TimeoutError(f"case {case_id} is not answered")
        time.sleep(_LOOK_EVERY_S)


def _measure_ms_since(began: float) -> float:
    return round((time.monotonic() - began) * 1000, 1)
