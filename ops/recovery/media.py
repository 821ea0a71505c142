"""Restores the media when a backup has none. A backup on the cell's own disk leaves them out."""

import os
from collections.abc import Collection
from pathlib import Path

from gateway.media.storage import INCOMING, METRICS_PREFIX, list_files_below
from ops.recovery import archive, manifest

# Files that were uploaded after the restored backup. They are kept as long as a later backup may name them.
SET_ASIDE = "set-aside"


def list_working_files(media: Path) -> list[str]:
    """Return the names in the media folder that no backup needs."""
    return [INCOMING, SET_ASIDE, "lost+found", *(each.name for each in media.glob(f"{METRICS_PREFIX}*"))]


def is_in(backup: Path) -> bool:
    """Return whether the backup in this folder has media."""
    return (backup / manifest.MEDIA).exists() or (backup / manifest.MEDIA_FOLDER).exists()


def match(media: Path, names: Collection[str], *, source: Path) -> None:
    """Make the folder `media` hold just the files with these `names`.

    A missing file is taken from `source` or from the files set aside there; `source` may be `media` itself.
    Files with other names are moved to the folder `SET_ASIDE`.
    """
    for name in names:
        for found in (source / name, source / SET_ASIDE / name):
            if found.is_file() and not (media / name).exists():
                (media / name).parent.mkdir(mode=archive.DIRECTORY_MODE, parents=True, exist_ok=True)
                if source == media:
                    found.rename(media / name)
                else:
                    archive.copy_file(found, media / name, link=True)
    for path in list(list_files_below(media, without=list_working_files(media))):
        if (name := str(path.relative_to(media))) not in names:
            os.renames(path, media / SET_ASIDE / name)
            # A later backup deletes this folder once its modification time is old enough.
            (media / SET_ASIDE).touch()
