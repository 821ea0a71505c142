"""Messages in the department's queue: CloudEvents 1.0 in structured JSON, as in `docs/api/asyncapi.json`.

Unknown fields and types are ignored.
"""

import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any
from uuid import UUID

from qiaotou_department.errors import MalformedMessage

CONTENT_TYPE = "application/cloudevents+json"
OFFERED = "department.order.offered.v1"
CHANGED = "department.order.changed.v1"
URGED = "department.order.urged.v1"
SUPERVISED = "department.order.supervised.v1"
ACCEPTED = "department.reply.accepted.v1"
REFUSED = "department.reply.refused.v1"
RESTORED = "department.cell.restored.v1"

LEAD, CO_HANDLER = "lead", "co_handler"


@dataclass(frozen=True, kw_only=True)
class Offer:
    """An order as it is offered in the queue, without free text.

    `part` is the department's role: lead 主办 or co_handler 协办. `due_at` is the timezone-aware due time of
    the department's part. `provisional` is true if the due time falls in a year without a published calendar.
    A `designated` order 指定主办 cannot be returned. `again` is the number of earlier offers. After a
    reconcile, `state` may differ from `offered`. `city_due_at` is the deadline of the city's 12345 platform.
    A `written` answer 书面答复 needs no file.
    """

    order_id: UUID
    case_id: UUID
    number: str
    cycle: int
    part: str
    category: str
    kind: str
    urgency: str
    community: str
    grid: str
    offered_at: datetime
    correlation_id: str
    due_at: datetime | None = None
    provisional: bool = False
    designated: bool = False
    again: int = 0
    state: str = "offered"
    city_due_at: datetime | None = None
    written: bool = False


@dataclass(frozen=True, kw_only=True)
class Change:
    """A decision of the district centre about an order; `change` names it, e.g. `extended`.

    `state` and `due_at` are the order's current ones; `review_on` is the last day of a suspension.
    `urged`, `supervised` and `supervision_ended` change nothing; `due_on` is the date of a supervision.
    With `corrected`, `written` says whether the order is now answered in writing.
    """

    order_id: UUID
    case_id: UUID
    number: str
    change: str
    state: str
    due_at: datetime | None = None
    review_on: date | None = None
    due_on: date | None = None
    written: bool = False


@dataclass(frozen=True, kw_only=True)
class Answer:
    """The system's answer to a department's message.

    `code` is the refusal code, or None if the message was accepted. In the answer to a reconcile,
    `open_orders` is the number of orders that follow. `field` and `reason` explain `malformed_request`.
    """

    in_reply_to: UUID
    order_id: UUID | None
    state: str | None = None
    code: str | None = None
    open_orders: int | None = None
    field: str | None = None
    reason: str | None = None

    @property
    def accepted(self) -> bool:
        """Whether the step was carried out."""
        return self.code is None


@dataclass(frozen=True, kw_only=True)
class Restored:
    """The system was restored from a backup, and a new `epoch` began.

    The system has lost all messages after the time `known_until`, which is None if unknown. All open orders
    are sent again.
    """

    epoch: int
    known_until: datetime | None = None


@dataclass(frozen=True, kw_only=True)
class Message:
    """A message to the system. A repeated step has the same id."""

    id: UUID
    type: str
    ordering_key: str
    body: bytes


Incoming = Offer | Change | Answer | Restored


def read(body: bytes) -> Incoming | None:
    """Parse a message; None if its type is unknown. Raises: MalformedMessage."""
    try:
        event = json.loads(body)
        reader = _READERS.get(event["type"])
        return None if reader is None else reader(event["data"], event)
    except (ValueError, KeyError, TypeError, RecursionError) as error:
        raise MalformedMessage(f"{type(error).__name__}: {error}") from error


def offer_of(order: Mapping[str, Any], *, department: str, correlation_id: str) -> Offer:
    """Build an `Offer` from an order that was read over HTTP."""
    part = LEAD if order["department"] == department else CO_HANDLER
    return _parse_offer({**order, "part": part}, {"correlationid": correlation_id})


