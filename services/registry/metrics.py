"""The Prometheus metrics of registry."""

from collections.abc import Iterator
from contextlib import contextmanager

from prometheus_client import Counter, Gauge

from chassis.refusal import Refusal

SIGN_INS = Counter(
    "qiaotou_sign_ins_total",
    "Passwords and codes checked: ok, wrong_credentials, wrong_code or too_many_requests",
    ["outcome"],
)
REVEALS = Counter("qiaotou_person_reveals_total", "Times that somebody was told what a mask hides")
ROLLS = Counter("qiaotou_rolls_answered_total", "Rolls that were answered", ["kind"])
DELIVERIES = Counter(
    "qiaotou_deliveries_total",
    "Text messages and e-mails: accepted, delivered, unknown, failed or expired",
    ["channel", "outcome"],
)
FAILING = Gauge(
    "qiaotou_deliveries_failing",
    "Messages of the last half hour that are waiting or lost since their channel last accepted one",
    ["channel", "state"],
)
URGENT_FAILING = Gauge(
    "qiaotou_urgent_deliveries_failing",
    "Urgent messages of the last half hour that a channel has refused or left unaccepted for over a minute",
    ["channel"],
)
UNPUBLISHED_YEARS = Gauge(
    "qiaotou_calendar_unpublished_years",
    "In a production cell, how many of this year and, from December on, the next lack their holidays",
)
IMPORTED = Counter("qiaotou_imported_rows_total", "Rows that were taken from files", ["kind"])


@contextmanager
def count_sign_in() -> Iterator[None]:
    """Count a sign-in by its outcome: `ok`, or the code of the refusal."""
    try:
        yield
    except Refusal as refusal:
        SIGN_INS.labels(refusal.code).inc()
        raise
    SIGN_INS.labels("ok").inc()
