"""Takes cases from report to archive while faults are injected."""

import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import Any

from demo.http_client import RefusedError
from tools.fault.history import CLIENTS, RECEIVED, Log
from tools.fault.load.department import Department
from tools.fault.load.participants import CATEGORIES, Participants
from tools.fault.load.recording_client import GivenUpError, LongestWait, RecordingClient, Request

THREADS = 32
LIST_EVERY_S, REPEAT_EVERY_S = 0.5, 1.0
_IDLE_S = 0.02
_FAILED = (RefusedError, OSError, ValueError)
_TEXT = "路灯不亮, 夜间行走不便, 请尽快维修。"
_RESULT = "已更换灯泡和镇流器, 路灯恢复正常。"
_SATISFIED = {"resolved": True, "score": 5, "channel": "phone"}

Task = Callable[[RecordingClient], None]
Case = dict[str, Any]


@dataclass(frozen=True)
class Pace:
    """The limits of the load.

    `per_s` is the maximum of new reports per second, and `alive` the maximum of open loops. If `reconciles`
    is true, departments ask for orders that have not arrived in time.
    """

    per_s: float
    alive: int
    reconciles: bool = True


REST = Pace(0.0, 0)


@dataclass
class Tally:
    """The progress of all loops. Times in monotonic seconds, by case id."""

    accepted: dict[str, float] = field(default_factory=dict)
    archived: dict[str, float] = field(default_factory=dict)
    refused: Counter[str] = field(default_factory=Counter)
    reported: int = 0
    rejected: int = 0

    @property
    def alive(self) -> int:
        """The number of open loops: reported, not rejected, and not archived yet."""
        return self.reported - self.rejected - len(self.archived)


