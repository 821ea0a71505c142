"""Monitors what is recorded in files: backups, the broker's certificate, and restarts after a hang."""

from contextlib import suppress
from datetime import datetime
from pathlib import Path

from cryptography import x509

from gateway import backup_records
from gateway.operations.samples import Sample

BACKUP, NO_OFFSITE = "qiaotou_backup_age_seconds", "qiaotou_offsite_backup_missing"
BROKER_CERTIFICATE = "qiaotou_broker_certificate_left_seconds"
HANG = "qiaotou_hang_age_seconds"


class Upkeep:
    """Reads the records of a cell.

    `record` is the file with the time of the last `./qiaotou backup`; without it, the database server is the
    operator's own. If a backup is `expected` and there is none, its age is that of the cell. `hangs` is the
    watchdog's folder.
    """

    def __init__(self, record: str, *, expected: bool, broker_certificate: str = "", hangs: str = "") -> None:
        self._broker_certificate = broker_certificate
        self._record = Path(record) if record else None
        self._expected = expected
        self._hangs = Path(hangs) if hangs else None
        self._started_at: datetime | None = None
        self.backed_up_at: datetime | None = None
        self.backup_checked_at: datetime | None = None

    def record_start(self, now: datetime) -> None:
        """Record the first start of a cell without a backup, so that restarts do not delay the alert."""
        if self._record is None or not self._expected or backup_records.read(self._record):
            return
        self._started_at, marker = now, self._record.with_name(backup_records.DUE_SINCE)
        if backup_records.read(marker) is None:
            with suppress(OSError):
                marker.write_text(now.isoformat(), encoding="ascii")

    def look(self, now: datetime) -> list[Sample]:
        """Return a sample for each record."""
        found = _measure_broker_expiry(self._broker_certificate, now) + self._measure_backups(now)
        for each in self._hangs.glob("*") if self._hangs else ():
            if at := backup_records.read(each):
                found.append(Sample(HANG, {"process": each.name}, (now - at).total_seconds()))
        return found

    def _measure_backups(self, now: datetime) -> list[Sample]:
        if self._record is None:
            return [Sample(NO_OFFSITE, {}, 1)] if self._expected else []
        self.backed_up_at = backup_records.read(self._record) or self.backed_up_at
        self.backup_checked_at = backup_records.read(self._record.with_name(backup_records.CHECKED))
        since = backup_records.read(self._record.with_name(backup_records.DUE_SINCE)) or self._started_at
        if not self._expected:
            return []
        is_offsite = self._record.with_name(backup_records.OFFSITE).exists()
        latest = max(filter(None, (self.backed_up_at, since)), default=now)
        return [Sample(BACKUP, {}, (now - latest).total_seconds()), Sample(NO_OFFSITE, {}, not is_offsite)]


def _measure_broker_expiry(file: str, now: datetime) -> list[Sample]:
    """Return a sample with the seconds until the broker's certificate expires, if it has one."""
    try:
        chain = x509.load_pem_x509_certificates(Path(file).read_bytes())
    except OSError, ValueError:
        return []
    return [Sample(BROKER_CERTIFICATE, {}, (chain[0].not_valid_after_utc - now).total_seconds())]
