"""A department floods the broker with messages or connections: others are served as before.

Seen failing: with one reply queue for all departments (`topology.list_bindings`), where nobody was answered
within two minutes of a flood.
"""

import time
from collections.abc import Iterator

import pytest

from contracts import naming, topology
from ops.cell import Cell
from services.dispatch.work_order.replies.handlers import MAX_PARKED
from tests.support.departments import MISBEHAVING, DispatchService
from tests.support.messages import rows
from tests.support.toy.process import eventually

OWN, REPLIES_QUEUE = naming.name_department_queue(MISBEHAVING), naming.name_reply_queue(MISBEHAVING)
# Measured on two cores: at most 0.6 s and 0.1 s. Behind the flood, answers would take minutes.
SIGNED_WITHIN_S, ASKED_WITHIN_S = 6.0, 3.0
# The others wait while the broker writes the first of the 8 MiB messages to a slow disk.
BEHIND_HUGE_MESSAGES_S = 45.0
HEAD_START_S, ROUNDS = 1.5, 4
ALARM = "memory resource limit alarm set"

pytestmark = pytest.mark.release


@pytest.fixture(autouse=True)
def _quiet(dispatch: DispatchService) -> Iterator[None]:
    yield
    dispatch.empty(OWN, REPLIES_QUEUE)


@pytest.fixture(scope="module", autouse=True)
def _warm(dispatch: DispatchService) -> None:
    dispatch.measure(rounds=2)


def check_that_others_are_served(dispatch: DispatchService, *, within_s: float = SIGNED_WITHIN_S) -> None:
    times = dispatch.measure(rounds=ROUNDS)
    print(times)
    assert times.slowest < within_s
    assert times.asked < ASKED_WITHIN_S


def test_a_flood_is_capped_holds_up_no_other_department_and_is_over_afterwards(
    dispatch: DispatchService,
) -> None:
    """Seen failing without `x-max-length` on the reply queue, which held 1.7 million in eight minutes."""
    with dispatch.during("flood"):
        began = time.monotonic()
        eventually(lambda: dispatch.depth(REPLIES_QUEUE) >= 0.9 * topology.REPLIES_HELD, every_s=0.2)
        # At the rate at which it was filled, a queue without a limit would double meanwhile.
        until = time.monotonic() + (time.monotonic() - began)
        check_that_others_are_served(dispatch)
        time.sleep(max(0.0, until - time.monotonic()))
        assert dispatch.depth(REPLIES_QUEUE) <= 1.5 * topology.REPLIES_HELD
    eventually(lambda: dispatch.depth(REPLIES_QUEUE) == 0, within_s=120, every_s=0.2)
    check_that_others_are_served(dispatch)


def test_garbage_holds_up_no_other_department_and_only_samples_are_kept(dispatch: DispatchService) -> None:
    """Seen failing without `Samples` in the processor of replies: each of thousands was parked."""
    with dispatch.during("flood_of_garbage"):
        eventually(lambda: dispatch.depth(REPLIES_QUEUE) >= 0.9 * topology.REPLIES_HELD, every_s=0.2)
        check_that_others_are_served(dispatch)
    waiting = dispatch.depth(REPLIES_QUEUE)
    eventually(lambda: dispatch.depth(REPLIES_QUEUE) <= max(0, waiting - 4 * MAX_PARKED), within_s=120)
    ((kept,),) = rows(
        dispatch.database, "SELECT count(*) FROM inbox_parked WHERE routing_key = :code", code=MISBEHAVING
    )
    assert 0 < kept <= 2 * MAX_PARKED


def test_huge_messages_raise_no_memory_alarm(dispatch: DispatchService, server_cell: Cell) -> None:
    """The alarm would block every publisher. Seen failing with RabbitMQ's default credit of 400 messages."""
    log = server_cell.logs / "rabbitmq.log"
    before = log.read_text("utf-8").count(ALARM)
    with dispatch.during("huge_messages"):
        time.sleep(HEAD_START_S)
        check_that_others_are_served(dispatch, within_s=BEHIND_HUGE_MESSAGES_S)
    assert log.read_text("utf-8").count(ALARM) == before


@pytest.mark.parametrize("misbehaviour", ["flood_without_a_name", "connections", "channels", "never_acks"])
def test_other_departments_are_served_while_one_misbehaves(
    dispatch: DispatchService, misbehaviour: str
) -> None:
    """The broker's limits protect against most of these."""
    if misbehaviour == "never_acks":
        for _ in range(20):
            dispatch.offer(MISBEHAVING)
    with dispatch.during(misbehaviour):
        time.sleep(HEAD_START_S)
        check_that_others_are_served(dispatch)
