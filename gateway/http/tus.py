"""Headers and bodies of tus 1.0.0, the protocol of resumable uploads (tus.io, version of 2016-03-25)."""

import base64
import binascii
import hashlib
import hmac
import re
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import IO, Any, NamedTuple

from flask import Response, after_this_request, request
from werkzeug.exceptions import ClientDisconnected

from chassis.refusal import MalformedRequest
from gateway.http.refusals import ChecksumDiffers, UnsupportedMediaType, UnsupportedTusVersion
from gateway.settings import MIB

VERSION = "1.0.0"
EXTENSIONS = "creation,creation-with-upload,expiration,checksum,termination"
PIECES = "application/offset+octet-stream"
RESUMABLE, OFFSET, LENGTH = "Tus-Resumable", "Upload-Offset", "Upload-Length"
METADATA, CHECKSUM, EXPIRES = "Upload-Metadata", "Upload-Checksum", "Upload-Expires"
MAX_METADATA_LENGTH = 2048
# The protocol requires SHA-1, which is enough to detect transmission errors.
ALGORITHMS: dict[str, Callable[[], Any]] = {"sha1": hashlib.sha1, "sha256": hashlib.sha256}
_NUMBER = re.compile(r"[0-9]{1,12}")
_PIECE_BYTES, _READ_BYTES = MIB, 64 * 1024


class Checksum(NamedTuple):
    """The checksum that the client has sent with a body."""

    algorithm: str
    digest: bytes


def check_version() -> None:
    """Check the version of tus, and add it to the answer. Raises: UnsupportedTusVersion."""

    def add_version(response: Response) -> Response:
        response.headers[RESUMABLE] = VERSION
        return response

    after_this_request(add_version)
    if request.headers.get(RESUMABLE) != VERSION:
        after_this_request(_add_version_header)
        raise UnsupportedTusVersion(header=RESUMABLE)


def _add_version_header(response: Response) -> Response:
    response.headers["Tus-Version"] = VERSION
    return response


def read_integer_header(header: str) -> int:
    """Return the integer value of a header. Raises: MalformedRequest."""
    sent = request.headers.get(header, "")
    if not _NUMBER.fullmatch(sent):
        raise MalformedRequest(f"{header} is a number of bytes", header=header)
    return int(sent)


def read_metadata() -> tuple[str, dict[str, str]]:
    """Return the metadata as it was sent, and its decoded values. Raises: MalformedRequest."""
    sent = request.headers.get(METADATA, "")
    if len(sent) > MAX_METADATA_LENGTH:
        raise MalformedRequest(f"{METADATA} has at most {MAX_METADATA_LENGTH} characters", header=METADATA)
    values: dict[str, str] = {}
    for pair in filter(None, sent.split(",")):
        key, _, value = pair.strip().partition(" ")
        if not key.isascii() or not key or key in values:
            raise MalformedRequest(f"{METADATA} has one value for each key", header=METADATA)
        values[key] = _decode_base64(value, METADATA).decode(errors="replace")
    return sent, values


def read_checksum() -> Checksum | None:
    """Return the checksum of the body, None if the client has sent none. Raises: MalformedRequest."""
    sent = request.headers.get(CHECKSUM)
    if sent is None:
        return None
    algorithm, _, digest = sent.partition(" ")
    if algorithm not in ALGORITHMS:
        raise MalformedRequest(f"{CHECKSUM} is one of {', '.join(ALGORITHMS)}", header=CHECKSUM)
    return Checksum(algorithm, _decode_base64(digest, CHECKSUM))


def require_content_type() -> None:
    """Check that the body has the content type of tus. Raises: UnsupportedMediaType."""
    if request.mimetype != PIECES:
        raise UnsupportedMediaType(f"send {PIECES}")


@contextmanager
def read_pieces(temporary_folder: Callable[[], AbstractContextManager[Path]]) -> Iterator[Iterator[bytes]]:
    """Provide the body in pieces of a megabyte. With a checksum the whole body is verified first.

    If the connection breaks, the data that has arrived is provided before the error.
    Raises: ChecksumDiffers, MalformedRequest.
    """
    expected = read_checksum()
    if expected is None:
        yield _read_pieces()
        return
    with temporary_folder() as folder, (folder / "whole").open("w+b") as whole:
        _verify(expected, whole)
        yield iter(lambda: whole.read(_PIECE_BYTES), b"")


def _read_pieces() -> Iterator[bytes]:
    arrived = bytearray()
    broken: ClientDisconnected | None = None
    try:
        while read := request.stream.read(_READ_BYTES):
            arrived += read
            if len(arrived) >= _PIECE_BYTES:
                yield bytes(arrived)
                arrived.clear()
    except ClientDisconnected as error:
        broken = error
    if arrived:
        yield bytes(arrived)
    if broken is not None:
        raise broken


def _verify(expected: Checksum, whole: IO[bytes]) -> None:
    """Write the body to a file and verify its checksum. Raises: ChecksumDiffers."""
    digest = ALGORITHMS[expected.algorithm]()
    while read := request.stream.read(_READ_BYTES):
        digest.update(read)
        whole.write(read)
    if not hmac.compare_digest(digest.digest(), expected.digest):
        raise ChecksumDiffers
    whole.seek(0)


def _decode_base64(value: str, header: str) -> bytes:
    try:
        return base64.b64decode(value, validate=True)
    except (binascii.Error, ValueError) as error:
        raise MalformedRequest(f"{header} has Base64", header=header) from error
