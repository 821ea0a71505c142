"""The shape of a benchmark: it takes `Options`, prints its details, and yields rows of the manual's table."""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import NamedTuple

from ops.runtime.display import Display


class Options(NamedTuple):
    """The options of `./qiaotou bench`.

    `against` is a Git revision to compare with, and `smoke` asks for a short run. Without `cases` or
    `persons`, a benchmark uses the size that the manual states. `cells` are folders of cells to use instead
    of a new one.
    """

    display: Display
    against: str | None = None
    smoke: bool = False
    cases: int | None = None
    persons: int | None = None
    cells: tuple[Path, ...] = ()


class Row(NamedTuple):
    """What was measured, and its figure. With `fails`, a goal was missed or a request failed."""

    measures: str
    result: str
    fails: bool = False


class Latency(NamedTuple):
    """The response times of one kind of query, in milliseconds."""

    kind: str
    asked: int
    p50_ms: float
    p95_ms: float
    p99_ms: float


def summarise_latency(kind: str, spent: list[float]) -> Latency:
    """Return the response times of one kind of query, measured in seconds."""
    ordered = sorted(spent)

    def at(share: float) -> float:
        return round(ordered[min(len(ordered) - 1, int(len(ordered) * share))] * 1000, 1)

    return Latency(kind=kind, asked=len(ordered), p50_ms=at(0.5), p95_ms=at(0.95), p99_ms=at(0.99))


def print_latencies(display: Display, title: str, latencies: Iterable[Latency]) -> None:
    """Print the response times of each kind of query."""
    rows = [[str(value) for value in each] for each in latencies]
    display.table(title, ("query", "number", "p50 ms", "p95 ms", "p99 ms"), rows)


def print_by_process(display: Display, title: str, columns: Mapping[str, Mapping[str, float]]) -> None:
    """Print a table with a row for each process; `columns` has the figures by heading, then by process."""
    names = dict.fromkeys(name for column in columns.values() for name in column)
    rows = [(name, *(f"{column.get(name, 0):.1f}" for column in columns.values())) for name in names]
    display.table(title, ("process", *columns), rows)