def answer_of(found: Mapping[str, Any]) -> Answer | None:
    """Build an `Answer` from an HTTP response; return None if the message has not been answered yet."""
    # Earlier systems do not send `answered`.
    if not found.get("answered", found["state"] is not None or found["code"] is not None):
        return None
    return Answer(
        in_reply_to=UUID(found["in_reply_to"]),
        order_id=_optional_uuid(found["order_id"]),
        state=found["state"],
        code=found["code"],
    )


def _parse_offer(data: Mapping[str, Any], event: Mapping[str, Any]) -> Offer:
    return Offer(
        order_id=UUID(data["order_id"]),
        case_id=UUID(data["case_id"]),
        number=data["number"],
        cycle=int(data["cycle"]),
        part=data["part"],
        category=data["category"],
        kind=data["kind"],
        urgency=data["urgency"],
        community=data["community"],
        grid=data["grid"],
        offered_at=datetime.fromisoformat(data["offered_at"]),
        correlation_id=event["correlationid"],
        due_at=_optional_datetime(data.get("due_at")),
        provisional=bool(data.get("provisional", False)),
        designated=bool(data.get("designated", False)),
        again=int(data.get("again", 0)),
        state=data.get("state", "offered"),
        city_due_at=_optional_datetime(data.get("city_due_at")),
        written=bool(data.get("written", False)),
    )


def _parse_change(data: Mapping[str, Any], _: Mapping[str, Any]) -> Change:
    review_on = data.get("review_on")
    return Change(
        order_id=UUID(data["order_id"]),
        case_id=UUID(data["case_id"]),
        number=data["number"],
        change=data["change"],
        state=data["state"],
        due_at=_optional_datetime(data.get("due_at")),
        review_on=None if review_on is None else date.fromisoformat(review_on),
        written=bool(data.get("written", False)),
    )


def _parse_urging(data: Mapping[str, Any], event: Mapping[str, Any]) -> Change:
    return _parse_change({**data, "change": "urged"}, event)


def _parse_supervision(data: Mapping[str, Any], event: Mapping[str, Any]) -> Change:
    due_on = data.get("due_on")
    change = _parse_change({**data, "change": "supervised" if due_on else "supervision_ended"}, event)
    return replace(change, due_on=date.fromisoformat(due_on) if due_on else None)


def _parse_acceptance(data: Mapping[str, Any], _: Mapping[str, Any]) -> Answer:
    return Answer(
        in_reply_to=UUID(data["in_reply_to"]),
        order_id=_optional_uuid(data.get("order_id")),
        state=data["state"],
        open_orders=data.get("open_orders"),
    )


def _parse_refusal(data: Mapping[str, Any], _: Mapping[str, Any]) -> Answer:
    return Answer(
        in_reply_to=UUID(data["in_reply_to"]),
        order_id=_optional_uuid(data.get("order_id")),
        code=str(data["code"]),
        field=data.get("field"),
        reason=data.get("reason"),
    )


def _parse_restore(data: Mapping[str, Any], _: Mapping[str, Any]) -> Restored:
    return Restored(epoch=int(data["epoch"]), known_until=_optional_datetime(data.get("known_until")))


def _optional_uuid(text: str | None) -> UUID | None:
    return None if text is None else UUID(text)


def _optional_datetime(text: str | None) -> datetime | None:
    return None if text is None else datetime.fromisoformat(text)


_READERS: dict[str, Callable[[Mapping[str, Any], Mapping[str, Any]], Incoming]] = {
    OFFERED: _parse_offer,
    CHANGED: _parse_change,
    URGED: _parse_urging,
    SUPERVISED: _parse_supervision,
    ACCEPTED: _parse_acceptance,
    REFUSED: _parse_refusal,
    RESTORED: _parse_restore,
}
