"""The files by which backups report to the gateway: each holds one time, beside that of the last backup."""

from datetime import datetime
from pathlib import Path

# Exists if the last backup and its keys went to another disk.
OFFSITE = "last-offsite-backup"
# The last successful restore into a scratch cell.
CHECKED = "last-backup-check"
# When the cell was new or restored. No backup counts as missed before that.
DUE_SINCE = "backups-due-since"


def read(record: Path) -> datetime | None:
    """Return the time in a file, None if it is missing or damaged."""
    try:
        return datetime.fromisoformat(record.read_text(encoding="ascii"))
    except OSError, ValueError:
        return None
