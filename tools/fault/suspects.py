"""Replays valid messages that were parked because their service was killed twice while handling them."""

from chassis.processing.parking import SUSPECTED
from ops.parked.repository import ParkedMessages
from tools.fault import poison


def settle_suspects(parked: ParkedMessages) -> int:
    """Replay the valid messages that were parked because a fault killed the process that handled them.

    Returns their number. A message with a `remedy`, such as a department's, cannot be replayed. It is
    skipped, and the department sends it again.
    """
    suspects = [each for each in parked.all() if each.reason == SUSPECTED and each.source != poison.SOURCE]
    for each in suspects:
        settle = parked.skip if each.remedy else parked.replay
        settle(each.key, by="the fault suite", because="its process was killed from outside")
    return len(suspects)