class Loops:
    """Runs closed loops at a given pace until `close` is called.

    Every request is repeated under its idempotency key until the answer is definite.
    """

    def __init__(
        self, port: int, participants: Participants, folder: Path, *, on_delivery: Callable[[float], None]
    ) -> None:
        self._port = port
        self._participants = participants
        self._on_delivery = on_delivery
        self._clients = Log(folder / CLIENTS)
        self._received = Log(folder / RECEIVED)
        self._departments = {
            code: Department(
                code,
                access.amqp_uri,
                clients=self._clients,
                received=self._received,
                on_offered=self._on_order_offered,
                on_signed=self._on_order_signed,
            )
            for code, access in participants.departments.items()
        }
        self._key_suffix = ""
        self._pace = REST
        self._tasks: SimpleQueue[Task] = SimpleQueue()
        self._queued_for_check: set[str] = set()
        self._stopped = threading.Event()
        self._active = threading.Event()
        self._active.set()
        self._lock = threading.Lock()
        self.longest = LongestWait()
        self.unexpected_answers: Counter[str] = Counter()
        self.tally = Tally()
        self._threads = self._make_threads()

    def start(self) -> None:
        """Start all people and departments."""
        for department in self._departments.values():
            department.start()
        for thread in self._threads:
            thread.start()

    def take_over(self, cases: Sequence[Case], *, number: int) -> None:
        """Continue the unfinished `cases` of an earlier run that sent `number` reports.

        Only return visits and archiving have to be queued here: departments are offered their orders again,
        and grid workers find their checks in a list.
        """
        # Earlier reports that are not continued count as rejected, so that `tally.alive` leaves them out.
        self.tally.reported, self.tally.rejected = number, number - len(cases)
        # Results have another photo and time than those of the earlier run, so they need other keys.
        self._key_suffix = f"-{number}"
        for case in cases:
            if case["state"] == "checked":
                self._tasks.put(lambda client, case=case: self._record_return_visit(client, case))  # type: ignore[misc]
            if case["state"] == "closed":
                self._tasks.put(lambda client, case=case: self._archive_case(client, case))  # type: ignore[misc]

    def close(self) -> None:
        """Stop all people and departments."""
        self._stopped.set()
        self._active.set()
        for thread in self._threads:
            thread.join(timeout=35)
        for department in self._departments.values():
            department.stop()
        for log in (self._clients, self._received):
            log.close()

    def set_pace(self, pace: Pace) -> None:
        """Change the pace of new reports."""
        self._pace = pace

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Let people and departments finish their current requests, and send no new ones."""
        self._active.clear()
        try:
            yield
        finally:
            self._active.set()

    def refusals(self) -> Counter[str]:
        """Return the number of definite refusals, by action and code."""
        by_departments = Counter(word for each in self._departments.values() for word in each.refused)
        return self.tally.refused + by_departments

    def _count_unexpected(self, words: str) -> None:
        with self._lock:
            self.unexpected_answers[words] += 1

    def _make_threads(self) -> list[threading.Thread]:
        targets: list[tuple[Callable[..., None], tuple[str, ...]]] = [
            *[(self._run_worker, ())] * THREADS,
            *((self._poll_checks, (grid,)) for grid in self._participants.workers),
            (self._repeat_messages, ()),
            (self._start_loops, ()),
        ]
        return [threading.Thread(target=target, args=args, daemon=True) for target, args in targets]

    def _open_client(self) -> closing[RecordingClient]:
        return closing(
            RecordingClient(
                self._port,
                self._clients,
                self.longest,
                self._stopped.is_set,
                on_unexpected=self._count_unexpected,
            )
        )

    def _start_loops(self) -> None:
        due = time.monotonic()
        while not self._stopped.is_set():
            pace, now = self._pace, time.monotonic()
            is_full = self.tally.alive >= pace.alive or self._tasks.qsize() > THREADS or pace == REST
            if now < due or is_full or not self._active.is_set():
                time.sleep(_IDLE_S)
                continue
            # Reports that could not be sent in time are not made up for.
            due = max(due, now - 1.0) + 1.0 / pace.per_s
            number = self.tally.reported
            self.tally.reported += 1
            self._tasks.put(lambda client, number=number: self._report_case(client, number))  # type: ignore[misc]

    def _run_worker(self) -> None:
        with self._open_client() as client:
            while not self._stopped.is_set():
                self._active.wait()
                with suppress(Empty):
                    self._run_task(self._tasks.get(timeout=0.2), client)

    def _run_task(self, task: Task, client: RecordingClient) -> None:
        try:
            task(client)
        except RefusedError as error:
            path = str(error).partition(":")[0]
            step = path.rpartition("/")[2]
            with self._lock:
                self.tally.refused[f"{step}: {error.status} {error.code}"] += 1
        except GivenUpError:
            return

    def _poll_checks(self, grid: str) -> None:
        """Poll the list of cases that wait for a grid worker's check."""
        with self._open_client() as client:
            while not self._stopped.wait(LIST_EVERY_S):
                self._active.wait()
                with suppress(*_FAILED):
                    page = client.get(
                        f"/api/v1/cases?state=answered&grid={grid}&limit=100",
                        self._participants.workers[grid],
                    )
                    self._queue_checks(page["items"])

    def _queue_checks(self, cases: list[Case]) -> None:
        for case in cases:
            if case["case_id"] not in self._queued_for_check:
                self._queued_for_check.add(case["case_id"])
                self._tasks.put(lambda client, case=case: self._check_result(client, case))  # type: ignore[misc]

    def _repeat_messages(self) -> None:
        while not self._stopped.wait(REPEAT_EVERY_S):
            if self._active.is_set():
                for department in self._departments.values():
                    department.repeat_unanswered(reconciles=self._pace.reconciles)

    def _report_case(self, client: RecordingClient, number: int) -> None:
        grid = list(self._participants.workers)[number % len(self._participants.workers)]
        category = list(CATEGORIES)[number // len(self._participants.workers) % len(CATEGORIES)]
        op = f"r{number:07}"
        body = {
            "grid": grid,
            "category": category,
            "text": f"{_TEXT}{op}",
            "occurred_at": datetime.now(UTC).isoformat(),
            "channel": "app",
            "evidence": [self._participants.photos[grid]],
        }
        token = self._participants.workers[grid]
        try:
            receipt = client.post(Request(op, "report", f"worker-{grid}", token, "/api/v1/cases", body))
        except RefusedError:
            with self._lock:
                self.tally.rejected += 1
            raise
        self.tally.accepted[receipt["case_id"]] = time.monotonic()
        self._departments[CATEGORIES[category]].expect(receipt["case_id"])

    def _on_order_offered(self, order: Case) -> None:
        if (accepted_at := self.tally.accepted.get(order["case_id"])) is not None:
            self._on_delivery(accepted_at)
        department = self._departments[CATEGORIES[order["category"]]]
        self._tasks.put(lambda _client: department.sign(order))

    def _on_order_signed(self, order: Case) -> None:
        self._tasks.put(lambda client: self._hand_in_result(client, order))

    def _hand_in_result(self, client: RecordingClient, order: Case) -> None:
        code = CATEGORIES[order["category"]]
        access, order_id = self._participants.departments[code], order["order_id"]
        body = {
            "text": _RESULT,
            "contact": {"at": datetime.now(UTC).isoformat(), "channel": "phone", "note": ""},
            "evidence": [access.photo],
        }
        path = f"/api/v1/department/orders/{order_id}/results"
        request = Request(
            f"hand_in-{order_id}{self._key_suffix}", "hand_in", f"department-{code}", access.token, path, body
        )
        receipt = client.post(request._replace(case_id=order["case_id"]))
        self._departments[code].complete(order, receipt)

    def _check_result(self, client: RecordingClient, case: Case) -> None:
        grid = case["grid"]
        who = (f"worker-{grid}", self._participants.workers[grid])
        body = {"evidence": [self._participants.photos_after[grid]]}
        client.post(_build_step_request(case, "check", "checks", who, body))
        self._tasks.put(lambda again: self._record_return_visit(again, case))

    def _record_return_visit(self, client: RecordingClient, case: Case) -> None:
        community = case["community"]
        who = (f"clerk-{community}", self._participants.clerks[community])
        client.post(_build_step_request(case, "visit", "visits/satisfied", who, _SATISFIED))
        self._tasks.put(lambda again: self._archive_case(again, case))

    def _archive_case(self, client: RecordingClient, case: Case) -> None:
        client.post(
            _build_step_request(case, "archive", "archive", ("archivist", self._participants.archivist), {})
        )
        self.tally.archived[case["case_id"]] = time.monotonic()


def _build_step_request(case: Case, action: str, path: str, who: tuple[str, str], body: Case) -> Request:
    """Return the request for one step of a case; `who` is the user's name and token."""
    case_id = case["case_id"]
    whole = f"/api/v1/cases/{case_id}/{path}"
    return Request(f"{action}-{case_id}", action, *who, whole, body, case_id)
