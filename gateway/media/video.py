"""Checks videos and makes the files that are served: copies of the streams without metadata.

ffprobe and ffmpeg read them from files only, with the demuxer for the detected type.
"""

import shutil
from collections.abc import Sequence
from datetime import timedelta
from pathlib import Path
from threading import BoundedSemaphore
from typing import NamedTuple

import msgspec

from chassis.refusal import Unavailable
from gateway.http.refusals import MediaTypeRefused, ResolutionTooHigh, VideoTooLong, VideoUnavailable
from gateway.media.confined import ProgramFailedError, run
from gateway.media.inspection import LARGEST_BYTES, FileType
from gateway.settings import MIB

LONGEST = timedelta(seconds=120)
# A camera with a limit of two minutes stops a frame later.
_OVERSHOOT = timedelta(seconds=1)
LONGEST_SIDE_PX = 1920
POSTER_SIDE_PX = 640
MOST_STREAMS = 2
_WAIT_S, _PROBE_S, _COPY_S, _POSTER_S = 30, 20, 60, 30
_PROBE_BYTES, _POSTER_BYTES = MIB, 4 * MIB
# A copy has the same streams in another container.
_COPY_BYTES = LARGEST_BYTES + 20 * MIB
# A file is truncated if its streams are much shorter than its declared duration.
_CUT_SHORT, _CUT_SHORT_S = 0.9, 0.5
_QUARTER_TURNS = (90, 270)

_READERS = {"video/mp4": "mov", "video/webm": "matroska"}
_VIDEO_CODECS = frozenset({"h264", "hevc", "h263", "mpeg4", "vp8", "vp9", "av1"})
_SOUND_CODECS = frozenset({"aac", "amr_nb", "amr_wb", "opus", "vorbis"})
# Subtitles are allowed but left out, because some cameras write their position into them.
_PASSED_OVER = frozenset({"mov_text", "webvtt", "subrip"})
_EVERY_CODEC = _VIDEO_CODECS | _SOUND_CODECS | _PASSED_OVER
_ASKED = (
    "format=duration:format_tags=location,com.apple.quicktime.location.ISO6709,creation_time"
    ":stream=codec_type,codec_name,width,height:stream_disposition=attached_pic:stream_side_data=rotation"
)


class _OutputFormat(NamedTuple):
    """A container format for served videos, and the codecs that it supports."""

    muxer: str
    mime: str
    codecs: frozenset[str]


_FORMS = {
    "mov": (
        _OutputFormat("mp4", "video/mp4", frozenset({"h264", "hevc", "aac"})),
        _OutputFormat("3gp", "video/3gpp", frozenset({"h264", "h263", "mpeg4", "aac", "amr_nb", "amr_wb"})),
    ),
    "matroska": (_OutputFormat("webm", "video/webm", frozenset({"vp8", "vp9", "av1", "opus", "vorbis"})),),
}


class _Rotation(msgspec.Struct, frozen=True):
    """The rotation of a stream in degrees, as ffprobe reports it."""

    rotation: float = 0


class _Stream(msgspec.Struct, frozen=True):
    """A stream as ffprobe describes it; width and height are in pixels, before rotation."""

    codec_type: str = ""
    codec_name: str = ""
    width: int = 0
    height: int = 0
    disposition: dict[str, int] = {}
    side_data_list: tuple[_Rotation, ...] = ()

    def is_picture(self) -> bool:
        """Return whether it is a video stream and not a cover picture."""
        return self.codec_type == "video" and not self.disposition.get("attached_pic")

    def is_rotated(self) -> bool:
        return any(abs(int(each.rotation)) in _QUARTER_TURNS for each in self.side_data_list)


class _Container(msgspec.Struct, frozen=True):
    """The duration and the tags of a video file, as ffprobe reports them."""

    duration: str | None = None
    tags: dict[str, str] = {}


class _Probe(msgspec.Struct, frozen=True):
    """The output of ffprobe: a file's streams and its container."""

    streams: tuple[_Stream, ...] = ()
    format: _Container = _Container()

    @property
    def media(self) -> tuple[_Stream, ...]:
        """The video and audio streams. Others, such as timecodes, are not served."""
        return tuple(each for each in self.streams if each.is_picture() or each.codec_type == "audio")

    @property
    def duration(self) -> timedelta | None:
        """The declared duration; recordings of browsers may have none."""
        return None if self.format.duration is None else timedelta(seconds=float(self.format.duration))


