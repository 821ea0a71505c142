"""The archive log in PostgreSQL. Leaves are the seals that have an index; heads are append-only."""

from uuid import UUID

import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, TIMESTAMP

from chassis.crypto.merkle import Frontier
from chassis.data import bulk
from services.intake.archive.log import Head, Leaf
from services.intake.case.model.tables import seals

metadata = sa.MetaData()

heads = sa.Table(
    "archive_head",
    metadata,
    sa.Column("size", sa.BigInteger, primary_key=True),
    sa.Column("district", sa.Text, nullable=False),
    sa.Column("root", sa.Text, nullable=False),
    sa.Column("time", TIMESTAMP(timezone=True), nullable=False),
    sa.Column("signature", sa.Text, nullable=False),
    sa.Column("peaks", JSONB, nullable=False),
)

# Only one process at a time adds leaves; the others return at once.
_LOCK = sa.text("SELECT pg_try_advisory_xact_lock(hashtext('archive log'))")
_LAST = sa.text("SELECT size, peaks FROM archive_head ORDER BY size DESC LIMIT 1")
_WAITING = sa.text(
    "SELECT case_id, seal FROM case_seal WHERE log_index IS NULL ORDER BY sealed_at, case_id LIMIT :limit"
)
_HEAD = sa.text("SELECT district, size, root, time, signature FROM archive_head ORDER BY size DESC LIMIT 1")


def try_lock(connection: Connection) -> bool:
    """Try to lock the log for this transaction; return whether that succeeded."""
    return bool(connection.scalar(_LOCK))


def load_frontier(connection: Connection) -> Frontier:
    """Return the Merkle frontier of the newest head, to which new leaves are appended."""
    row = connection.execute(_LAST).one_or_none()
    return Frontier() if row is None else Frontier(row[0], tuple(map(bytes.fromhex, row[1])))


def list_pending_seals(connection: Connection, *, limit: int) -> list[tuple[UUID, str]]:
    """Return the seals that are not in the log yet, oldest first."""
    return [(row[0], row[1]) for row in connection.execute(_WAITING, {"limit": limit})]


def add(connection: Connection, leaves: tuple[Leaf, ...], head: Head, grown: Frontier) -> None:
    """Save the log positions of new leaves, and the new head with its Merkle frontier `grown`."""
    placed = [{"case_id": leaf.case_id, "log_index": leaf.index} for leaf in leaves]
    bulk.update(connection, seals, placed, key=("case_id",))
    row = {name: getattr(head, name) for name in head.__struct_fields__}
    bulk.insert(connection, heads, [row | {"peaks": [peak.hex() for peak in grown.peaks]}])


def find_head(connection: Connection) -> Head | None:
    """Return the newest head, or None if nothing has been archived yet."""
    row = connection.execute(_HEAD).mappings().one_or_none()
    return None if row is None else Head(**row)
