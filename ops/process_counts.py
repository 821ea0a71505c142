"""The number and names of the processes of each service and of the gateway, such as `intake-2`."""

import re
from collections.abc import Iterable

from contracts.naming import PARTITIONS
from ops.errors import OperatorError

GATEWAY = "gateway"
_MAX_GATEWAYS = 4
_COUNT = re.compile(r"(\w+)=(\d{1,3})")


def get_max_processes(process: str, services: Iterable[str]) -> int:
    """Return the maximum number of processes of a kind. The relay and live run only one."""
    if process in services:
        return PARTITIONS
    return _MAX_GATEWAYS if process == GATEWAY else 1


def list_names(process: str, count: int) -> tuple[str, ...]:
    """Return the names of the processes of one kind. The first has the name of the kind."""
    return (process, *(f"{process}-{number}" for number in range(2, count + 1)))


def get_kind(name: str) -> str:
    """Return which kind of process has this name: `intake` for `intake-2`."""
    return name.partition("-")[0]


def read_counts(texts: Iterable[str], *, services: Iterable[str]) -> dict[str, int]:
    """Parse process counts such as `intake=2` and `gateway=3`. Raises: OperatorError."""
    counts = {}
    for text in texts:
        found = _COUNT.fullmatch(text)
        if found is None:
            raise OperatorError(f"{text!r} is not a process and a number, such as intake=2.")
        process = found[1]
        count = int(found[2])
        most = get_max_processes(process, services)
        if process not in {*services, GATEWAY}:
            raise OperatorError(f"Only {', '.join(services)} and {GATEWAY} can have several processes.")
        if not 1 <= count <= most:
            raise OperatorError(f"{process} can have 1 to {most} processes.")
        counts[process] = count
    return counts
