"""Strips position and device from the files of reports that were sent as confidential or anonymous.

Intake keeps the queue, and every step is safe to repeat. Only the stored original changes. The served file
and the recorded hashes stay, because seals and the detection of repeated uploads depend on them.
"""

import sys
from pathlib import Path
from uuid import UUID

import sqlalchemy as sa
import structlog

from chassis.data.engine import Database
from contracts.intake.erasure_queries import ClaimFilesToStrip
from contracts.vocabulary import MediaKind
from gateway.app_services import Rpc
from gateway.background.eraser import ask_as_system
from gateway.media import bare_photo, confined
from gateway.media.rendering import MAX_PIXELS
from gateway.media.storage import Storage

log = structlog.get_logger()

_WITHIN_S = 300.0
# A pixel has four bytes at most, and a PNG adds little to what it cannot compress.
_MAX_BYTES = 5 * MAX_PIXELS
_FORGET_POSITION = sa.text("""
UPDATE uploads SET longitude_deg = NULL, latitude_deg = NULL WHERE media_id = :media_id
RETURNING kind, original_path, shown_path
""")


def strip_files(database: Database, storage: Storage, rpc: Rpc) -> None:
    """Remove the position and the device from every upload that intake has queued for that.

    Each request reports the files that the previous round has finished, and claims the next ones. Intake
    hands out a failed file again later. Raises: the errors of RPC if intake does not answer.
    """
    stripped: tuple[UUID, ...] = ()
    while due := ask_as_system(rpc, ClaimFilesToStrip(stripped=stripped)):
        stripped = tuple(each for each in due if _try_to_strip(each, database, storage))


def _try_to_strip(media_id: UUID, database: Database, storage: Storage) -> bool:
    """Remove an upload's position from its row, and its position and device from the stored original.

    Return False if that has failed and must be tried again. A missing upload counts as done.
    """
    with database.autocommitting() as connection:
        upload = connection.execute(_FORGET_POSITION, {"media_id": media_id}).one_or_none()
    if upload is None or upload.kind not in {MediaKind.PHOTO, MediaKind.VIDEO}:
        return True
    try:
        with storage.temporary_folder() as folder:
            bare = folder / "bare"
            if upload.kind == MediaKind.VIDEO:
                # The served video has the original's frames, without its metadata.
                bare.hardlink_to(storage.locate(upload.shown_path))
            else:
                copy_photo(storage.locate(upload.original_path), bare)
            storage.replace(upload.original_path, bare)
    except (confined.ProgramFailedError, OSError) as error:
        log.warning("stripping.postponed", media_id=str(media_id), error=type(error).__name__)
        return False
    # If the upload was erased meanwhile, `replace` has just brought its original back.
    if not storage.exists(upload.shown_path):
        storage.remove(upload.original_path)
    return True


def copy_photo(original: Path, bare: Path) -> None:
    """Copy a photo without position and device. Raises: ProgramFailedError."""
    command = (sys.executable, "-I", bare_photo.__file__, str(original), str(bare))
    confined.run(command, folder=bare.parent, within_s=_WITHIN_S, most_written_bytes=_MAX_BYTES)
