"""The request log, with lines in the same format as the other logs.

It does not use the logging library, which would take a seventh of the time of a simple request.
"""

import contextlib
import logging
import os
import sys
from collections.abc import Callable
from datetime import UTC, datetime
from http import HTTPStatus

import msgspec


class RequestLogLine(msgspec.Struct, frozen=True, kw_only=True):
    """One line of the request log. It contains no query string, body, address or account."""

    event: str = "http.request"
    service: str = "gateway"
    level: str
    timestamp: datetime
    method: str
    route: str
    status: int
    seconds: float
    request_id: str


def _to_stdout(line: bytes) -> None:
    os.write(sys.__stdout__.fileno() if sys.__stdout__ else 1, line)


class RequestLog:
    """Writes a line for each request, with the level warning for server errors and info for others."""

    def __init__(self, level: str, *, write: Callable[[bytes], None] = _to_stdout) -> None:
        numbers = logging.getLevelNamesMapping()
        self._least = numbers.get(level.upper(), logging.INFO)
        self._write = write

    def record(self, *, method: str, route: str, status: int, seconds: float, request_id: str) -> None:
        """Log a request."""
        failed = status >= HTTPStatus.INTERNAL_SERVER_ERROR
        if self._least > (logging.WARNING if failed else logging.INFO):
            return
        line = RequestLogLine(
            level="warning" if failed else "info",
            timestamp=datetime.now(UTC),
            method=method,
            route=route,
            status=status,
            seconds=round(seconds, 4),
            request_id=request_id,
        )
        # A failed write must not fail the request.
        with contextlib.suppress(OSError):
            self._write(msgspec.json.encode(line) + b"\n")
