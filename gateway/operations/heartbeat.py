"""Requests an address outside the cell every minute, so that a dead machine is noticed."""

import time
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from http.client import HTTPException
from urllib.parse import urlsplit

import structlog

from gateway.operations.answers import Operations, Urgency
from gateway.operations.fetching import open_url
from gateway.operations.samples import Sample

log = structlog.get_logger()

HEARTBEAT_URL = "QIAOTOU_HEARTBEAT_URL"
FAILING = "qiaotou_heartbeat_failing"
_FIRST_S, _EVERY_S, _TIMEOUT_S = 10.0, 60.0, 10.0
# An older state means that the monitoring itself has stopped.
_MAX_AGE = timedelta(minutes=2)


def check_heartbeat_url(url: str) -> None:
    """Check the address without quoting it in the error, since it is a secret. Raises: ValueError."""
    address = urlsplit(url)
    if url and (address.scheme not in {"http", "https"} or not address.hostname or address.username):
        raise ValueError(f"{HEARTBEAT_URL} must begin with https:// or http://, and have no user name")


class Heartbeat:
    """The heartbeat of a cell; without a `url` it has none. Raises: ValueError.

    `can_mail` returns whether alerts reach somebody by e-mail.
    """

    def __init__(self, url: str, *, can_mail: Callable[[], bool]) -> None:
        check_heartbeat_url(url)
        self._url = url
        self._can_mail = can_mail
        self._is_failing = False

    def beat(self, state: Operations | None, *, now: datetime) -> None:
        """Send the heartbeat. It is withheld if there is a problem that cannot be reported otherwise."""
        if state is None or now - state.at > _MAX_AGE:
            return
        if any(each.urgency is Urgency.URGENT for each in state.problems) and not self._can_mail():
            return
        try:
            open_url(self._url, timeout_s=_TIMEOUT_S).close()
        except (OSError, HTTPException, ValueError) as error:
            log.warning("heartbeat.not_sent", error=type(error).__name__, status=getattr(error, "code", None))
            self._is_failing = True
        else:
            self._is_failing = False

    def run(self, get_state: Callable[[], Operations | None]) -> None:
        """Beat for ever. This needs a thread of its own."""
        time.sleep(_FIRST_S)
        while self._url:
            self.beat(get_state(), now=datetime.now(UTC))
            time.sleep(_EVERY_S)

    def samples(self) -> list[Sample]:
        """Return the sample for the alert in `checks.yml`."""
        return [Sample(FAILING, {}, self._is_failing)]
