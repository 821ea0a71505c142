"""Checks videos and makes the files that are served: copies of the streams without metadata.

The picture is never encoded anew, which would take minutes of a small server's CPU.
"""

from datetime import timedelta
from pathlib import Path
from threading import BoundedSemaphore
from typing import NamedTuple

import msgspec

from chassis.refusal import Unavailable
from gateway.http.refusals import MediaTypeRefused, ResolutionTooHigh, VideoTooLong, VideoUnavailable
from gateway.media import ffmpeg
from gateway.media.confined import run
from gateway.media.ffmpeg import Probe, Stream
from gateway.media.inspection import MAX_UPLOAD_BYTES, FileType
from gateway.settings import MIB

MAX_DURATION = timedelta(seconds=120)
# A camera with a limit of two minutes stops a frame later.
_OVERSHOOT = timedelta(seconds=1)
# 4K, and the screen of any phone.
MAX_SOURCE_SIDE_PX = 4096
POSTER_SIDE_PX = 640
_WAIT_S, _COPY_S, _POSTER_S = 30, 60, 30
_POSTER_BYTES = 4 * MIB
# A copy has the same streams in another container.
_COPY_BYTES = MAX_UPLOAD_BYTES + 20 * MIB
# A file is truncated if its streams are much shorter than its declared duration.
_CUT_SHORT, _CUT_SHORT_S = 0.9, 0.5


class _OutputFormat(NamedTuple):
    """A container format for served videos, the codecs that it supports, and its encoder for sound."""

    muxer: str
    mime: str
    codecs: frozenset[str]
    encoder: str


_FORMS = {
    "mov": (
        _OutputFormat("mp4", "video/mp4", frozenset({"h264", "hevc", "aac"}), "aac"),
        _OutputFormat("3gp", "video/3gpp", frozenset({"h263", "mpeg4", "aac", "amr_nb", "amr_wb"}), "aac"),
    ),
    "matroska": (
        _OutputFormat("webm", "video/webm", frozenset({"vp8", "vp9", "av1", "opus", "vorbis"}), "libopus"),
    ),
}


class RenderedVideo(msgspec.Struct, frozen=True, kw_only=True):
    """A served video; width and height are in pixels, after rotation. `tags` are those of the original."""

    video: Path
    poster: Path
    mime: str
    width: int
    height: int
    duration: timedelta
    tags: dict[str, str]


class Videos:
    """Renders videos for serving, one at a time per process. Other requests wait for a limited time."""

    def __init__(self) -> None:
        self._making = BoundedSemaphore(1)

    def make(self, original: Path, file_type: FileType, *, folder: Path) -> RenderedVideo:
        """Make the served video and its poster in a folder.

        Raises: VideoUnavailable without ffmpeg, Unavailable when many wait, MediaTypeRefused,
        VideoTooLong, ResolutionTooHigh.
        """
        if not ffmpeg.is_installed():
            raise VideoUnavailable
        if not self._making.acquire(timeout=_WAIT_S):
            raise Unavailable("other videos are being processed; try again")
        try:
            return _render_video(original, ffmpeg.READERS[file_type.mime], folder)
        except ffmpeg.UNREADABLE as error:
            raise MediaTypeRefused("the video cannot be read; record it again or choose another") from error
        finally:
            self._making.release()


def _render_video(original: Path, reader: str, folder: Path) -> RenderedVideo:
    """Validate a video, copy its streams without metadata, and write its poster."""
    probe = ffmpeg.probe(original, reader, folder)
    picture = _validate_video_stream(probe)
    form = _choose_output_format(picture, probe.sound, reader)
    video, poster = folder / f"shown.{form.muxer}", folder / "poster.jpg"
    _copy_streams(original, reader, video, form, probe.sound)
    # The duration of the copy is measured; that of the original is only declared.
    length = ffmpeg.probe(video, reader, folder).duration or timedelta()
    _check_duration(length, probe.duration)
    # The first frame is often dark, but it can be the only one if the picture is shorter than the sound.
    for at in (min(length / 2, timedelta(seconds=1)), timedelta()):
        _write_poster(video, reader, poster, at=at)
        if poster.is_file() and poster.stat().st_size:
            break
    else:
        raise MediaTypeRefused("the video has no picture; record it again")
    width, height = picture.width, picture.height
    if picture.is_rotated():
        width, height = height, width
    return RenderedVideo(
        video=video,
        poster=poster,
        mime=form.mime,
        width=width,
        height=height,
        duration=length,
        tags=probe.format.tags,
    )


