"""Does what an operator is told to do about a sound event that was in hand at two kills in a row."""

from chassis.processing.parking import SUSPECTED
from fault import poison
from ops.parked.repository import ParkedMessages


def replay_suspects(parked: ParkedMessages) -> int:
    """Replay the cell's own events that were parked as suspects, once; return how many there were."""
    suspects = [each for each in parked.all() if each.reason == SUSPECTED and each.source != poison.SOURCE]
    for each in suspects:
        parked.replay(each.key, by="the fault suite", because="its process was killed from outside")
    return len(suspects)
