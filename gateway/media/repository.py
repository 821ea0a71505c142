"""PostgreSQL repositories for uploads and transfers. They use real time, not the cell clock."""

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy.dialects.postgresql import insert

from chassis.data.engine import Database
from chassis.data.sql import equals_any
from chassis.refusal import NotFound
from gateway.media.capture import Capture
from gateway.media.transfer import Transfer
from gateway.media.upload import Upload
from gateway.models import transfers, uploads

_ADD_UPLOAD = insert(uploads).on_conflict_do_nothing()
_UPLOADS = sa.select(*uploads.c[Upload.__struct_fields__]).where(equals_any(uploads.c.media_id, "media_ids"))
# The capture data is restricted and has a query of its own.
_CAPTURE = sa.select(*uploads.c[Capture.__struct_fields__]).where(
    uploads.c.media_id == sa.bindparam("media_id")
)
_PREVIEWS = sa.text("SELECT media_id, preview FROM uploads WHERE media_id = ANY(:media_ids)")
_KEEP_PREVIEW = sa.text("UPDATE uploads SET preview = :made WHERE media_id = :id AND preview IS NULL")
_USE = sa.text(
    "UPDATE uploads SET is_used = true, used_at = now() WHERE media_id = ANY(:media_ids) RETURNING media_id"
)
_PUT_ON_RECORD = sa.text("UPDATE uploads SET on_record = true WHERE media_id = ANY(:media_ids)")
_EXPIRED_AT = sa.text("SELECT deleted_at FROM expired_uploads WHERE media_id = :media_id")
_DELETE = sa.text("DELETE FROM uploads WHERE media_id = :media_id")
_DELETE_UNUSED = sa.text(
    "DELETE FROM uploads WHERE NOT is_used AND created_at < clock_timestamp() - CAST(:older_than AS interval)"
    " RETURNING original_path, shown_path, poster_path"
)
_ADD_TRANSFER = insert(transfers).on_conflict_do_nothing()
_TRANSFER = sa.select(*transfers.c[Transfer.__struct_fields__]).where(
    transfers.c.transfer_id == sa.bindparam("transfer_id"), transfers.c.expires_at > sa.func.clock_timestamp()
)
_REFUSE = sa.text("UPDATE transfers SET refused = :code WHERE transfer_id = :transfer_id")
_DELETE_TRANSFER = sa.text("DELETE FROM transfers WHERE transfer_id = :transfer_id")
_LOCK_TRANSFER = sa.text(
    "SELECT offset_bytes FROM transfers WHERE transfer_id = :transfer_id AND refused IS NULL"
    " AND expires_at > clock_timestamp() FOR UPDATE"
)
_MOVE_OFFSET = sa.text("UPDATE transfers SET offset_bytes = :until WHERE transfer_id = :transfer_id")
_COUNT_OPEN = sa.text(
    "SELECT count(*) FROM transfers WHERE owner = :owner AND offset_bytes < length_bytes"
    " AND refused IS NULL AND expires_at > clock_timestamp()"
)
_DELETE_ONE_EXPIRED = sa.text(
    "DELETE FROM transfers WHERE transfer_id = :transfer_id AND expires_at <= clock_timestamp()"
)
_DELETE_EXPIRED = sa.text("DELETE FROM transfers WHERE expires_at <= clock_timestamp() RETURNING path")


