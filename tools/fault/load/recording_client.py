"""An HTTP client that repeats a request until its answer is definite, and records every attempt."""

import threading
import time
from collections.abc import Callable
from typing import Any, NamedTuple

from demo.http_client import Client, RefusedError
from ops.ports import LOOPBACK
from tools.fault.history import Entry, Log, Outcome

Answer = dict[str, Any]
_FIRST_PAUSE_S, _MAX_PAUSE_S = 0.25, 1.0
_RETRIED = frozenset({429, 500, 503, 504})
# The command may have been carried out.
_UNKNOWN = frozenset({500, 504})
# Errors that are allowed while a part of the cell is down.
_EXPECTED, _SERVER_ERROR = frozenset({503, 504}), 500


class Request(NamedTuple):
    """One operation with its idempotency key."""

    op: str
    action: str
    client: str
    token: str
    path: str
    body: Answer
    case_id: str = ""


class GivenUpError(Exception):
    """The run ended before there was a definite answer."""


class LongestWait:
    """The longest wait for an answer, in seconds, with a description of the request."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self.seconds = 0.0
        self.what = ""

    def record(self, seconds: float, what: str) -> None:
        """Record one wait."""
        with self._lock:
            if seconds > self.seconds:
                self.seconds, self.what = seconds, what


class RecordingClient:
    """One connection that records every attempt. Not thread-safe."""

    def __init__(
        self,
        port: int,
        log: Log,
        longest: LongestWait,
        is_stopped: Callable[[], bool],
        *,
        on_unexpected: Callable[[str], None] = lambda _words: None,
    ) -> None:
        self._client = Client(LOOPBACK, port)
        self._log = log
        self._longest = longest
        self._is_stopped = is_stopped
        self._on_unexpected = on_unexpected

    def get(self, path: str, token: str) -> Answer:
        """Send a GET request once. Raises: RefusedError, OSError."""
        began = time.monotonic()
        try:
            return self._client.get(path, token=token)
        except (RefusedError, ValueError) as error:
            self._report_unexpected(error, "a list")
            raise
        finally:
            self._longest.record(time.monotonic() - began, "a list")

    def post(self, request: Request) -> Answer:
        """Send a request until its answer is definite.

        Raises: RefusedError for a definite refusal, GivenUpError.
        """
        attempt, pause_s = 1, _FIRST_PAUSE_S
        while True:
            try:
                return self._post_once(request, attempt)
            except (RefusedError, OSError, ValueError) as error:
                if isinstance(error, RefusedError) and error.status not in _RETRIED:
                    raise
            if self._is_stopped():
                raise GivenUpError
            time.sleep(pause_s)
            attempt, pause_s = attempt + 1, min(pause_s * 1.5, _MAX_PAUSE_S)

    def close(self) -> None:
        """Close the connection."""
        self._client.close()

    def _post_once(self, request: Request, attempt: int) -> Answer:
        """Send one attempt, and record its start and outcome. A ValueError means invalid JSON."""
        self._write_entry(request, Outcome.INVOKE, attempt)
        began = time.monotonic()
        try:
            answer = self._client.post(request.path, request.body, token=request.token, key=request.op)
        except RefusedError as error:
            outcome = Outcome.UNKNOWN if error.status in _UNKNOWN else Outcome.FAIL
            self._record_outcome(request, outcome, attempt, began, status=error.status, code=error.code)
            self._report_unexpected(error, request.action)
            raise
        except OSError as error:
            self._record_outcome(request, Outcome.UNKNOWN, attempt, began, code=type(error).__name__)
            raise
        except ValueError as error:
            status = self._client.status
            self._record_outcome(
                request, Outcome.UNKNOWN, attempt, began, status=status, code=type(error).__name__
            )
            self._report_unexpected(error, request.action)
            raise
        case_id = str(answer.get("case_id", ""))
        self._record_outcome(request, Outcome.OK, attempt, began, status=self._client.status, case_id=case_id)
        return answer

    def _report_unexpected(self, error: RefusedError | ValueError, action: str) -> None:
        """Report an answer that no fault explains: an internal error of the gateway, or invalid JSON."""
        status = error.status if isinstance(error, RefusedError) else self._client.status
        if status not in _EXPECTED and (isinstance(error, ValueError) or status >= _SERVER_ERROR):
            self._on_unexpected(f"{action}: {status} {type(error).__name__}")

    def _record_outcome(
        self, request: Request, outcome: Outcome, attempt: int, began: float, **details: Any
    ) -> None:
        took_s = time.monotonic() - began
        self._longest.record(took_s, f"{request.action}, {details.get('code') or details.get('status')}")
        self._write_entry(request, outcome, attempt, took_s=round(took_s, 4), **details)

    def _write_entry(self, request: Request, outcome: Outcome, attempt: int, **details: Any) -> None:
        case_id = details.pop("case_id", "") or request.case_id
        entry = Entry(
            at=time.time(),
            client=request.client,
            op=request.op,
            action=request.action,
            outcome=outcome,
            attempt=attempt,
            case_id=case_id,
            **details,
        )
        self._log.write(entry)
