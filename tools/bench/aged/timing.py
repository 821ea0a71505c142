"""How long one piece of work took, and whether it failed."""

import time
from collections.abc import Callable

import msgspec


class Timing(msgspec.Struct, frozen=True):
    """`error` is empty if the work succeeded."""

    name: str
    seconds: float
    error: str = ""


def time_work(name: str, work: Callable[[], object]) -> Timing:
    """Do the work once."""
    began, error = time.monotonic(), ""
    try:
        work()
    except Exception as raised:  # noqa: BLE001 - the table shows it
        error = f"{type(raised).__name__}: {raised}".partition("\n")[0][:120]
    return Timing(name, time.monotonic() - began, error)
