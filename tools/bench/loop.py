"""Takes cases from report to archive over HTTP and AMQP, as people and a department do."""

import threading
import time
from collections.abc import Callable
from contextlib import closing, suppress
from dataclasses import dataclass, field
from queue import Empty, SimpleQueue
from typing import Any

from demo.http_client import Client, RefusedError
from tools.bench import steps
from tools.bench.client import LoadClient
from tools.bench.department import Department
from tools.bench.participants import Participants

THREADS = 32
LIST_EVERY_S = 0.5
REPEAT_AFTER_S = 3.0
# With more, the repeats would keep the department's queue of replies full.
_MAX_REPEATS_PER_S = 10


@dataclass
class Tally:
    """The end of each loop (monotonic seconds, by case id), and all errors."""

    ended: dict[str, float] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)


class Loops:
    """Takes `total` cases from report to archive, `in_flight` at a time.

    Each step is a task that a pool of threads runs. `retry_for_s` is for runs with faults: requests are
    retried for that long, and the department repeats its replies.
    """

    def __init__(
        self,
        host: str,
        port: int,
        participants: Participants,
        *,
        total: int,
        in_flight: int,
        retry_for_s: float = 0.0,
    ) -> None:
        self._address = (host, port)
        self._retry_for_s = retry_for_s
        self._participants = participants
        self._total = total
        self._repeat_after_s = max(REPEAT_AFTER_S, in_flight / _MAX_REPEATS_PER_S)
        self._slots = threading.Semaphore(in_flight)
        self._tasks: SimpleQueue[Callable[[Client], None]] = SimpleQueue()
        self._stopped = threading.Event()
        self._queued_for_check: set[str] = set()
        self._order_ids: set[str] = set()
        # By case id: when its order was last completed, the order's id, and the receipt of the result.
        self._handed_in: dict[str, tuple[float, str, dict[str, Any]]] = {}
        self._department = Department(
            participants.department_code, participants.department_amqp, self._on_order_offered
        )
        self.tally = Tally()

    def run(self, *, within_s: float) -> Tally:
        """Return when every case is archived or has failed, or after `within_s`."""
        threads = [threading.Thread(target=self._run_worker, daemon=True) for _ in range(THREADS)]
        threads += [
            threading.Thread(target=self._poll_checks, args=(grid,), daemon=True)
            for grid in self._participants.grids
        ]
        if self._retry_for_s:
            threads.append(threading.Thread(target=self._repeat_replies, daemon=True))
        self._department.start()
        for thread in threads:
            thread.start()
        until = time.monotonic() + within_s
        threading.Thread(target=self._start_loops, daemon=True).start()
        while len(self.tally.ended) + len(self.tally.errors) < self._total and time.monotonic() < until:
            time.sleep(0.02)
        self._stopped.set()
        for thread in threads:
            thread.join(timeout=10)
        self._department.stop()
        self.tally.errors.extend(self._department.refused)
        return self.tally

    def _repeat_replies(self) -> None:
        """Repeat a department's replies: without publisher confirms, a fault may have lost them."""
        while not self._stopped.wait(REPEAT_AFTER_S):
            now = time.monotonic()
            for case_id, (sent_at, order_id, receipt) in list(self._handed_in.items()):
                if now - sent_at > self._repeat_after_s:
                    self._handed_in[case_id] = (now, order_id, receipt)
                    self._department.repeat(order_id, receipt)

    def _start_loops(self) -> None:
        for number in range(self._total):
            self._slots.acquire()
            if self._stopped.is_set():
                return
            grid = self._participants.grids[number % len(self._participants.grids)]
            self._tasks.put(lambda client, grid=grid: self._report_case(client, grid))  # type: ignore[misc]

    def _run_worker(self) -> None:
        with closing(LoadClient(*self._address, retry_for_s=self._retry_for_s)) as client:
            while not self._stopped.is_set():
                with suppress(Empty):
                    self._run_task(self._tasks.get(timeout=0.2), client)

    def _run_task(self, task: Callable[[Client], None], client: Client) -> None:
        try:
            task(client)
        except (RefusedError, OSError) as error:
            # A failed loop ends here and makes room for another.
            self.tally.errors.append(str(error)[:300])
            self._slots.release()

    def _poll_checks(self, grid: str) -> None:
        """Poll the list of cases that wait for a grid worker's check."""
        with closing(LoadClient(*self._address, retry_for_s=self._retry_for_s)) as client:
            while not self._stopped.wait(LIST_EVERY_S):
                try:
                    cases = steps.list_answered_cases(client, self._participants, grid)
                except (RefusedError, OSError) as error:
                    self.tally.errors.append(str(error)[:300])
                else:
                    self._queue_checks(cases)

    def _queue_checks(self, cases: list[dict[str, Any]]) -> None:
        for case in cases:
            self._handed_in.pop(case["case_id"], None)
            if case["case_id"] not in self._queued_for_check:
                self._queued_for_check.add(case["case_id"])
                self._tasks.put(lambda client, case=case: self._check_result(client, case))  # type: ignore[misc]

    def _report_case(self, client: Client, grid: str) -> None:
        steps.report(client, self._participants, grid)

    def _on_order_offered(self, order: dict[str, Any]) -> None:
        # An order may be delivered twice, e.g. after a lost connection, but has one result.
        if order["order_id"] in self._order_ids:
            return
        self._order_ids.add(order["order_id"])
        self._tasks.put(lambda client: self._hand_in_and_complete(client, order))

    def _hand_in_and_complete(self, client: Client, order: dict[str, Any]) -> None:
        receipt = steps.hand_in(client, self._participants, order["order_id"])
        self._department.complete(order["order_id"], receipt)
        self._handed_in[order["case_id"]] = (time.monotonic(), order["order_id"], receipt)

    def _check_result(self, client: Client, case: dict[str, Any]) -> None:
        steps.check(client, self._participants, case)
        self._tasks.put(lambda again: self._record_return_visit(again, case))

    def _record_return_visit(self, client: Client, case: dict[str, Any]) -> None:
        steps.record_return_visit(client, self._participants, case)
        self._tasks.put(lambda again: self._archive_case(again, case))

    def _archive_case(self, client: Client, case: dict[str, Any]) -> None:
        steps.archive(client, self._participants, case)
        self.tally.ended[case["case_id"]] = time.monotonic()
        self._slots.release()
