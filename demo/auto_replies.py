"""`python -m demo.auto_replies FOLDER`: departments that nobody plays sign and complete new orders.

They answer over HTTP, so their queues keep every message for a visitor's own program.
"""

import fcntl
import sys
import time
from contextlib import closing
from datetime import datetime
from http import HTTPStatus
from pathlib import Path
from typing import Any, NamedTuple

import psycopg
import structlog
from psycopg.rows import class_row

from contracts.categories import Flag
from demo.http_client import Client, RefusedError
from demo.pictures import get_file_name, render_picture
from demo.plans.matters import Matters
from demo.users import API
from ops.cell import Cell
from ops.errors import OperatorError
from ops.runtime.auto_replies import get_marker
from ops.runtime.department_settings import read_settings
from ops.servers.department_queues import DepartmentQueues
from ops.servers.servers import Servers
from services.registry.places import reference_data
from services.registry.places.standard_categories import load_standard_categories

log = structlog.get_logger()

# Before each step: long enough to see the state, and to take the officer's role.
DELAY_S = 20.0
_POLL_S = 3.0
_RESULT = "已派人到现场处理完毕。"
_APPROVAL = {"finding": "approved", "text": "经审核，符合条件，予以批准。"}

# A community's own work (COM) is left to its clerk, and a property company's to its manager.
_OPEN_ORDERS = """
SELECT o.id::text AS order_id, o.number, o.lead, o.category, o.offered_at, o.signed_at,
       c.reporter_id::text AS reporter_id,
       ARRAY(SELECT department FROM work_order_part
             WHERE order_id = o.id AND open AND department <> o.lead) AS co_handlers
FROM work_order o JOIN work_order_case c USING (case_id)
WHERE o.state IN ('offered', 'signed') AND o.offered_at > %(since)s AND NOT o.sandbox AND o.lead <> 'COM'
  AND o.lead NOT IN (SELECT code FROM department WHERE supervisor IS NOT NULL)
"""
# Only browsers name their device.
_IS_REPORTED_BY_PROGRAM = """
SELECT device IS NULL FROM sessions WHERE account_id = %(reporter)s AND created_at > %(since)s
ORDER BY created_at DESC LIMIT 1
"""
# The use of a session is stored only every ten minutes.
_HAS_VISITOR = """
SELECT true FROM sessions
WHERE kind = 'staff' AND revoked_at IS NULL AND (device IS NOT NULL OR created_at > %(since)s)
  AND coalesce(used_at, created_at) > now() - interval '15 minutes'
  AND (scope ->> 'department' = ANY(%(departments)s) OR device = %(tour)s)
"""


class OpenOrder(NamedTuple):
    """An order that waits for its departments; `co_handlers` are those whose parts are open."""

    order_id: str
    number: str
    lead: str
    category: str
    offered_at: datetime
    signed_at: datetime | None
    reporter_id: str | None
    co_handlers: list[str]

    @property
    def key(self) -> str:
        """The stem of the idempotency keys for this offer; a redirected order gets a new one."""
        return f"auto:{self.order_id}:{self.offered_at.timestamp():.0f}"


