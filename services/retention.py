"""Deletes rows whose retention period, defined in contracts/retention.py, has ended."""

from datetime import datetime

import sqlalchemy as sa
import structlog

from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.local_time import SHANGHAI
from contracts.retention import RETENTION, Kept

log = structlog.get_logger()

# The hour of the night in which nobody waits for the database.
_HOUR = 3
_BATCH_SIZE = 1000
_DELETE = (
    "{action} WHERE ctid = ANY(ARRAY(SELECT ctid FROM {table} "
    "WHERE {since} < :before AND {only} LIMIT :limit))"
)


def delete_nightly(database: Database) -> None:
    """Delete expired rows, but only during the nightly hour set aside for it."""
    with database.reading() as connection:
        now = cell_now(connection)
    if now.astimezone(SHANGHAI).hour == _HOUR:
        delete_old(database, now=now)


def delete_old(database: Database, *, now: datetime) -> None:
    """Delete this service's rows that have expired by `now`, in short transactions."""
    for each in RETENTION:
        is_ours = each.database == database.source and each.since
        if is_ours and (number := _delete_expired_rows(database, each, now)):
            log.info("retention.deleted", table=each.table, rows=number)


def _delete_expired_rows(database: Database, kept: Kept, now: datetime) -> int:
    """Delete or clear one table's expired rows in batches; return how many."""
    if kept.period is None:
        return 0
    # The rules are constants that are written in SQL.
    action = f"UPDATE {kept.table} SET {kept.clears}" if kept.clears else f"DELETE FROM {kept.table}"  # noqa: S608
    sql = _DELETE.format(action=action, table=kept.table, since=kept.since, only=kept.only)
    params = {"before": now - kept.period, "limit": _BATCH_SIZE}
    number = 0
    with database.autocommitting() as connection:
        while deleted := connection.execute(sa.text(sql), params).rowcount:
            number += deleted
    return number
