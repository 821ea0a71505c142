"""A thread pool for requests that call services several times concurrently."""

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor


class ThreadPool:
    """A thread pool that all requests of a process share. Its threads start when they are needed."""

    def __init__(self, size: int) -> None:
        self._pool = ThreadPoolExecutor(size, thread_name_prefix="thread_pool")

    def map[T, R](self, work: Callable[[T], R], things: Sequence[T]) -> list[R]:
        """Return the results of `work` in the order of `things`. It runs without Flask's request context."""
        return list(self._pool.map(work, things))

    def close(self) -> None:
        """Shut the pool down, cancelling work that has not started."""
        self._pool.shutdown(wait=False, cancel_futures=True)
