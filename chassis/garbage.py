"""Settings of the garbage collector for a process that runs for long."""

import gc

# Python's 700 are reached several times in one batch of messages, whose objects are then examined repeatedly.
_OBJECTS_BETWEEN_COLLECTIONS = 20_000


def collect_less() -> None:
    """Exempt what is loaded by now from collections, and collect seldom.

    Call it before a fork: a collection would write to the pages that the processes share.
    """
    gc.freeze()
    gc.set_threshold(_OBJECTS_BETWEEN_COLLECTIONS)
