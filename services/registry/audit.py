"""Logs the head of the audit chain, which covers access to personal data and changes to accounts.

The database links each entry to the previous one by a hash. An attacker who rewrites the database cannot
change the heads in the log.
"""

import sqlalchemy as sa
import structlog

from chassis.data.engine import Database
from chassis.data.epochs import read_epoch

log = structlog.get_logger()

HEAD = "audit.head"
_HEAD = sa.text("SELECT position, hash FROM audit_link ORDER BY position DESC LIMIT 1")


class HeadLog:
    """Logs the latest entry of the audit chain whenever it changes."""

    def __init__(self) -> None:
        self._last = 0

    def write(self, database: Database) -> None:
        """Log the current head, unless this process has already logged it."""
        with database.reading() as connection:
            head = connection.execute(_HEAD).one_or_none()
            epoch = read_epoch(connection, database.source)
        if head is not None and head.position != self._last:
            log.info(HEAD, position=head.position, hash=bytes(head.hash).hex(), epoch=epoch)
            self._last = head.position
