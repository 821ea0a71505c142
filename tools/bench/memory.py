"""Measures how much memory processes take while something runs."""

import threading
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress

import msgspec
import psutil

_EVERY_S = 0.2
_MB = 1_000_000


class ExportFigures(msgspec.Struct, frozen=True, kw_only=True):
    """One export. `peaks_mb` are resident sizes."""

    rows: int
    seconds: float
    file_mb: float
    peaks_mb: dict[str, int]


@contextmanager
def watch_peaks_mb(groups: Mapping[str, Callable[[], Iterable[psutil.Process]]]) -> Iterator[dict[str, int]]:
    """Yield the largest resident size that any one process of each group reaches, once the block ends."""
    peaks, ended = defaultdict[str, int](int), threading.Event()

    def sample() -> None:
        while not ended.wait(_EVERY_S):
            for name, processes in groups.items():
                with suppress(psutil.NoSuchProcess):
                    peaks[name] = max(peaks[name], measure_largest_mb(processes()))

    sampler = threading.Thread(target=sample)
    sampler.start()
    try:
        yield peaks
    finally:
        ended.set()
        sampler.join()


def measure_largest_mb(processes: Iterable[psutil.Process]) -> int:
    """Return the resident size of the largest of some processes."""
    return max((each.memory_info().rss // _MB for each in processes), default=0)


def list_process_tree(pid: int) -> list[psutil.Process]:
    """Return a process and all its descendants."""
    root = psutil.Process(pid)
    return [root, *root.children(recursive=True)]
