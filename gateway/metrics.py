"""Request metrics, labelled by route template so that labels contain no ids."""

from functools import lru_cache
from http import HTTPStatus
from typing import Any

from prometheus_client import Counter, Histogram, Summary

_SECONDS = (0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10)
_METHODS = frozenset({"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
UNMATCHED = "unmatched"

REQUESTS = Counter("qiaotou_http_requests_total", "Requests answered", ["method", "route", "status"])
# Without buckets: those of several hundred routes would cost an idle gateway most of its CPU.
SECONDS = Summary(
    "qiaotou_http_request_seconds", "From a request's arrival in the application to its answer", ["route"]
)
# Few series, all there from the start: a week of them is quick to read, and the first error shows as a rise.
USER_SECONDS = Histogram(
    "qiaotou_http_user_request_seconds",
    "The same without health checks and the operations page",
    ["outcome"],
    buckets=_SECONDS,
)
_OK, _REFUSED, _FAILED = map(USER_SECONDS.labels, ("ok", "refused", "failed"))
_MONITORING = ("/api/v1/healthz", "/api/v1/operations")
UPLOADS = Counter("qiaotou_uploads_total", "Uploads taken in", ["kind"])


@lru_cache(maxsize=1024)
def _get_request_counter(method: str, route: str, status: int) -> Any:
    return REQUESTS.labels(method, route, str(status))


@lru_cache(maxsize=256)
def _get_duration_summary(route: str) -> Any:
    return SECONDS.labels(route)


def get_method_label(method: str) -> str:
    """Return the label of a method. Unknown methods share one, because clients can send any."""
    return method if method in _METHODS else "other"


def observe(*, method: str, route: str, status: int, seconds: float) -> None:
    """Count a request."""
    _get_request_counter(method, route, status).inc()
    _get_duration_summary(route).observe(seconds)
    if not route.startswith(_MONITORING):
        _choose_outcome_histogram(status).observe(seconds)


def _choose_outcome_histogram(status: int) -> Histogram:
    if status < HTTPStatus.BAD_REQUEST:
        return _OK
    return _REFUSED if status < HTTPStatus.INTERNAL_SERVER_ERROR else _FAILED
