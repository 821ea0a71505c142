"""Detects the type of a file by its content. Names and declared types are ignored."""

import re
import zipfile
from pathlib import Path
from typing import NamedTuple, Protocol

import structlog

from contracts.vocabulary import MediaKind
from gateway.http.refusals import MediaTypeRefused, PayloadTooLarge
from gateway.media.unsupported import detect_kind
from gateway.settings import MIB

log = structlog.get_logger()

MAX_BYTES = {
    MediaKind.PHOTO: 30 * MIB,
    MediaKind.DOCUMENT: 20 * MIB,
    MediaKind.VIDEO: 100 * MIB,
    MediaKind.SOUND: 60 * MIB,
}
MAX_UPLOAD_BYTES = max(MAX_BYTES.values())
HEAD_BYTES = 4096


class FileType(NamedTuple):
    """The kind and the MIME type of a file."""

    kind: MediaKind
    mime: str


class MimeDetector(Protocol):
    """A function that detects the MIME type of a file by its first bytes."""

    def __call__(self, head: bytes) -> str:
        """Return the MIME type."""


JPEG = FileType(MediaKind.PHOTO, "image/jpeg")
PNG = FileType(MediaKind.PHOTO, "image/png")
_WEBP = FileType(MediaKind.PHOTO, "image/webp")
HEIC = FileType(MediaKind.PHOTO, "image/heic")
_PDF = FileType(MediaKind.DOCUMENT, "application/pdf")
DOCX = FileType(MediaKind.DOCUMENT, "application/vnd.openxmlformats-officedocument.wordprocessingml.document")
# WPS writes its `.wps` files in this format too.
DOC = FileType(MediaKind.DOCUMENT, "application/msword")
_MP4 = FileType(MediaKind.VIDEO, "video/mp4")
_WEBM = FileType(MediaKind.VIDEO, "video/webm")

_SIGNATURES = ((b"\xff\xd8\xff", JPEG), (b"\x89PNG\r\n\x1a\n", PNG), (b"%PDF-", _PDF))
# Many formats share these containers, so only the whole file tells whether it is a Word document.
_CONTAINERS = {b"PK\x03\x04": DOCX, b"\xd0\xcf\x11\xe0": DOC}
# A recording can also be in a video's container, which its first bytes do not tell.
_SOUNDS = {
    "audio/mp4": re.compile(rb".{4}ftypM4A ", re.DOTALL),
    "audio/mpeg": re.compile(rb"ID3|\xff[\xe2\xe3\xf2\xf3\xfa\xfb]"),
    "audio/aac": re.compile(rb"\xff[\xf0\xf1\xf8\xf9]"),
    "audio/wav": re.compile(rb"RIFF.{4}WAVE", re.DOTALL),
    "audio/ogg": re.compile(rb"OggS"),
    "audio/amr": re.compile(rb"#!AMR"),
    "audio/flac": re.compile(rb"fLaC"),
}
# Major brands of ISO 14496-12 that phones write for videos; audio (`M4A `) has others.
_BRANDS = frozenset(
    b"isom,iso2,iso4,iso5,iso6,mp41,mp42,avc1,M4V ,qt  ,3gp4,3gp5,3gp6,3gp7,3gp8,3gp9,3gg6,3ge6".split(b",")
)
# The same for photos, after ISO 23008-12.
_HEIC_BRANDS = frozenset({b"heic", b"heix", b"mif1"})
_EBML = b"\x1a\x45\xdf\xa3"
# libmagic distinguishes the variants of MP4 and of HEIC by other rules.
_RELATIVES = {
    _MP4: frozenset({"video/mp4", "video/quicktime", "video/3gpp", "video/x-m4v"}),
    HEIC: frozenset({"image/heic", "image/heif"}),
}


def detect_by_signature(head: bytes) -> FileType | None:
    """Return the type by the signature of a file, None if it is not supported."""
    for signature, file_type in _SIGNATURES:
        if head.startswith(signature):
            return file_type
    if head.startswith(b"RIFF") and head[8:12] == b"WEBP":
        return _WEBP
    if head[4:8] == b"ftyp" and head[8:12] in _BRANDS:
        return _MP4
    if head[4:8] == b"ftyp" and head[8:12] in _HEIC_BRANDS:
        return HEIC
    # The document type is in the first elements of the header. Matroska other than WebM is not supported.
    if head.startswith(_EBML) and b"webm" in head[:64]:
        return _WEBM
    return next(
        (FileType(MediaKind.SOUND, mime) for mime, start in _SOUNDS.items() if start.match(head)), None
    )


def load_libmagic() -> MimeDetector | None:
    """Return the detector of libmagic, None if libmagic is not installed."""
    try:
        import magic  # noqa: PLC0415 - the import fails without the C library
    except ImportError:
        log.warning("media.no_libmagic")
        return None

    def detect(head: bytes) -> str:
        return str(magic.from_buffer(head, mime=True))

    return detect


class Inspector:
    """Detects the type of a file. The signature must be supported, and libmagic must agree with it."""

    def __init__(self, detect_mime: MimeDetector | None) -> None:
        self._detect_mime = detect_mime

    def inspect(self, file: Path, *, size_bytes: int) -> FileType:
        """Detect a file's type from its first `HEAD_BYTES`, and check its final size.

        A file that starts like a Word document can only be checked once all of it has arrived.

        Raises: MediaTypeRefused, PayloadTooLarge.
        """
        with file.open("rb") as opened:
            head = opened.read(HEAD_BYTES)
        word = _CONTAINERS.get(head[:4])
        file_type = word or self.identify(head)
        limit = MAX_BYTES[file_type.kind]
        if size_bytes > limit:
            raise PayloadTooLarge(f"at most {limit // MIB} MB", limit_bytes=limit)
        if word and file.stat().st_size >= size_bytes and not self._is_word(file, word):
            raise MediaTypeRefused(kind=detect_kind(head))
        return file_type

    def _is_word(self, file: Path, supposed: FileType) -> bool:
        """Return whether a file that begins like the `supposed` type, DOC or DOCX, really is a Word document.

        Other formats begin with the same bytes. A .docx with macros does not count.
        """
        if supposed == DOC:
            return self._detect_mime is not None and self._detect_mime(file.read_bytes()) == DOC.mime
        try:
            with zipfile.ZipFile(file) as archive:
                names = archive.namelist()
        except zipfile.BadZipFile, NotImplementedError, ValueError:
            return False
        return "word/document.xml" in names and "word/vbaProject.bin" not in names

    def identify(self, head: bytes) -> FileType:
        """Return the type by the first bytes of a file. Raises: MediaTypeRefused."""
        file_type = detect_by_signature(head)
        if file_type is None:
            kind = detect_kind(head)
            raise MediaTypeRefused(**({} if kind is None else {"kind": kind}))
        # libmagic cannot see past the cover of an MP3, and no byte of a recording is served as it came.
        if self._detect_mime is not None and file_type.kind is not MediaKind.SOUND:
            agreed = _RELATIVES.get(file_type, frozenset({file_type.mime}))
            if self._detect_mime(head) not in agreed:
                raise MediaTypeRefused
        return file_type
