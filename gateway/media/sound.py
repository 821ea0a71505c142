"""Makes the file that is served for a sound recording: AAC, which every browser plays, without metadata."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from threading import BoundedSemaphore
from typing import NamedTuple

from chassis.refusal import Unavailable
from gateway.http.refusals import MediaTypeRefused, VideoUnavailable
from gateway.media import ffmpeg
from gateway.media.confined import ProgramTimeoutError, run
from gateway.media.inspection import FileType
from gateway.settings import MIB

MIME = "audio/mp4"
MAX_DURATION = timedelta(minutes=5)
# A recorder with that limit stops a moment later.
_OVERSHOOT = timedelta(seconds=1)
_WAIT_S, _CONVERT_S = 30, 60
_MAX_SOUND_BYTES = 8 * MIB

# A spoken report does not wait behind videos.
_converting = BoundedSemaphore(2)


class RenderedSound(NamedTuple):
    """A served recording."""

    file: Path
    duration: timedelta


def is_sound_alone(original: Path, file_type: FileType, *, folder: Path) -> bool:
    """Return whether a video's container has sound and no picture, as browsers and recorders write it.

    Raises: Unavailable.
    """
    try:
        with _reserve_slot():
            found = ffmpeg.probe(original, ffmpeg.READERS[file_type.mime], folder)
    except ffmpeg.UNREADABLE:
        return False
    return found.picture is None and found.sound is not None


def render(original: Path, file_type: FileType, *, folder: Path) -> RenderedSound:
    """Make the served recording in a folder. Raises: VideoUnavailable, Unavailable, MediaTypeRefused."""
    if not ffmpeg.is_installed():
        raise VideoUnavailable
    shown = folder / "shown.m4a"
    try:
        with _reserve_slot():
            _convert(original, ffmpeg.READERS[file_type.mime], shown)
            length = ffmpeg.probe(shown, "mov", folder).duration
    except ffmpeg.UNREADABLE as error:
        raise MediaTypeRefused("the recording cannot be played; record it again or choose another") from error
    if not length:
        raise MediaTypeRefused("the recording cannot be played; record it again or choose another")
    if length > MAX_DURATION + _OVERSHOOT:
        raise MediaTypeRefused("the recording is longer than five minutes; shorten it")
    return RenderedSound(shown, length)


@contextmanager
def _reserve_slot() -> Iterator[None]:
    """Limit how many recordings are read at once.

    Raises: Unavailable if there is no free slot, so that the phone sends the recording again.
    """
    if not _converting.acquire(timeout=_WAIT_S):
        raise Unavailable("other recordings are being processed; try again")
    try:
        yield
    except ProgramTimeoutError as error:
        raise Unavailable("other recordings are being processed; try again") from error
    finally:
        _converting.release()


def _convert(original: Path, reader: str, shown: Path) -> None:
    """Re-encode the sound, converting only as much as is needed to tell whether it is too long."""
    run(
        [
            *("ffmpeg", "-nostdin", "-v", "error", "-threads", "1", "-filter_threads", "1"),
            *ffmpeg.build_input_arguments(original, reader),
            *("-map", "0:a:0", "-t", str((MAX_DURATION + 2 * _OVERSHOOT).total_seconds())),
            *("-c:a", "aac", "-aac_coder", "fast", "-ac", "1", "-ar", "32000", "-b:a", "64k"),
            *(*ffmpeg.WITHOUT_METADATA, "-flags:a", "+bitexact"),
            *("-movflags", "+faststart", "-f", "ipod", str(shown)),
        ],
        folder=shown.parent,
        within_s=_CONVERT_S,
        most_written_bytes=_MAX_SOUND_BYTES,
    )