class SqlUploads:
    """Uploads in PostgreSQL. A row only gets a missing preview, is marked as used, or loses its position."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def add(self, upload: Upload, capture: Capture, preview: bytes) -> Upload:
        """Store an upload and return it, or the existing upload with the same id."""
        row = msgspec.structs.asdict(upload) | msgspec.structs.asdict(capture) | {"preview": preview}
        with self._database.engine.begin() as connection:
            connection.execute(_ADD_UPLOAD, row)
        return self.find([upload.media_id])[upload.media_id]

    def find(self, media_ids: Sequence[UUID]) -> dict[UUID, Upload]:
        """Return the uploads that exist."""
        with self._database.reading() as connection:
            rows = connection.execute(_UPLOADS, {"media_ids": list(media_ids)}).mappings().all()
        return {row["media_id"]: Upload(**row) for row in rows}

    def previews(self, media_ids: Sequence[UUID]) -> dict[UUID, bytes | None]:
        """Return the previews of the uploads that exist, None for those without one yet."""
        with self._database.reading() as connection:
            rows = connection.execute(_PREVIEWS, {"media_ids": list(media_ids)}).all()
        return {row.media_id: row.preview for row in rows}

    def keep_previews(self, previews: Mapping[UUID, bytes]) -> None:
        """Store previews that were generated after the upload."""
        rows = [{"id": media_id, "made": preview} for media_id, preview in previews.items()]
        with self._database.engine.begin() as connection:
            connection.execute(_KEEP_PREVIEW, rows)

    def use(self, media_ids: Sequence[UUID]) -> frozenset[UUID]:
        """Mark uploads as used; return the ids of those that exist."""
        with self._database.engine.begin() as connection:
            return frozenset(connection.execute(_USE, {"media_ids": list(media_ids)}).scalars())

    def put_on_record(self, media_ids: Sequence[UUID]) -> None:
        """Mark uploads as part of a record other than a case."""
        with self._database.engine.begin() as connection:
            connection.execute(_PUT_ON_RECORD, {"media_ids": list(media_ids)})

    def delete(self, media_id: UUID) -> None:
        """Delete an upload, with its preview and the place where it was taken."""
        with self._database.engine.begin() as connection:
            connection.execute(_DELETE, {"media_id": media_id})

    def delete_unused(self, *, older_than: timedelta) -> list[str]:
        """Delete old uploads that nobody has used; return the paths of their files."""
        with self._database.engine.begin() as connection:
            rows = connection.execute(_DELETE_UNUSED, {"older_than": older_than}).all()
        return sorted({path for row in rows for path in row if path is not None})

    def expired_at(self, media_id: UUID) -> datetime | None:
        """Return when the retention rule deleted an upload, if it did."""
        with self._database.reading() as connection:
            return connection.execute(_EXPIRED_AT, {"media_id": media_id}).scalar_one_or_none()

    def capture(self, media_id: UUID) -> Capture:
        """Return where and when an upload was taken, without values if that is unknown."""
        with self._database.reading() as connection:
            row = connection.execute(_CAPTURE, {"media_id": media_id}).mappings().one_or_none()
        return Capture() if row is None else Capture(**row)


class SqlTransfers:
    """Transfers in PostgreSQL."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def add(self, transfer: Transfer) -> Transfer:
        """Store a transfer and return it, or the existing transfer with the same id."""
        with self._database.engine.begin() as connection:
            # An expired transfer with this id is replaced; its file is removed later.
            connection.execute(_DELETE_ONE_EXPIRED, {"transfer_id": transfer.transfer_id})
            connection.execute(_ADD_TRANSFER, msgspec.structs.asdict(transfer))
        found = self.find(transfer.transfer_id)
        if found is None:
            raise NotFound
        return found

    def find(self, transfer_id: UUID) -> Transfer | None:
        """Return a transfer that is not expired."""
        with self._database.reading() as connection:
            row = connection.execute(_TRANSFER, {"transfer_id": transfer_id}).mappings().one_or_none()
        return None if row is None else Transfer(**row)

    def extend(self, transfer_id: UUID, *, at: int, length: int, write: Callable[[], None]) -> bool:
        """Write data and advance the offset under a lock; return False if the offset is not `at`.

        Raises: NotFound if there is no such transfer that can continue.
        """
        where = {"transfer_id": transfer_id}
        with self._database.engine.begin() as connection:
            offset = connection.execute(_LOCK_TRANSFER, where).scalar_one_or_none()
            if offset is None:
                raise NotFound
            if offset != at:
                return False
            # The data first, so that a committed offset never covers missing bytes.
            write()
            connection.execute(_MOVE_OFFSET, where | {"until": at + length})
        return True

    def refuse(self, transfer_id: UUID, code: str) -> None:
        """Record why the file is refused."""
        with self._database.engine.begin() as connection:
            connection.execute(_REFUSE, {"transfer_id": transfer_id, "code": code})

    def delete(self, transfer_id: UUID) -> None:
        """Delete a transfer."""
        with self._database.engine.begin() as connection:
            connection.execute(_DELETE_TRANSFER, {"transfer_id": transfer_id})

    def count_open(self, owner: str) -> int:
        """Return the number of incomplete transfers of an owner."""
        with self._database.reading() as connection:
            return int(connection.execute(_COUNT_OPEN, {"owner": owner}).scalar_one())

    def delete_expired(self) -> list[str]:
        """Delete expired transfers; return the paths of their files."""
        with self._database.engine.begin() as connection:
            return list(connection.execute(_DELETE_EXPIRED).scalars())
