"""Makes the files that are served for uploads: without metadata or other hidden content."""

import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from datetime import timedelta
from pathlib import Path
from typing import Protocol

import msgspec
from PIL import Image, ImageOps

from chassis.refusal import Unavailable
from contracts.vocabulary import MediaKind
from gateway.http.refusals import MediaTypeRefused, PayloadTooLarge
from gateway.media import confined, sound
from gateway.media.capture import Capture, read_from_photo, read_from_video
from gateway.media.inspection import HEIC, JPEG, PNG, FileType
from gateway.media.preview import make_preview, make_preview_of_file
from gateway.media.reduce import compute_served_size, with_eight_bits
from gateway.media.video import RenderedVideo
from gateway.settings import MIB

# The sensors that are sold as 64 megapixels have up to 65.5 million.
MAX_PIXELS = 66_000_000
# These are decoded at full size, with up to 17 bytes per pixel.
MAX_PIXELS_UNDRAFTED = 24_000_000
QUALITY = 85
_FORMATS = {"image/jpeg": "JPEG", "image/png": "PNG", "image/webp": "WEBP"}
_WHITE = (255, 255, 255)

# Larger ones are reduced in a program of their own, unless they can be decoded at a fraction of their size.
_MAX_PIXELS_IN_PROCESS = 6_000_000
_REDUCE = Path(__file__).resolve().with_name("reduce.py")
_REDUCE_S, _WAIT_S = 60.0, 30.0
_MAX_REDUCED_BYTES = 40 * MIB

# A picture takes up to a hundred megabytes while it is converted, and that program up to a gigabyte.
# They have threads of their own, because the allocator keeps memory for each thread that has needed much.
_painting = ThreadPoolExecutor(2, thread_name_prefix="painting")
_reducing = ThreadPoolExecutor(1, thread_name_prefix="reducing")

# What Pillow can raise for truncated or malicious pictures, and what a failed program raises.
_UNREADABLE = (
    OSError,
    ValueError,
    SyntaxError,
    MemoryError,
    Image.DecompressionBombError,
    confined.ProgramFailedError,
)

# The number of pixels is checked below, before decoding.
Image.MAX_IMAGE_PIXELS = None


class Rendition(msgspec.Struct, frozen=True, kw_only=True):
    """The file that is served for an upload.

    Width and height are in pixels, after rotation. A video has a poster. `capture` is from the metadata of
    the original; `preview` is for lists.
    """

    file: Path
    mime: str
    width: int | None = None
    height: int | None = None
    duration: timedelta | None = None
    poster: Path | None = None
    capture: Capture = Capture()
    preview: bytes = b""


class VideoRenderer(Protocol):
    """A renderer of videos, such as `gateway.media.video.Videos`."""

    def make(self, original: Path, file_type: FileType, *, folder: Path) -> RenderedVideo:
        """Make the served video and its poster in a folder."""


class MediaRenderer:
    """Makes the served file of an upload."""

    def __init__(self, videos: VideoRenderer) -> None:
        self._videos = videos

    def settle_type(self, original: Path, file_type: FileType, *, folder: Path) -> FileType:
        """Return the type of a whole file: a video without a picture is a recording. Raises: Unavailable."""
        if file_type.kind is MediaKind.VIDEO and sound.is_sound_alone(original, file_type, folder=folder):
            return file_type._replace(kind=MediaKind.SOUND)
        return file_type

    def render(self, original: Path, file_type: FileType, *, folder: Path) -> Rendition:
        """Make the file to serve in `folder`, and return it. Documents are served unchanged.

        Raises: MediaTypeRefused, PayloadTooLarge; the errors of `Videos.make` and `sound.render`.
        """
        if file_type.kind is MediaKind.DOCUMENT:
            return Rendition(file=original, mime=file_type.mime)
        if file_type.kind is MediaKind.SOUND:
            made = sound.render(original, file_type, folder=folder)
            return Rendition(file=made.file, mime=sound.MIME, duration=made.duration)
        if file_type.kind is MediaKind.VIDEO:
            return _build_video_rendition(self._videos.make(original, file_type, folder=folder))
        try:
            if _is_heavy(original, file_type):
                original = _run_in_pool(_reducing, lambda: _reduce_in_subprocess(original, file_type, folder))
                file_type = PNG
            return _run_in_pool(_painting, lambda: _render_photo(original, file_type, folder / "shown.jpg"))
        except confined.ProgramTimeoutError as error:
            raise Unavailable("the picture took too long to process; try again") from error
        except _UNREADABLE as error:
            raise MediaTypeRefused("the picture is damaged; take it again or choose another") from error


