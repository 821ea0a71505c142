"""Calls of ffprobe and ffmpeg, which read files only, with one demuxer and known decoders."""

import shutil
from datetime import timedelta
from pathlib import Path

import msgspec

from gateway.media.confined import ProgramFailedError, run
from gateway.settings import MIB

_PROBE_S, _PROBE_BYTES = 20, MIB
_QUARTER_TURNS = (90, 270)

# The demuxer for each detected type.
READERS = {
    "video/mp4": "mov",
    "video/webm": "matroska",
    "audio/mp4": "mov",
    "audio/mpeg": "mp3",
    "audio/aac": "aac",
    "audio/wav": "wav",
    "audio/ogg": "ogg",
    "audio/amr": "amr",
    "audio/flac": "flac",
}
VIDEO_CODECS = frozenset({"h264", "hevc", "h263", "mpeg4", "vp8", "vp9", "av1"})
SOUND_CODECS = frozenset(
    {"aac", "alac", "amr_nb", "amr_wb", "flac", "mp3", "opus", "vorbis", "adpcm_ima_wav"}
    | {f"pcm_{form}" for form in ("u8", "s16le", "s16be", "s24le", "s32le", "f32le", "alaw", "mulaw")}
)
# Subtitles are allowed but left out, because some cameras write their position into them. So are covers.
_PASSED_OVER = frozenset({"mov_text", "webvtt", "subrip", "mjpeg", "png"})
# These decoders are not named as their codecs are.
_DECODERS = frozenset({"amrnb", "amrwb", "mp3float"})
_EVERY_CODEC = VIDEO_CODECS | SOUND_CODECS | _PASSED_OVER | _DECODERS
_ASKED = (
    "format=duration:format_tags=location,com.apple.quicktime.location.ISO6709,creation_time"
    ":stream=index,codec_type,codec_name,width,height:stream_disposition=attached_pic"
    ":stream_side_data=rotation"
)
WITHOUT_METADATA = ("-map_metadata", "-1", "-map_chapters", "-1", "-fflags", "+bitexact")
# What reading a damaged file can raise.
UNREADABLE = (ProgramFailedError, msgspec.MsgspecError, ValueError, OverflowError)


class _Rotation(msgspec.Struct, frozen=True):
    """The rotation of a stream in degrees, as ffprobe reports it."""

    rotation: float = 0


class Stream(msgspec.Struct, frozen=True):
    """A stream as ffprobe describes it; width and height are in pixels, before rotation."""

    index: int = 0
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
        """Return whether the picture is displayed rotated by 90 degrees."""
        return any(abs(int(each.rotation)) in _QUARTER_TURNS for each in self.side_data_list)


class _Container(msgspec.Struct, frozen=True):
    """The duration and the tags of a file, as ffprobe reports them."""

    duration: str | None = None
    tags: dict[str, str] = {}


class Probe(msgspec.Struct, frozen=True):
    """The output of ffprobe: a file's streams and its container."""

    streams: tuple[Stream, ...] = ()
    format: _Container = _Container()

    @property
    def picture(self) -> Stream | None:
        """The first video stream."""
        return next((each for each in self.streams if each.is_picture()), None)

    @property
    def sound(self) -> Stream | None:
        """The first audio stream that can be decoded, or else the first audio stream.

        An iPhone adds a second stream, with spatial audio.
        """
        sounds = (each for each in self.streams if each.codec_type == "audio")
        return min(sounds, key=lambda each: each.codec_name not in SOUND_CODECS, default=None)

    @property
    def duration(self) -> timedelta | None:
        """The declared duration; recordings of browsers may have none."""
        return None if self.format.duration is None else timedelta(seconds=float(self.format.duration))


# Made once, before any thread needs it: msgspec crashes if several are the first to decode one type.
_PROBES = msgspec.json.Decoder(Probe)


def is_installed() -> bool:
    """Return whether ffmpeg and ffprobe are both installed."""
    return all(map(shutil.which, ("ffmpeg", "ffprobe")))


def build_input_arguments(file: Path, reader: str, *, codecs: frozenset[str] = _EVERY_CODEC) -> list[str]:
    """Return ffmpeg's input arguments, which allow one demuxer, a fixed list of decoders and no network."""
    return [
        *("-protocol_whitelist", "file,pipe", "-codec_whitelist", ",".join(sorted(codecs))),
        *("-f", reader, "-i", f"file:{file}"),
    ]


def probe(file: Path, reader: str, folder: Path) -> Probe:
    """Describe a file. Raises: one of `UNREADABLE`."""
    output = run(
        [
            "ffprobe",
            "-v",
            "error",
            "-of",
            "json",
            "-show_entries",
            _ASKED,
            *build_input_arguments(file, reader),
        ],
        folder=folder,
        within_s=_PROBE_S,
        most_written_bytes=_PROBE_BYTES,
    )
    return _PROBES.decode(output)
