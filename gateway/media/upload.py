"""Uploads. Each is stored once for its idempotency key, and what is served of it never changes."""

import threading
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Protocol
from uuid import UUID

import msgspec
from cachetools import LRUCache

from chassis.refusal import KeyReused
from contracts.retention import get_period
from contracts.vocabulary import Evidence, MediaKind
from gateway.http.refusals import MediaTypeRefused, UnknownMedia
from gateway.media.capture import Capture
from gateway.media.inspection import Inspector
from gateway.media.preview import make_preview_of_file
from gateway.media.rendering import MediaRenderer, Rendition
from gateway.media.storage import ReceivedFile, Storage, describe_file

ORIGINALS, SHOWN, POSTERS = "original", "shown", "poster"
_CACHE_SIZE = 4096
# A phone sends its report a moment after the photos, or when it has a network again.
UNUSED_KEPT = get_period("gateway", "uploads")
# Takes the size in bytes of a new file, which is stored inside the context. A repeated request is free.
Quota = Callable[[int], AbstractContextManager[object]]


class Upload(msgspec.Struct, frozen=True, kw_only=True):
    """An uploaded file. `sha256` (hex) is that of the served file; paths are relative to the storage.

    Width and height are in pixels. A video has a duration and a poster, a recording a duration.
    """

    media_id: UUID
    owner: str
    kind: str
    mime: str
    size_bytes: int
    width: int | None
    height: int | None
    duration_ms: int | None = None
    sha256: str
    original_sha256: str
    original_path: str
    shown_path: str
    poster_path: str | None = None
    created_at: datetime
    is_used: bool = False
    # Whether something other than a case names it, such as a voucher; None if it is too old to know.
    on_record: bool | None = False

    def paths(self) -> frozenset[str]:
        """Return the paths of all files of this upload."""
        named = (self.original_path, self.shown_path, self.poster_path)
        return frozenset(path for path in named if path is not None)

    def evidence(self) -> Evidence:
        """Return the evidence reference by which commands refer to this upload."""
        return Evidence(media_id=self.media_id, sha256=self.sha256, kind=MediaKind(self.kind))


class UploadRepository(Protocol):
    """The repository of uploads."""

    def add(self, upload: Upload, capture: Capture, preview: bytes) -> Upload:
        """Store an upload and return it, or the existing upload with the same id."""

    def capture(self, media_id: UUID) -> Capture:
        """Return where and when an upload was taken, from its metadata."""

    def find(self, media_ids: Sequence[UUID]) -> dict[UUID, Upload]:
        """Return the uploads that exist, by id."""

    def previews(self, media_ids: Sequence[UUID]) -> dict[UUID, bytes | None]:
        """Return the previews of the uploads that exist, None for those without one yet."""

    def keep_previews(self, previews: Mapping[UUID, bytes]) -> None:
        """Store previews that were generated after the upload."""

    def use(self, media_ids: Sequence[UUID]) -> frozenset[UUID]:
        """Mark uploads as used; return the ids of those that exist."""

    def put_on_record(self, media_ids: Sequence[UUID]) -> None:
        """Mark uploads as part of a record other than a case."""

    def delete(self, media_id: UUID) -> None:
        """Delete an upload, with its preview and the place where it was taken."""

    def expired_at(self, media_id: UUID) -> datetime | None:
        """Return when the retention rule deleted an upload, if it did."""

    def delete_unused(self, *, older_than: timedelta) -> list[str]:
        """Delete old uploads that nobody has used; return the paths of their files."""