def _run_in_pool[T](pool: ThreadPoolExecutor, work: Callable[[], T]) -> T:
    """Run `work` in a pool. Raises: Unavailable if it cannot start in time; any error of `work`."""
    future = pool.submit(work)
    _, waiting = wait([future], timeout=_WAIT_S)
    if waiting and future.cancel():
        raise Unavailable("other pictures are being processed; try again")
    return future.result()


def _build_video_rendition(video: RenderedVideo) -> Rendition:
    return Rendition(
        file=video.video,
        mime=video.mime,
        width=video.width,
        height=video.height,
        duration=video.duration,
        poster=video.poster,
        capture=read_from_video(video.tags),
        preview=make_preview_of_file(video.poster),
    )


def _is_heavy(original: Path, file_type: FileType) -> bool:
    """Return whether decoding a photo needs over 100 MB or a large C++ library.

    A baseline JPEG is decoded at a fraction of its size; a progressive one is held whole in memory.
    """
    if file_type == HEIC:
        return True
    with _open_image(original, file_type) as picture:
        is_drafted = file_type == JPEG and not picture.info.get("progressive")
        return _count_pixels(picture) > _MAX_PIXELS_IN_PROCESS and not is_drafted


def _reduce_in_subprocess(original: Path, file_type: FileType, folder: Path) -> Path:
    """Return a photo as a PNG that is not larger than what is served.

    Raises: PayloadTooLarge, ProgramFailedError.
    """
    png = folder / "reduced.png"
    limit = _get_pixel_limit(file_type)
    too_many = confined.run(
        (sys.executable, "-I", str(_REDUCE), str(original), str(png), str(limit)),
        folder=folder,
        within_s=_REDUCE_S,
        most_written_bytes=_MAX_REDUCED_BYTES,
    )
    if too_many:
        raise _build_too_many_pixels_error(limit)
    return png


def _open_image(original: Path, file_type: FileType) -> Image.Image:
    return Image.open(original, formats=[_FORMATS[file_type.mime]])


def _count_pixels(picture: Image.Image) -> int:
    return picture.width * picture.height


def _get_pixel_limit(file_type: FileType) -> int:
    return MAX_PIXELS if file_type in (JPEG, HEIC) else MAX_PIXELS_UNDRAFTED


def _build_too_many_pixels_error(limit: int) -> PayloadTooLarge:
    return PayloadTooLarge(f"at most {limit // 1_000_000} million pixels", limit_pixels=limit)


def _render_photo(original: Path, file_type: FileType, into: Path) -> Rendition:
    with _open_image(original, file_type) as picture:
        limit = _get_pixel_limit(file_type)
        if _count_pixels(picture) > limit:
            raise _build_too_many_pixels_error(limit)
        # With this gap, a JPEG is decoded at the smallest fraction of its size that is not smaller.
        picture.thumbnail(compute_served_size(*picture.size), Image.Resampling.LANCZOS, reducing_gap=1.0)
        capture = read_from_photo(picture)
        bare = _without_metadata(with_eight_bits(ImageOps.exif_transpose(picture)))
    bare.save(into, "JPEG", quality=QUALITY, optimize=True)
    return Rendition(
        file=into,
        mime="image/jpeg",
        width=bare.width,
        height=bare.height,
        capture=capture,
        preview=make_preview(bare),
    )


def _without_metadata(picture: Image.Image) -> Image.Image:
    """Return a copy of a picture with only its pixels. Transparent areas become white."""
    bare = Image.new("RGB", picture.size, _WHITE)
    if picture.has_transparency_data:
        seen = picture.convert("RGBA")
        bare.paste(seen, mask=seen.getchannel("A"))
    else:
        bare.paste(picture.convert("RGB"))
    return bare