class AutoReplies:
    """Answers the orders that were offered after `since`."""

    def __init__(self, cell: Cell, since: datetime) -> None:
        self._cell, self._since = cell, since
        self._servers = Servers(cell)
        self._dispatch = psycopg.connect(self._servers.databases.url("dispatch"), autocommit=True)
        self._due_s: dict[str, float] = {}
        self._left_alone: set[str] = set()

    def close(self) -> None:
        """Close the connection."""
        self._dispatch.close()

    def list_open_orders(self) -> list[OpenOrder]:
        """Return the orders that may need an answer."""
        with self._dispatch.cursor(row_factory=class_row(OpenOrder)) as cursor:
            found = cursor.execute(_OPEN_ORDERS, {"since": self._since}).fetchall()
        return [each for each in found if each.key not in self._left_alone]

    def advance(self, order: OpenOrder, now_s: float) -> None:
        """Take an order's next step, if it has waited long enough and nobody else attends to it."""
        if now_s < self._due_s.setdefault(order.key, now_s + DELAY_S):
            return
        self._due_s[order.key] = now_s + DELAY_S
        if self._ask(_IS_REPORTED_BY_PROGRAM, reporter=order.reporter_id):
            self._left_alone.add(order.key)
        elif not self._is_handled_by_others(order):
            try:
                self._answer(order)
            except RefusedError as refusal:
                log.info("auto_reply.refused", order_id=order.order_id, code=refusal.code)
                if refusal.status < HTTPStatus.TOO_MANY_REQUESTS:
                    self._left_alone.add(order.key)

    def _is_handled_by_others(self, order: OpenOrder) -> bool:
        """Return whether an officer, the browser's tour or a program on the queue is handling an order."""
        departments = [order.lead, *order.co_handlers]
        if self._ask(_HAS_VISITOR, departments=departments, tour=f"tour {order.number}"):
            return True
        queues = DepartmentQueues(self._servers.broker.url("operator")).fetch_states(departments)
        return any(queue and queue.consumers for queue in queues.values())

    def _ask(self, question: str, **values: object) -> bool:
        with psycopg.connect(self._servers.databases.url("gateway")) as connection:
            row = connection.execute(question, {"since": self._since, **values}).fetchone()
        return bool(row and row[0])

    def _answer(self, order: OpenOrder) -> None:
        path = f"{API}/department/orders/{order.order_id}"
        with closing(Client(*self._cell.gateway, self._read_token(order.lead))) as client:
            # Repeating our own signature changes nothing; after somebody else's it is refused.
            client.post(f"{path}/signature", {}, key=order.key)
            # An incident stays open until a visitor completes its order.
            if order.signed_at is None or _is_incident(client, order):
                return
            category = load_standard_categories().get(order.category)
            if category and category.traits.has(Flag.CATALOGUE) and not order.co_handlers:
                client.post(
                    f"{API}/cases/{client.get(path)['case_id']}/conclusion",
                    _APPROVAL,
                    key=f"{order.key}:approval",
                )
                return
            contact = {"channel": "app", "at": order.signed_at.isoformat()}
            for code in (*order.co_handlers, order.lead):
                client.token, key = self._read_token(code), f"{order.key}:{code}"
                step = "completion" if code == order.lead else "parts"
                client.post(
                    f"{path}/{step}", _build_result(client, order, key) | {"contact": contact}, key=key
                )

    def _read_token(self, code: str) -> str:
        return read_settings(self._cell, code).get("QIAOTOU_TOKEN", "")


def _is_incident(client: Client, order: OpenOrder) -> bool:
    if order.reporter_id is not None:
        return False
    return any(each["number"] == order.number for each in client.get(f"{API}/incidents/public")["items"])


def _build_result(client: Client, order: OpenOrder, key: str) -> dict[str, Any]:
    """Upload a picture that fits the order's category, and return a result with it."""
    matters = Matters(reference_data.read().categories).all
    motif = next((each.picture for each in matters if each.code == order.category), "house")
    name = f"{motif}-after{key}"
    media = client.upload(f"{API}/media", get_file_name(motif), render_picture(name), key=f"{key}:photo")
    return {"text": _RESULT, "evidence": [media["media_id"]]}


def _poll(cell: Cell, since: datetime) -> None:
    with closing(AutoReplies(cell, since)) as replies:
        while get_marker(cell).exists():
            for order in replies.list_open_orders():
                replies.advance(order, time.monotonic())
            time.sleep(_POLL_S)


def main(cell: Cell) -> None:
    """Answer orders as long as the marker exists, unless another process does so already."""
    with get_marker(cell).open() as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return
        since = datetime.fromisoformat(file.read())
        while get_marker(cell).exists():
            try:
                _poll(cell, since)
            except (OSError, OperatorError, psycopg.OperationalError) as error:
                log.warning("auto_reply.interrupted", error=type(error).__name__)
                time.sleep(DELAY_S)


if __name__ == "__main__":
    main(Cell(Path(sys.argv[1])))
