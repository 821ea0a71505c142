"""A department misuses its own queue: no order is lost, and no other department is affected."""

import time
from uuid import UUID, uuid4

import amqp
import pytest

from contracts import naming, topology
from contracts.department import Reconcile, SignOrder
from tests.support.departments import MISBEHAVING, DispatchService
from tests.support.messages import rows
from tests.support.servers import connect
from tests.support.toy.process import eventually
from tests.unit.dispatch.builders import LEAD, an_envelope

pytestmark = pytest.mark.extended

QUEUE = naming.name_department_queue(MISBEHAVING)
USER = topology.name_department_user(MISBEHAVING)


def orders_of(dispatch: DispatchService, cases: list[UUID]) -> dict[UUID, str]:
    """Return the state of the orders of these cases, by the order's id."""
    found = "SELECT id, state FROM work_order WHERE case_id = ANY(:cases)"
    return dict(
        eventually(
            lambda: (got := rows(dispatch.database, found, cases=cases)) and len(got) == len(cases) and got
        )
    )


def signed(dispatch: DispatchService, orders: dict[UUID, str]) -> int:
    query = "SELECT count(*) FROM work_order WHERE id = ANY(:ids) AND state = 'signed'"
    return int(rows(dispatch.database, query, ids=list(orders))[0][0])


def offered(dispatch: DispatchService, count: int) -> dict[UUID, str]:
    # The answers to an earlier test's signatures may still be on their way, or with its software.
    eventually(lambda: not rows(dispatch.database, "SELECT 1 FROM outbox WHERE sent_at IS NULL"))
    with connect(dispatch.node.url("operator")) as connection:
        eventually(lambda: not connection.channel().queue_declare(QUEUE, passive=True).consumer_count)
    dispatch.empty(QUEUE)
    orders = orders_of(dispatch, [dispatch.offer(MISBEHAVING) for _ in range(count)])
    eventually(lambda: dispatch.depth(QUEUE) == count)
    return orders


def test_a_department_that_never_acknowledges_is_offered_its_orders_again(dispatch: DispatchService) -> None:
    """Orders that are received and not acknowledged are delivered again, four times, until they are signed.

    Seen failing: with a delivery limit of 1 for departments' queues, where they become dead letters.
    """
    orders = offered(dispatch, 5)
    for _ in range(4):
        with connect(dispatch.node.url(USER)) as connection:
            taken = [eventually(lambda: connection.channel().basic_get(QUEUE)) for _ in orders]
            assert len(taken) == len(orders)
        eventually(lambda: dispatch.depth(QUEUE) == len(orders))
    with dispatch.software(MISBEHAVING):
        eventually(lambda: signed(dispatch, orders) == len(orders))


def test_a_department_that_purges_its_queue_is_offered_its_orders_again(dispatch: DispatchService) -> None:
    """Orders are stored in the database, so a reconcile sends them all again.

    Seen failing: with a `_reconcile` that offers nothing.
    """
    orders = offered(dispatch, 5)
    with connect(dispatch.node.url(USER)) as connection:
        assert connection.channel().queue_purge(QUEUE) == len(orders)
    assert dispatch.depth(QUEUE) == 0
    with dispatch.software(MISBEHAVING):
        dispatch.publish(MISBEHAVING, an_envelope(Reconcile(), MISBEHAVING, uuid4()), user_id=USER)
        eventually(lambda: signed(dispatch, orders) == len(orders))


def test_a_department_that_uses_the_name_of_another_is_refused(dispatch: DispatchService) -> None:
    """Without a name, under another's, under another's key, and about another's order: nothing is signed.

    Seen failing: with a `verify_sender` that trusts the routing key if there is no `user_id`.
    """
    (order_id,) = orders_of(dispatch, [dispatch.offer(MISBEHAVING)])
    about = SignOrder(order_id=order_id)
    dispatch.publish(MISBEHAVING, an_envelope(about, MISBEHAVING, uuid4()))
    with pytest.raises(amqp.PreconditionFailed):
        dispatch.publish(LEAD, an_envelope(about, MISBEHAVING, uuid4()), user_id=USER)
    with pytest.raises(amqp.AccessRefused):
        dispatch.publish(
            LEAD,
            an_envelope(about, MISBEHAVING, uuid4()),
            key=MISBEHAVING,
            user_id=topology.name_department_user(LEAD),
        )
    dispatch.publish(
        LEAD, an_envelope(about, MISBEHAVING, uuid4()), user_id=topology.name_department_user(LEAD)
    )
    copied = {"application_headers": {"CC": [MISBEHAVING], "BCC": [MISBEHAVING]}}
    dispatch.publish(
        LEAD, an_envelope(about, MISBEHAVING, uuid4()), user_id=topology.name_department_user(LEAD), **copied
    )
    eventually(
        lambda: (
            dispatch.depth(naming.name_reply_queue(MISBEHAVING))
            + dispatch.depth(naming.name_reply_queue(LEAD))
            == 0
        )
    )
    dispatch.measure(rounds=2)
    time.sleep(1)
    assert orders_of(dispatch, [_case_of(dispatch, order_id)]) == {order_id: "offered"}


def _case_of(dispatch: DispatchService, order_id: UUID) -> UUID:
    return UUID(
        str(rows(dispatch.database, "SELECT case_id FROM work_order WHERE id = :id", id=order_id)[0][0])
    )
