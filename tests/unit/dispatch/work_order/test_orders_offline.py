"""What a department's officer did without a connection."""

from datetime import datetime, timedelta

import msgspec
import pytest

from contracts.dispatch.events import WorkOrderCompleted, WorkOrderSigned
from services.dispatch.work_order.handling import complete, complete_part, sign
from tests.unit.dispatch.builders import (
    CO_HANDLER,
    NOW,
    THE_CO_HANDLER,
    THE_LEAD,
    a_result,
    a_signed_order,
    an_order,
)

SIGNED, DONE, ARRIVED = (NOW + timedelta(hours=hours) for hours in (1, 2, 9))


def test_an_order_counts_as_signed_and_completed_when_it_was() -> None:
    signed = sign(an_order(co_handlers=()), by=THE_LEAD, now=ARRIVED, done_at=SIGNED)
    (event,) = signed.events
    assert isinstance(event, WorkOrderSigned)
    assert (signed.order.signed_at, event.done_at, event.at) == (SIGNED, SIGNED, ARRIVED)
    assert signed.detail == {"done_at": SIGNED.isoformat()}
    result = a_result(signed.order)
    given = {"result_sha256": result.sha256, "by": THE_LEAD, "now": ARRIVED, "done_at": DONE}
    completed = complete(signed.order, result, **given)
    (event,) = completed.events
    assert isinstance(event, WorkOrderCompleted)
    assert (completed.order.completed_at, event.done_at, event.at) == (DONE, DONE, ARRIVED)


@pytest.mark.parametrize("done_at", [None, SIGNED, ARRIVED + timedelta(minutes=1)])
def test_what_was_done_before_the_signature_or_not_yet_counts_from_its_arrival(
    done_at: datetime | None,
) -> None:
    order = msgspec.structs.replace(a_signed_order(), signed_at=SIGNED)
    result = a_result(order)
    completed = complete(
        order, result, result_sha256=result.sha256, by=THE_LEAD, now=ARRIVED, done_at=done_at
    )
    (event,) = completed.events
    assert isinstance(event, WorkOrderCompleted)
    assert (completed.order.completed_at, event.done_at, completed.detail) == (ARRIVED, None, {})


def test_a_part_was_done_when_its_officer_did_it() -> None:
    order = a_signed_order(co_handlers=(CO_HANDLER,))
    result = a_result(order, department=CO_HANDLER)
    given = {"result_sha256": result.sha256, "by": THE_CO_HANDLER, "now": ARRIVED, "done_at": DONE}
    assert complete_part(order, result, **given).detail == {"party": CO_HANDLER, "done_at": DONE.isoformat()}


@pytest.mark.parametrize(
    ("done_h", "arrived_h", "counts"),
    [(-1, 11, True), (-1, 12, False), (-1, 35, False), (-20, -1, True), (1, 35, True)],
    ids=["offline for 12 hours", "for 13", "35 hours late", "in time anyway", "late anyway"],
)
def test_a_late_result_is_not_made_punctual_by_its_own_word(
    done_h: int, arrived_h: int, *, counts: bool
) -> None:
    order = a_signed_order(co_handlers=())
    done, now = (order.parties[0].term.due_at + timedelta(hours=each) for each in (done_h, arrived_h))
    result = a_result(order)
    completed = complete(order, result, result_sha256=result.sha256, by=THE_LEAD, now=now, done_at=done)
    (event,) = completed.events
    assert isinstance(event, WorkOrderCompleted)
    expected = (done, done, None) if counts else (now, None, done)
    assert (completed.order.completed_at, event.done_at, event.claimed_at) == expected
