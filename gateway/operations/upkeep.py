"""Monitors the expiry of the public TLS certificate and the age of the last backup."""

import socket
import ssl
import time
from collections.abc import Callable
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from urllib.parse import urlsplit

from cryptography import x509

from gateway import backup_records
from gateway.operations.samples import Sample

CERTIFICATE, BACKUP = "qiaotou_certificate_left_seconds", "qiaotou_backup_age_seconds"
BROKER_CERTIFICATE = "qiaotou_broker_certificate_left_seconds"
OFFSITE = "qiaotou_offsite_backup_age_seconds"
_TIMEOUT_S, _ASKED_EVERY_S = 5.0, 3600.0


class Upkeep:
    """Checks the TLS certificate, if the public URL has one, and the last backup.

    `record` is the file with the time of the last `./qiaotou backup`; without it, backups are made
    externally. If a backup is `expected` and there is none, its age is infinite.
    """

    def __init__(
        self,
        url: str,
        record: str,
        *,
        expected: bool,
        broker_certificate: str = "",
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self._address = urlsplit(url)
        self._broker_certificate = broker_certificate
        self._record = Path(record) if record else None
        self._expected = expected
        self._monotonic = monotonic
        self._asked_at = float("-inf")
        self.certificate_until: datetime | None = None
        self.backed_up_at: datetime | None = None
        self.backup_checked_at: datetime | None = None

    def look(self, now: datetime) -> list[Sample]:
        """Return samples for the certificate's remaining time (read hourly) and the backup's age."""
        if self._address.scheme == "https" and self._monotonic() - self._asked_at > _ASKED_EVERY_S:
            self._asked_at = self._monotonic()
            # Where the address cannot be reached from here, nobody knows.
            with suppress(OSError, ValueError):
                self.certificate_until = fetch_certificate_expiry(
                    self._address.hostname or "", self._address.port or 443
                )
        found = _measure_broker_expiry(self._broker_certificate, now)
        if self.certificate_until is not None:
            found.append(Sample(CERTIFICATE, {}, (self.certificate_until - now).total_seconds()))
        if self._record is None:
            return found
        self.backed_up_at = backup_records.read(self._record) or self.backed_up_at
        self.backup_checked_at = backup_records.read(self._record.with_name(backup_records.CHECKED))
        if sent_at := backup_records.read(self._record.with_name(backup_records.OFFSITE)):
            found.append(Sample(OFFSITE, {}, (now - sent_at).total_seconds()))
        if self.backed_up_at is not None:
            found.append(Sample(BACKUP, {}, (now - self.backed_up_at).total_seconds()))
        elif self._expected:
            found.append(Sample(BACKUP, {}, float("inf")))
        return found


def _measure_broker_expiry(file: str, now: datetime) -> list[Sample]:
    """Return a sample with the seconds until the broker's certificate expires, if it has one."""
    try:
        chain = x509.load_pem_x509_certificates(Path(file).read_bytes())
    except (OSError, ValueError):
        return []
    return [Sample(BROKER_CERTIFICATE, {}, (chain[0].not_valid_after_utc - now).total_seconds())]


def fetch_certificate_expiry(host: str, port: int) -> datetime:
    """Return the expiry of a server's certificate, without verifying it. Raises: OSError, ValueError."""
    context = ssl.create_default_context()
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    with (
        socket.create_connection((host, port), timeout=_TIMEOUT_S) as plain,
        context.wrap_socket(plain, server_hostname=host) as secured,
    ):
        return x509.load_der_x509_certificate(
            secured.getpeercert(binary_form=True) or b""
        ).not_valid_after_utc