# Made once, before any thread needs it: msgspec crashes if several are the first to decode one type.
_PROBES = msgspec.json.Decoder(_Probe)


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
        if not all(map(shutil.which, ("ffmpeg", "ffprobe"))):
            raise VideoUnavailable
        if not self._making.acquire(timeout=_WAIT_S):
            raise Unavailable("other videos are being processed; try again")
        try:
            return _render_video(original, _READERS[file_type.mime], folder)
        except (ProgramFailedError, msgspec.MsgspecError, ValueError, OverflowError) as error:
            raise MediaTypeRefused("the video cannot be read; record it again or choose another") from error
        finally:
            self._making.release()


def _render_video(original: Path, reader: str, folder: Path) -> RenderedVideo:
    """Validate a video, copy its streams without metadata, and write its poster."""
    probe = _run_ffprobe(original, reader, folder)
    picture = _validate_video_stream(probe)
    form = _choose_output_format(probe.media, reader)
    video, poster = folder / f"shown.{form.muxer}", folder / "poster.jpg"
    _copy_streams(original, reader, video, form)
    # The duration of the copy is measured; that of the original is only declared.
    length = _run_ffprobe(video, reader, folder).duration or timedelta()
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


def _validate_video_stream(probe: _Probe) -> _Stream:
    """Return the video stream. Raises: MediaTypeRefused, VideoTooLong, ResolutionTooHigh."""
    picture = next((each for each in probe.media if each.is_picture()), None)
    if picture is None:
        raise MediaTypeRefused("the video has no picture; record it again")
    if len(probe.media) > MOST_STREAMS:
        raise MediaTypeRefused("the video has several pictures or sounds; record it with the phone's camera")
    if max(picture.width, picture.height) > LONGEST_SIDE_PX:
        raise ResolutionTooHigh(limit_pixels=LONGEST_SIDE_PX, width=picture.width, height=picture.height)
    if probe.duration is not None and probe.duration > LONGEST + _OVERSHOOT:
        raise VideoTooLong(limit_seconds=LONGEST.seconds)
    return picture


def _choose_output_format(media: Sequence[_Stream], reader: str) -> _OutputFormat:
    codecs = {each.codec_name for each in media}
    form = next((each for each in _FORMS[reader] if codecs <= each.codecs), None)
    if form is None:
        raise MediaTypeRefused("the format of the video is not supported; record it with the phone's camera")
    return form


def _check_duration(length: timedelta, declared: timedelta | None) -> None:
    """Check that a video is neither too long nor truncated. Raises: VideoTooLong, MediaTypeRefused."""
    if length > LONGEST + _OVERSHOOT:
        raise VideoTooLong(limit_seconds=LONGEST.seconds)
    cut_short = declared is not None and length < declared * _CUT_SHORT - timedelta(seconds=_CUT_SHORT_S)
    if not length or cut_short:
        raise MediaTypeRefused("the video is incomplete; send it again")


def _input_arguments(file: Path, reader: str, *, codecs: frozenset[str]) -> list[str]:
    """Return ffmpeg's input arguments, restricted to one demuxer, certain decoders and no network."""
    return [
        *("-protocol_whitelist", "file,pipe", "-codec_whitelist", ",".join(sorted(codecs))),
        *("-f", reader, "-i", f"file:{file}"),
    ]


def _run_ffprobe(file: Path, reader: str, folder: Path) -> _Probe:
    reading = _input_arguments(file, reader, codecs=_EVERY_CODEC)
    output = run(
        ["ffprobe", "-v", "error", "-of", "json", "-show_entries", _ASKED, *reading],
        folder=folder,
        within_s=_PROBE_S,
        most_written_bytes=_PROBE_BYTES,
    )
    return _PROBES.decode(output)


def _copy_streams(original: Path, reader: str, video: Path, form: _OutputFormat) -> None:
    """Copy the video and the audio stream to a new file without metadata."""
    run(
        [
            *("ffmpeg", "-nostdin", "-v", "error", "-xerror"),
            *_input_arguments(original, reader, codecs=_EVERY_CODEC),
            *("-map", "0:V:0", "-map", "0:a:0?", "-c", "copy"),
            *("-map_metadata", "-1", "-map_chapters", "-1", "-fflags", "+bitexact"),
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
            *("-max_pixels", str(2 * LONGEST_SIDE_PX**2), "-ss", f"{at.total_seconds():.3f}"),
            *_input_arguments(video, reader, codecs=_VIDEO_CODECS),
            *("-map", "0:V:0", "-frames:v", "1", "-vf", fitted),
            *("-map_metadata", "-1", "-fflags", "+bitexact", "-flags:v", "+bitexact"),
            *("-f", "mjpeg", str(poster)),
        ],
        folder=video.parent,
        within_s=_POSTER_S,
        most_written_bytes=_POSTER_BYTES,
    )
