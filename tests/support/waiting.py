"""When a test that waits looks again."""

import time
from collections.abc import Iterator

_LONGEST_PAUSE_S = 0.25


def looks(within_s: float, *, every_s: float) -> Iterator[None]:
    """Yield until the time is up, ever less often: looking takes CPU from what the test waits for."""
    began = time.monotonic()
    yield
    while (waited_s := time.monotonic() - began) < within_s:
        time.sleep(max(every_s, min(waited_s / 5, _LONGEST_PAUSE_S)))
        yield
