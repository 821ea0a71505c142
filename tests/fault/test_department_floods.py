"""A department floods the broker with messages or connections: others are served as before.

Seen failing: with one reply queue for all departments (`topology.bindings`), where nobody was answered
within two minutes of a flood.
"""

import time
from collections.abc import Iterator

import pytest

from contracts import naming, topology
from services.dispatch.work_order.replies.handlers import MOST
from tests.support.departments import MISBEHAVING, DispatchService
from tests.support.messages import rows
from tests.support.toy.process import eventually

OWN, REPLIES_QUEUE = naming.department_queue(MISBEHAVING), naming.reply_queue(MISBEHAVING)
# Measured on two cores: at most 0.6 s and 0.1 s. Behind the flood, answers would take minutes.
SIGNED_WITHIN_S, ASKED_WITHIN_S = 6.0, 3.0
# 4.5 s: dispatch reads 16 messages of 8 MiB before it comes to another department's.
BEHIND_HUGE_MESSAGES_S = 45.0
MISBEHAVIOURS = (
    "flood",
    "flood_without_a_name",
    "flood_of_garbage",
    "huge_messages",
    "connections",
    "channels",
    "never_acks",
)


@pytest.fixture(autouse=True)
def _quiet(dispatch: DispatchService) -> Iterator[None]:
    yield
    dispatch.empty(OWN, REPLIES_QUEUE)


@pytest.mark.parametrize("misbehaviour", MISBEHAVIOURS)
def test_other_departments_are_served_while_one_misbehaves(
    dispatch: DispatchService, misbehaviour: str, capsys: pytest.CaptureFixture[str]
) -> None:
    """Protection against the other misbehaviours is in the broker's limits.

    Seen failing: with one reply queue for all departments, where nobody was answered within two minutes.
    """
    for _ in range(20):
        dispatch.offer(MISBEHAVING)
    before = dispatch.measure()
    with dispatch.during(misbehaviour):
        during = dispatch.measure(rounds=8)
    ratio = during.signed / before.signed
    with capsys.disabled():
        print(f"\n{misbehaviour}: {during}; before {before}; {ratio:.1f} times as long")
    assert during.slowest < (BEHIND_HUGE_MESSAGES_S if misbehaviour == "huge_messages" else SIGNED_WITHIN_S)
    assert during.asked < ASKED_WITHIN_S


def test_a_flood_is_refused_by_the_broker_once_enough_of_it_waits(dispatch: DispatchService) -> None:
    """Seen failing without `x-max-length` on the reply queue, which held 1.7 million in eight minutes."""
    with dispatch.during("flood", head_start_s=12.0):
        assert dispatch.depth(REPLIES_QUEUE) <= 1.5 * topology.REPLIES_HELD


def test_only_samples_of_garbage_are_kept(dispatch: DispatchService) -> None:
    """Seen failing without `Samples` in the processor of replies: each of thousands was parked."""
    with dispatch.during("flood_of_garbage"):
        time.sleep(2)
    waiting = dispatch.depth(REPLIES_QUEUE)
    eventually(lambda: dispatch.depth(REPLIES_QUEUE) <= max(0, waiting - 4 * MOST), within_s=120)
    ((kept,),) = rows(
        dispatch.database, "SELECT count(*) FROM inbox_parked WHERE routing_key = :code", code=MISBEHAVING
    )
    assert 0 < kept <= 2 * MOST


def test_a_department_is_served_again_after_its_flood(dispatch: DispatchService) -> None:
    with dispatch.during("flood", head_start_s=1.0):
        pass
    eventually(lambda: dispatch.depth(REPLIES_QUEUE) == 0, within_s=120)
    assert dispatch.measure(rounds=3).slowest < SIGNED_WITHIN_S