class Uploads:
    """Stores and finds uploads, and caches them: an upload never changes, except to be marked as used."""

    def __init__(
        self, repository: UploadRepository, storage: Storage, inspector: Inspector, renderer: MediaRenderer
    ) -> None:
        self._repository = repository
        self._storage = storage
        self._inspector = inspector
        self._renderer = renderer
        self._cache = LRUCache[UUID, Upload](_CACHE_SIZE)
        self._lock = threading.Lock()

    def store(
        self,
        received: ReceivedFile,
        *,
        media_id: UUID,
        owner: str,
        declared: str | None = None,
        quota: Quota = nullcontext,
    ) -> Upload:
        """Store a file; a repeat with the same id returns the existing upload.

        Raises: MediaTypeRefused, PayloadTooLarge, KeyReused; for videos, the errors of `Videos.make`.
        """
        earlier = self.find([media_id]).get(media_id)
        if earlier is None:
            with quota(received.size_bytes):
                earlier = self._store_new(received, media_id=media_id, owner=owner, declared=declared)
        if earlier.original_sha256 != received.sha256 or declared not in (None, earlier.kind):
            raise KeyReused
        return earlier

    def check_beginning(self, beginning: Path, *, size_bytes: int) -> None:
        """Check a file's type and size from its first bytes. Raises: MediaTypeRefused, PayloadTooLarge."""
        self._inspector.inspect(beginning, size_bytes=size_bytes)

    def find(self, media_ids: Sequence[UUID]) -> dict[UUID, Upload]:
        """Return the uploads that exist, by id."""
        with self._lock:
            found = {each: self._cache[each] for each in media_ids if each in self._cache}
        missing = [each for each in media_ids if each not in found]
        if missing:
            read = self._repository.find(missing)
            self._add_to_cache(read)
            found.update(read)
        return found

    def evidence(
        self, media_ids: Sequence[UUID], *, owner: str, on_record: bool = False
    ) -> tuple[Evidence, ...]:
        """Return references to uploads of an owner, in the same order.

        With `on_record`, the files belong to a record other than a case, and are never erased. Otherwise
        staff could destroy a voucher by attaching it to a report and then removing it from that report.

        Raises: UnknownMedia.
        """
        if not media_ids:
            return ()
        found = self.find(media_ids)
        for media_id in media_ids:
            if media_id not in found or found[media_id].owner != owner or self._is_erased(found[media_id]):
                raise UnknownMedia(media_id=str(media_id))
        # An old upload is marked again, so that it cannot expire while the command is on its way.
        old = datetime.now(UTC) - UNUSED_KEPT
        self._mark_used([each for each in found.values() if not each.is_used or each.created_at < old])
        if kept := [
            key for key, each in found.items() if on_record or (each.is_used and each.on_record is None)
        ]:
            self._repository.put_on_record(kept)
        return tuple(found[media_id].evidence() for media_id in media_ids)

    def erase(self, media_id: UUID) -> None:
        """Delete an upload that no case uses any more.

        The files are deleted before the row, so that a crash leaves no file without a row.
        """
        upload = self._repository.find([media_id]).get(media_id)
        if upload is None or upload.on_record:
            return
        for path in upload.paths():
            self._storage.remove(path)
        self._repository.delete(media_id)
        with self._lock:
            self._cache.pop(media_id, None)

    def expired_at(self, media_id: UUID) -> datetime | None:
        """Return when the retention rule deleted an upload, if it did."""
        return self._repository.expired_at(media_id)

    def delete_expired(self) -> int:
        """Delete old uploads that nobody has used; return the number of files."""
        paths = self._repository.delete_unused(older_than=UNUSED_KEPT)
        for path in paths:
            self._storage.remove(path)
        return len(paths)

    def capture(self, upload: Upload) -> Capture:
        """Return where and when an upload was taken. This is restricted, so it is not cached."""
        return self._repository.capture(upload.media_id)

    def previews(self, media_ids: Sequence[UUID]) -> dict[UUID, bytes]:
        """Return the previews of photos and videos, generating any that older uploads lack."""
        if not media_ids:
            return {}
        found = self._repository.previews(media_ids)
        older = self.find([media_id for media_id, preview in found.items() if preview is None])
        made = {media_id: self._preview(upload) for media_id, upload in older.items()}
        if made:
            self._repository.keep_previews(made)
        return {media_id: preview for media_id, preview in (found | made).items() if preview}

    def _is_erased(self, upload: Upload) -> bool:
        """Return whether another process has erased an upload since this one cached it."""
        return upload.is_used and not self._storage.exists(upload.shown_path)

    def _preview(self, upload: Upload) -> bytes:
        """Generate the preview of a photo or a video. That of any other file is empty."""
        if upload.kind not in (MediaKind.PHOTO, MediaKind.VIDEO):
            return b""
        return make_preview_of_file(self._storage.locate(upload.poster_path or upload.shown_path))

    def _store_new(
        self, received: ReceivedFile, *, media_id: UUID, owner: str, declared: str | None
    ) -> Upload:
        file_type = self._inspector.inspect(received.path, size_bytes=received.size_bytes)
        with self._storage.temporary_folder() as folder:
            file_type = self._renderer.settle_type(received.path, file_type, folder=folder)
            if declared not in (None, file_type.kind):
                raise MediaTypeRefused(kind=file_type.kind)
            shown = self._renderer.render(received.path, file_type, folder=folder)
            upload = self._store_files(received, shown, media_id=media_id, owner=owner, kind=file_type.kind)
        kept = self._repository.add(upload, shown.capture, shown.preview)
        if kept.original_path != upload.original_path:
            for path in upload.paths():
                self._storage.remove(path)
        return kept

    def _store_files(
        self, received: ReceivedFile, shown: Rendition, *, media_id: UUID, owner: str, kind: MediaKind
    ) -> Upload:
        """Store the files durably, before the row that refers to them."""
        original_path = self._storage.keep(received.path, folder=ORIGINALS)
        is_its_own = shown.file == received.path
        seen = received if is_its_own else describe_file(shown.file)
        return Upload(
            media_id=media_id,
            owner=owner,
            kind=kind,
            mime=shown.mime,
            size_bytes=seen.size_bytes,
            width=shown.width,
            height=shown.height,
            duration_ms=None if shown.duration is None else shown.duration // timedelta(milliseconds=1),
            sha256=seen.sha256,
            original_sha256=received.sha256,
            original_path=original_path,
            shown_path=original_path if is_its_own else self._storage.keep(shown.file, folder=SHOWN),
            poster_path=None if shown.poster is None else self._storage.keep(shown.poster, folder=POSTERS),
            created_at=datetime.now(UTC),
        )

    def _mark_used(self, uploads: Sequence[Upload]) -> None:
        """Mark uploads as used, so that they are not deleted as unused.

        Raises: UnknownMedia if one of them is gone.
        """
        if not uploads:
            return
        kept = self._repository.use([each.media_id for each in uploads])
        for each in uploads:
            if each.media_id not in kept:
                with self._lock:
                    self._cache.pop(each.media_id, None)
                raise UnknownMedia(media_id=str(each.media_id))
        self._add_to_cache({each.media_id: msgspec.structs.replace(each, is_used=True) for each in uploads})

    def _add_to_cache(self, read: dict[UUID, Upload]) -> None:
        with self._lock:
            self._cache.update(read)
