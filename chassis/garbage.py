"""Garbage collector settings for long-running processes."""

import gc

# One batch of messages reaches the default of 700 several times, so its objects would be scanned repeatedly.
_OBJECTS_BETWEEN_COLLECTIONS = 20_000


def tune_garbage_collector() -> None:
    """Freeze the objects loaded so far, and raise the collection threshold.

    Call this before a fork. Otherwise a collection would write to the memory pages that the processes share,
    and each process would get its own copy of them.
    """
    gc.freeze()
    gc.set_threshold(_OBJECTS_BETWEEN_COLLECTIONS)