def _validate_video_stream(probe: Probe) -> Stream:
    """Return the video stream. Raises: MediaTypeRefused, VideoTooLong, ResolutionTooHigh."""
    picture = probe.picture
    if picture is None:
        raise MediaTypeRefused("the video has no picture; record it again")
    if max(picture.width, picture.height) > MAX_SOURCE_SIDE_PX:
        raise ResolutionTooHigh(limit_pixels=MAX_SOURCE_SIDE_PX, width=picture.width, height=picture.height)
    if probe.duration is not None and probe.duration > MAX_DURATION + _OVERSHOOT:
        raise VideoTooLong(limit_seconds=MAX_DURATION.seconds)
    return picture


def _choose_output_format(picture: Stream, sound: Stream | None, reader: str) -> _OutputFormat:
    """Return the first output format that can hold the video stream without re-encoding it.

    Raises: MediaTypeRefused.
    """
    form = next((each for each in _FORMS[reader] if picture.codec_name in each.codecs), None)
    if form is None or (sound is not None and sound.codec_name not in ffmpeg.SOUND_CODECS):
        raise MediaTypeRefused("the format of the video is not supported; record it with the phone's camera")
    return form


def _check_duration(length: timedelta, declared: timedelta | None) -> None:
    """Check that a video is neither too long nor truncated. Raises: VideoTooLong, MediaTypeRefused."""
    if length > MAX_DURATION + _OVERSHOOT:
        raise VideoTooLong(limit_seconds=MAX_DURATION.seconds)
    cut_short = declared is not None and length < declared * _CUT_SHORT - timedelta(seconds=_CUT_SHORT_S)
    if not length or cut_short:
        raise MediaTypeRefused("the video is incomplete; send it again")


def _copy_streams(
    original: Path, reader: str, video: Path, form: _OutputFormat, sound: Stream | None
) -> None:
    """Copy the video stream and one audio stream to a new file, without metadata.

    The audio is re-encoded if the output format does not support its codec.
    """
    with_sound: tuple[str, ...] = ()
    if sound is not None:
        with_sound = (
            "-map",
            f"0:{sound.index}",
            "-c:a",
            "copy" if sound.codec_name in form.codecs else form.encoder,
        )
    run(
        [
            *("ffmpeg", "-nostdin", "-v", "error", "-xerror", "-threads", "1", "-filter_threads", "1"),
            *ffmpeg.build_input_arguments(original, reader),
            *("-map", "0:V:0", "-c:v", "copy", *with_sound),
            *(*ffmpeg.WITHOUT_METADATA, "-flags:a", "+bitexact"),
            *("-movflags", "+faststart", "-f", form.muxer, str(video)),
        ],
        folder=video.parent,
        within_s=_COPY_S,
        most_written_bytes=_COPY_BYTES,
    )


def _write_poster(video: Path, reader: str, poster: Path, *, at: timedelta) -> None:
    """Write a frame as a JPEG, after rotation."""
    side = POSTER_SIDE_PX
    fitted = f"scale='min({side},iw)':'min({side},ih)':force_original_aspect_ratio=decrease"
    run(
        [
            *("ffmpeg", "-nostdin", "-y", "-v", "error", "-threads", "1", "-filter_threads", "1"),
            # The resolution of a stream can change.
            *("-max_pixels", str(MAX_SOURCE_SIDE_PX**2), "-ss", f"{at.total_seconds():.3f}"),
            *ffmpeg.build_input_arguments(video, reader, codecs=ffmpeg.VIDEO_CODECS),
            *("-map", "0:V:0", "-frames:v", "1", "-vf", fitted),
            *("-map_metadata", "-1", "-fflags", "+bitexact", "-flags:v", "+bitexact"),
            *("-f", "mjpeg", str(poster)),
        ],
        folder=video.parent,
        within_s=_POSTER_S,
        most_written_bytes=_POSTER_BYTES,
    )
