"""Tries the address at which people open the cell, and reads its certificate."""

import ssl
import time
from contextlib import closing
from datetime import datetime
from enum import IntEnum
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from typing import NamedTuple
from urllib.parse import urlsplit

import msgspec
from cryptography import x509

from gateway.answers import Health
from gateway.operations.samples import Sample

FAILURE, UNTRUSTED = "qiaotou_public_address_failure", "qiaotou_certificate_untrusted"
CERTIFICATE = "qiaotou_certificate_left_seconds"
_TIMEOUT_S, _EVERY_S, _FAILING_EVERY_S = 5.0, 30.0, 10.0
_MAX_BYTES = 4096


class Failure(IntEnum):
    """Why no gateway answers at an address."""

    NONE = 0
    UNREACHABLE = 1
    NOT_FORWARDED = 2


class _Visit(NamedTuple):
    failure: Failure
    is_untrusted: bool = False


class PublicAddress:
    """What the last visit to the public address found. Without a `url` nothing is tried."""

    def __init__(self, url: str = "") -> None:
        self._url = url
        self._last: _Visit | None = None
        # It stays known while the address does not answer.
        self.certificate_until: datetime | None = None

    def check(self) -> None:
        """Visit the address now."""
        if not self._url:
            return
        try:
            self._last = self._visit()
        except OSError, HTTPException, ValueError:
            self._last = _Visit(Failure.UNREACHABLE)

    def run(self) -> None:
        """Visit the address for ever. This needs a thread of its own: looking up a name has no time limit."""
        while self._url:
            self.check()
            time.sleep(_FAILING_EVERY_S if self._last and self._last.failure else _EVERY_S)

    def samples(self, now: datetime) -> list[Sample]:
        """Return the samples for the alerts in `checks.yml`."""
        found = []
        if (last := self._last) is not None:
            found += [Sample(FAILURE, {}, last.failure), Sample(UNTRUSTED, {}, last.is_untrusted)]
        if self.certificate_until is not None:
            found.append(Sample(CERTIFICATE, {}, (self.certificate_until - now).total_seconds()))
        return found

    def _visit(self) -> _Visit:
        """Visit the address. A certificate that this machine distrusts is no outage."""
        if urlsplit(self._url).scheme != "https":
            return _Visit(self._ask(None))
        tls = ssl.create_default_context()
        try:
            return _Visit(self._ask(tls))
        except ssl.SSLCertVerificationError:
            tls.check_hostname = False
            tls.verify_mode = ssl.CERT_NONE
            return _Visit(self._ask(tls), is_untrusted=True)

    def _ask(self, tls: ssl.SSLContext | None) -> Failure:
        """Request the gateway's health. Raises: OSError, HTTPException, ValueError."""
        address = urlsplit(self._url)
        host = address.netloc.rpartition("@")[2]
        connection = (
            HTTPSConnection(host, timeout=_TIMEOUT_S, context=tls)
            if tls
            else HTTPConnection(host, timeout=_TIMEOUT_S)
        )
        with closing(connection):
            connection.connect()
            if isinstance(connection.sock, ssl.SSLSocket):
                shown = connection.sock.getpeercert(binary_form=True) or b""
                self.certificate_until = x509.load_der_x509_certificate(shown).not_valid_after_utc
            connection.request("GET", f"{address.path.rstrip('/')}/api/v1/healthz")
            with connection.getresponse() as response:
                body = response.read(_MAX_BYTES)
        try:
            msgspec.json.decode(body, type=Health)
        except msgspec.MsgspecError:
            return Failure.NOT_FORWARDED
        return Failure.NONE
