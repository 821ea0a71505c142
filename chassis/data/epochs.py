"""Epochs 纪元: distinguish events sent before a restore from those sent after it.

A cell that is restored from a backup forgets what it has sent since, and sends other events with the same
sequence numbers. Each restore therefore increases the epoch of every source; events of an older epoch were
rolled back.
"""

import sqlalchemy as sa
from sqlalchemy import Connection

FIRST = 1

metadata = sa.MetaData()

# A source's own epoch is stored under its name, and so are the latest epochs of other sources.
epochs = sa.Table(
    "source_epoch",
    metadata,
    sa.Column("source", sa.Text, primary_key=True),
    sa.Column("epoch", sa.BigInteger, nullable=False),
    sa.CheckConstraint("epoch > 0", name="source_epoch_positive"),
)

# Read together with the time, at the start of every unit of work.
NOW_AND_EPOCH = "SELECT cell_now(), coalesce((SELECT epoch FROM source_epoch WHERE source = %(source)s), 1)"
SELECT_EPOCHS = "SELECT source, epoch FROM source_epoch"
ADVANCE_EPOCHS = (
    "INSERT INTO source_epoch (source, epoch) "
    "SELECT * FROM unnest(%(sources)s::text[], %(epochs)s::bigint[]) "
    "ON CONFLICT (source) DO UPDATE SET epoch = greatest(source_epoch.epoch, EXCLUDED.epoch)"
)
_SELECT_EPOCH = sa.text("SELECT epoch FROM source_epoch WHERE source = :source")


def read_epoch(connection: Connection, source: str) -> int:
    """Return a source's current epoch."""
    return int(connection.scalar(_SELECT_EPOCH, {"source": source}) or FIRST)
