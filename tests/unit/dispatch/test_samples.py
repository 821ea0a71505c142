"""How much is kept of messages that nobody can use."""

from services.dispatch.work_order.replies.handlers import (
    MAX_MESSAGE_BYTES,
    MAX_PARKED,
    WITHIN_S,
    ParkingLimiter,
)


def test_a_flood_leaves_a_hundred_an_hour_and_each_sender_has_its_own() -> None:
    samples = ParkingLimiter()
    assert [samples.take("GAF", 100, now=float(n)) for n in range(MAX_PARKED + 5)] == [True] * MAX_PARKED + [
        False
    ] * 5
    assert samples.take("CGJ", 100, now=1.0)
    assert [samples.take("GAF", 100, now=WITHIN_S + n) for n in range(2)] == [True, True]
    assert not samples.take("GAF", 100, now=WITHIN_S + 1.5)


def test_what_is_too_long_is_not_kept_and_counts_for_nothing() -> None:
    samples = ParkingLimiter()
    for _ in range(MAX_PARKED + 1):
        assert not samples.take("GAF", MAX_MESSAGE_BYTES + 1, now=0.0)
    assert samples.take("GAF", MAX_MESSAGE_BYTES, now=0.0)
