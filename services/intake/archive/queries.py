"""Public queries on the archive log."""

import sqlalchemy as sa

from chassis.crypto.signing import SigningKey, load_signing_key
from chassis.data.engine import Database
from chassis.processing.queries import answer_anyone
from chassis.refusal import Invalid, NotFound
from contracts.intake.queries import GetLogHead, ListLogLeaves
from contracts.intake.views.figures import LogHead, LogLeaf, LogLeaves
from services.intake.archive import repository

MAX_LEAVES = 1_000
_LEAVES = sa.text(
    "SELECT log_index, case_id, seal FROM case_seal WHERE log_index >= :since ORDER BY log_index LIMIT :limit"
)


def get_log_head(database: Database, key: SigningKey) -> LogHead:
    """Return the newest signed head. Raises: NotFound if nothing has been archived yet."""
    with database.reading() as connection:
        head = repository.find_head(connection)
    if head is None:
        raise NotFound
    return LogHead(
        district=head.district,
        size=head.size,
        root=head.root,
        time=head.time,
        key=key.public,
        signature=head.signature,
    )


def list_log_leaves(database: Database, query: ListLogLeaves) -> LogLeaves:
    """Return leaves from index `since` on. Raises: Invalid."""
    since, limit = query.since, query.limit
    if since < 0:
        raise Invalid("must not be negative", field="since")
    if not 1 <= limit <= MAX_LEAVES:
        raise Invalid(f"from 1 to {MAX_LEAVES}", field="limit")
    with database.reading() as connection:
        rows = connection.execute(_LEAVES, {"since": since, "limit": limit + 1}).all()
    items = tuple(LogLeaf(index=row[0], case_id=row[1], seal=row[2]) for row in rows[:limit])
    return LogLeaves(items=items, next_index=rows[limit][0] if len(rows) > limit else None)


QUERIES = (
    answer_anyone(GetLogHead, lambda database, _query: get_log_head(database, load_signing_key())),
    answer_anyone(ListLogLeaves, list_log_leaves),
)
