"""Functions that tell from an order's JSON whether a step has been taken."""

from collections.abc import Callable, Mapping
from datetime import date, datetime
from typing import Any

View = Mapping[str, Any]
Reached = Callable[[View], bool]

RECONCILED = "reconciled"  # the state in the answer to a reconcile


def signed(order: View) -> bool:
    """Return whether the order has been signed, regardless of later steps."""
    return order["state"] in {"signed", "suspended", "completed"}


def returned(order: View) -> bool:
    """Return whether the order was returned to the district centre."""
    return bool(order["state"] == "returned")


def completed(order: View) -> bool:
    """Return whether the lead department has completed the order."""
    return bool(order["state"] == "completed")


def part_done(department: str) -> Reached:
    """Return a function that tells whether this co-handler's part is done."""

    def reached(order: View) -> bool:
        parts = order.get("parts", ())
        return any(part["department"] == department and part["state"] == "done" for part in parts)

    return reached


def extension_asked(days: int, *, due_at: datetime | None) -> Reached:
    """Return a predicate on an order: this extension request is pending, or `due_at` has been extended."""

    def reached(order: View) -> bool:
        is_extended = due_at is not None and due_of(order) not in (None, due_at)
        return is_extended or _pending_request(order) == ("extension", days, None, None)

    return reached


def suspension_asked(reason: str, until: date) -> Reached:
    """Return a predicate on an order: this suspension request is pending or has been granted."""
    wanted = ("suspension", None, reason, until.isoformat())
    return lambda order: order["state"] == "suspended" or _pending_request(order) == wanted


def due_of(order: View) -> datetime | None:
    """Return when the department's part is due, None while the order is suspended."""
    due_at = order.get("due_at")
    return None if due_at is None else datetime.fromisoformat(due_at)


def _pending_request(order: View) -> tuple[Any, ...]:
    request = order.get("asked") or {}
    return tuple(request.get(field) for field in ("kind", "days", "reason", "review_on"))
