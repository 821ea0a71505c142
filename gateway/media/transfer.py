"""Resumable uploads. Acknowledged data is durable, even if a process dies.

The offset is in the database, and advances after the data before it is on the disk. Any worker process can
continue an upload.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, nullcontext
from datetime import UTC, datetime, timedelta
from typing import Protocol
from uuid import UUID

import msgspec

from chassis.refusal import KeyReused, NotFound, Refusal
from contracts.vocabulary import MediaKind
from gateway import metrics
from gateway.http.refusals import (
    MediaTypeRefused,
    OffsetDiffers,
    PayloadTooLarge,
    ResolutionTooHigh,
    TooManyUploads,
    VideoTooLong,
)
from gateway.media.inspection import HEAD_BYTES, MAX_BYTES, MAX_UPLOAD_BYTES
from gateway.media.storage import Storage, describe_file
from gateway.media.upload import Quota, Upload, Uploads
from gateway.settings import MIB

LIFETIME = timedelta(hours=24)
MAX_OPEN_TRANSFERS = 40
# Files of this age belong to no transfer any more.
_STALE = LIFETIME + timedelta(hours=2)
# Refusals that a repeat cannot change. After others the client can try again.
_PERMANENT_REFUSALS: dict[str, type[Refusal]] = {
    each.code: each for each in (MediaTypeRefused, PayloadTooLarge, VideoTooLong, ResolutionTooHigh)
}


class Transfer(msgspec.Struct, frozen=True, kw_only=True):
    """A resumable upload of `length_bytes`, of which `offset_bytes` are stored.

    `refused` is the error code if the file was refused, and otherwise None.
    """

    transfer_id: UUID
    owner: str
    media_id: UUID
    length_bytes: int
    offset_bytes: int
    metadata: str
    path: str
    expires_at: datetime
    refused: str | None = None

    @property
    def is_whole(self) -> bool:
        """Whether the upload is complete."""
        return self.offset_bytes == self.length_bytes


class TransferRepository(Protocol):
    """The repository of transfers. It treats expired transfers as missing."""

    def add(self, transfer: Transfer) -> Transfer:
        """Store a transfer and return it, or the existing transfer with the same id."""

    def find(self, transfer_id: UUID) -> Transfer | None:
        """Return a transfer."""

    def extend(self, transfer_id: UUID, *, at: int, length: int, write: Callable[[], None]) -> bool:
        """Write data and advance the offset in a transaction with a lock.

        Return False and write nothing if the offset is not `at`. Raises: NotFound.
        """

    def refuse(self, transfer_id: UUID, code: str) -> None:
        """Record why the file is refused."""

    def delete(self, transfer_id: UUID) -> None:
        """Delete a transfer."""

    def count_open(self, owner: str) -> int:
        """Return the number of incomplete transfers of an owner."""

    def delete_expired(self) -> Sequence[str]:
        """Delete expired transfers; return the paths of their files."""


class Transfers:
    """Receives resumable uploads."""

    def __init__(self, repository: TransferRepository, storage: Storage, uploads: Uploads) -> None:
        self._repository = repository
        self._storage = storage
        self._uploads = uploads

    def open(
        self,
        transfer_id: UUID,
        *,
        media_id: UUID,
        owner: str,
        length_bytes: int,
        metadata: str,
        kind: str,
        quota: Quota = nullcontext,
    ) -> Transfer:
        """Start a transfer; a retry returns the existing transfer.

        The hint `kind` allows an early size check. Raises: PayloadTooLarge, TooManyUploads, KeyReused.
        """
        limit = MAX_BYTES[MediaKind(kind)] if kind in list(MediaKind) else MAX_UPLOAD_BYTES
        if length_bytes > limit:
            raise PayloadTooLarge(f"at most {limit // MIB} MB", limit_bytes=limit)
        found = self._repository.find(transfer_id)
        if found is None:
            with quota(length_bytes):
                found = self._begin(
                    Transfer(
                        transfer_id=transfer_id,
                        owner=owner,
                        media_id=media_id,
                        length_bytes=length_bytes,
                        offset_bytes=0,
                        metadata=metadata,
                        path="",
                        expires_at=datetime.now(UTC) + LIFETIME,
                    )
                )
        if (found.length_bytes, found.metadata) != (length_bytes, metadata):
            raise KeyReused
        return _raise_if_refused(found)

    def find(self, transfer_id: UUID, *, owner: str) -> Transfer:
        """Return a transfer of an owner. Raises: NotFound, and the recorded refusal."""
        return _raise_if_refused(self._find_owned(transfer_id, owner))

    def append(self, transfer: Transfer, pieces: Iterable[bytes], *, at: int) -> Transfer:
        """Append data. Each piece is durable before the next one is read.

        Raises: OffsetDiffers, PayloadTooLarge beyond the declared length, NotFound, and the refusals of
        `Uploads.check_beginning`.
        """
        if at != transfer.offset_bytes:
            raise OffsetDiffers(offset=transfer.offset_bytes)
        for piece in pieces:
            transfer = self._extend(transfer, piece)
        return transfer

    def finish(self, transfer: Transfer) -> Upload | None:
        """Return the upload of a complete transfer, or None if the transfer is incomplete.

        The upload is stored by the first call after the last byte has arrived, because the process that
        received that byte may have died before storing it.

        Raises: what `Uploads.store` raises, such as KeyReused if another file was uploaded with this key on
        another route.
        """
        if not transfer.is_whole:
            return None
        found = self._uploads.find([transfer.media_id]).get(transfer.media_id)
        if found is None:
            found = self._store(transfer)
            metrics.UPLOADS.labels(found.kind).inc()
        elif self._storage.locate(transfer.path).exists():
            found = self._store(transfer)
        self._storage.remove(transfer.path)
        return found

    def delete(self, transfer_id: UUID, *, owner: str) -> None:
        """Delete a transfer, but not its upload. Raises: NotFound."""
        found = self._find_owned(transfer_id, owner)
        self._repository.delete(transfer_id)
        self._storage.remove(found.path)

    def delete_expired(self) -> int:
        """Remove expired transfers and old files; return the number of files."""
        paths = self._repository.delete_expired()
        for path in paths:
            self._storage.remove(path)
        return len(paths) + self._storage.delete_expired(older_than=_STALE)

    def _find_owned(self, transfer_id: UUID, owner: str) -> Transfer:
        found = self._repository.find(transfer_id)
        if found is None or found.owner != owner:
            raise NotFound
        return found

    def _begin(self, transfer: Transfer) -> Transfer:
        """Create the file and the row of a new transfer. Raises: TooManyUploads."""
        if self._repository.count_open(transfer.owner) >= MAX_OPEN_TRANSFERS:
            raise TooManyUploads("finish or delete some uploads first", limit=MAX_OPEN_TRANSFERS)
        path = self._storage.begin()
        found = self._repository.add(msgspec.structs.replace(transfer, path=path))
        if found.path != path:
            self._storage.remove(path)
        return found

    def _extend(self, transfer: Transfer, piece: bytes) -> Transfer:
        """Append one piece, and check the file's type once enough bytes have arrived."""
        at = transfer.offset_bytes
        until = transfer.offset_bytes + len(piece)
        if until > transfer.length_bytes:
            raise PayloadTooLarge("longer than the declared length", limit_bytes=transfer.length_bytes)

        def write() -> None:
            self._storage.write(transfer.path, piece, at=at)

        if not self._repository.extend(transfer.transfer_id, at=at, length=len(piece), write=write):
            raise OffsetDiffers("another request continues this upload")
        if at < HEAD_BYTES <= until:
            with self._record_refusals(transfer):
                self._uploads.check_beginning(
                    self._storage.locate(transfer.path), size_bytes=transfer.length_bytes
                )
        return msgspec.structs.replace(transfer, offset_bytes=until)

    def _store(self, transfer: Transfer) -> Upload:
        """Store the file of a complete transfer as an upload."""
        try:
            with self._record_refusals(transfer):
                received = describe_file(self._storage.locate(transfer.path))
                return self._uploads.store(received, media_id=transfer.media_id, owner=transfer.owner)
        except FileNotFoundError:
            # Another process has stored the upload meanwhile.
            found = self._uploads.find([transfer.media_id]).get(transfer.media_id)
            if found is None:
                raise NotFound from None
            return found

    @contextmanager
    def _record_refusals(self, transfer: Transfer) -> Iterator[None]:
        """Record a permanent refusal, so that repeated requests get the same answer."""
        try:
            yield
        except tuple(_PERMANENT_REFUSALS.values()) as refusal:
            self._repository.refuse(transfer.transfer_id, refusal.code)
            self._storage.remove(transfer.path)
            raise


def _raise_if_refused(transfer: Transfer) -> Transfer:
    if transfer.refused is not None:
        raise _PERMANENT_REFUSALS[transfer.refused]
    return transfer
