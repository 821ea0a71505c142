"""Restarts processes by SIGTERM, and counts the messages that are delivered or executed twice as a result."""

import time
from collections import Counter

from ops.cell import SERVICES
from tools.fault.target import Target
from tools.fault.traffic import Traffic


class Restarts:
    """Restarts processes one by one, and measures how long they take to stop and what is repeated.

    `delivered_again` counts the messages that the broker redelivered, by restarted process.
    """

    def __init__(self, target: Target, traffic: Traffic) -> None:
        self._target = target
        self._traffic = traffic
        self._delivered_before = traffic.redelivered()
        # The counters of a process begin at zero when it starts.
        self._duplicates_before = {name: traffic.duplicates(name) for name in SERVICES}
        self._earlier_duplicates = 0
        self.count = 0
        self.longest_stop_s = 0.0
        self.delivered_again: Counter[str] = Counter()

    def stop_and_start(self, name: str) -> None:
        """Stop a process by SIGTERM and start it again; the caller waits until it is healthy."""
        # A service's counter is lost with its process, so it is read first.
        if name in self._duplicates_before:
            self._earlier_duplicates += self._count_new_duplicates(name)
            self._duplicates_before[name] = 0
        began = time.monotonic()
        self._target.supervisor.stop([name])
        self.longest_stop_s = max(self.longest_stop_s, round(time.monotonic() - began, 3))
        self._target.supervisor.launch([name])
        self.count += 1

    def count_redeliveries(self, name: str) -> None:
        """Count the messages that were redelivered because of this restart."""
        so_far = self._delivered_before + self.delivered_again.total()
        self.delivered_again[name] += self._traffic.redelivered() - so_far

    def count_executed_twice(self) -> int:
        """Return how many events reached an inbox that had already applied them."""
        return self._earlier_duplicates + sum(map(self._count_new_duplicates, SERVICES))

    def _count_new_duplicates(self, name: str) -> int:
        now, before = self._traffic.duplicates(name), self._duplicates_before[name]
        # A process that crashed meanwhile has begun at zero again.
        return now - before if now >= before else now
