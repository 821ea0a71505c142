"""Deletes the photos, videos and recordings of old cases, if the district has set a period for them."""

from collections.abc import Sequence
from uuid import UUID

import sqlalchemy as sa

from chassis.data.engine import Database
from contracts.dispatch.queries import FindFilesInOrders
from contracts.intake.erasure_queries import FindExpiredFiles
from gateway.app_services import Rpc
from gateway.background.eraser import ask_as_system
from gateway.media.storage import Storage

# Files fall due at midnight, so the services scan their tables at night.
_MIDNIGHT = "date_trunc('day', now(), 'Asia/Shanghai')"
_IS_OLD = f"""
    is_used AND on_record IS FALSE AND kind <> 'document'
    AND coalesce(used_at, created_at) < {_MIDNIGHT} - make_interval(days => :days)
"""
_ALLOW_SCAN = sa.text("SET LOCAL statement_timeout = '60s'")
_CLAIM = sa.text(f"""
    UPDATE uploads SET review_at = now() + interval '1 hour' WHERE media_id = ANY(ARRAY(
        SELECT media_id FROM uploads WHERE {_IS_OLD} AND (review_at IS NULL OR review_at < now())
        LIMIT 1000 FOR UPDATE SKIP LOCKED
    )) RETURNING media_id
""")  # noqa: S608 - made of constants
_EXPIRE = sa.text(f"""
    WITH deleted AS (
        DELETE FROM uploads WHERE media_id = :media_id AND {_IS_OLD}
        RETURNING media_id, original_path, shown_path, poster_path
    ), noted AS (
        INSERT INTO expired_uploads (media_id, deleted_at) SELECT media_id, now() FROM deleted
        ON CONFLICT DO NOTHING
    )
    SELECT original_path, shown_path, poster_path FROM deleted
""")  # noqa: S608 - made of constants
_POSTPONE = sa.text(
    f"UPDATE uploads SET review_at = {_MIDNIGHT} + interval '7 days' WHERE media_id = ANY(:media_ids)"  # noqa: S608
)


class MediaExpiry:
    """Reviews old uploads in batches. Several may run at once; a failed batch is due again in an hour."""

    def __init__(self, database: Database, storage: Storage, rpc: Rpc, *, days: int) -> None:
        self._database = database
        self._storage = storage
        self._rpc = rpc
        self._days = days

    def delete_expired(self) -> int:
        """Delete the expired uploads of one batch; return their number. Raises: the errors of RPC."""
        if not self._days or not (media_ids := self._claim()):
            return 0
        in_orders = ask_as_system(self._rpc, FindFilesInOrders(media_ids=media_ids))
        query = FindExpiredFiles(media_ids=media_ids, days=self._days, in_orders=in_orders)
        expired = ask_as_system(self._rpc, query)
        deleted = sum(map(self._expire, expired))
        self._postpone(media_ids)
        return deleted

    def _claim(self) -> tuple[UUID, ...]:
        with self._database.engine.begin() as connection:
            connection.execute(_ALLOW_SCAN)
            return tuple(connection.scalars(_CLAIM, {"days": self._days}))

    def _expire(self, media_id: UUID) -> bool:
        """Delete an upload unless it was used meanwhile. Its files go first, so that a crash leaves none."""
        with self._database.engine.begin() as connection:
            paths = connection.execute(_EXPIRE, {"media_id": media_id, "days": self._days}).one_or_none()
            for path in filter(None, paths or ()):
                self._storage.remove(path)
        return paths is not None

    def _postpone(self, media_ids: Sequence[UUID]) -> None:
        with self._database.engine.begin() as connection:
            connection.execute(_POSTPONE, {"media_ids": list(media_ids)})
