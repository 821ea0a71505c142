"""Reduces the number of similar cases in quick tests; `./qiaotou test --ci` tries all of them."""

import os
from collections.abc import Sequence

WHOLE = "QIAOTOU_WHOLE_TEST"


def examples(number: int) -> int:
    """Return the number of examples for hypothesis, ten times as many in `test --ci`."""
    return 10 * number if os.environ.get(WHOLE) else number


def every[T](step: int, cases: Sequence[T], *, start: int = 0) -> Sequence[T]:
    """Return every `step`-th case, beginning with number `start`; all of them in `test --ci`."""
    return cases if os.environ.get(WHOLE) else cases[start % step :: step]
