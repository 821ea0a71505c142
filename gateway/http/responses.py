"""JSON responses, with compression and entity tags."""

import gzip
from collections.abc import Iterable
from functools import cache
from hashlib import sha256
from typing import Any, NamedTuple, Protocol, Self, cast, get_type_hints

import msgspec
from flask import Response, request

from gateway.http.headers import etag

PREFIX = "/api/v1"
JSON = "application/json"
FORM = "multipart/form-data"
CSV = "text/csv"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
# A smaller answer fits into one packet.
_COMPRESSED_FROM_BYTES = 1_400
_COMPRESSION_LEVEL = 5
_WITH_BODY = (200, 201, 202)


class _Versioned(Protocol):
    """A response body that has a version number."""

    version: int


class _RawResponse(Response):
    """A response whose headers and body are sent as they are."""

    def __call__(self, environ: dict[str, Any], start_response: Any) -> Iterable[bytes]:
        """Send the response."""
        if environ["REQUEST_METHOD"] == "HEAD" or self.status_code not in _WITH_BODY:
            return super().__call__(environ, start_response)
        start_response(self.status, self.headers.to_wsgi_list())
        return [self.get_data()]


def answer(value: msgspec.Struct, *, status: int = 200, location: str = "") -> Response:
    """Return a JSON response. `location` is the path of a created resource, relative to the API.

    Lists are compressed for clients that accept gzip. Responses with an entity tag are not: each encoding
    would need its own tag, but the tag is the version for `If-Match`.
    """
    response = _RawResponse(msgspec.json.encode(value), status=status, content_type=JSON)
    if has_version(type(value)):
        response.headers["ETag"] = etag(cast("_Versioned", value).version)
    else:
        _compress(response)
    if location:
        response.headers["Location"] = f"{PREFIX}{location}"
    return response


def answer_with_table(content: bytes, name: str) -> Response:
    """Return a workbook, or a CSV file in UTF-8, as a download that no cache keeps."""
    content_type = XLSX if name.endswith(".xlsx") else f"{CSV}; charset=utf-8; header=present"
    headers = {"Cache-Control": "private, no-store", "Content-Disposition": f'attachment; filename="{name}"'}
    return Response(content, content_type=content_type, headers=headers)


class PreparedResponse(NamedTuple):
    """A JSON body that is encoded and compressed once, and served to many requests."""

    plain: bytes
    compressed: bytes

    @classmethod
    def of(cls, value: msgspec.Struct) -> Self:
        """Encode and compress a value that has no version."""
        plain = msgspec.json.encode(value)
        return cls(plain, gzip.compress(plain, _COMPRESSION_LEVEL, mtime=0))

    def answer(self) -> Response:
        """Return the response for the current request."""
        is_compressed = bool(request.accept_encodings.quality("gzip"))
        response = Response(self.compressed if is_compressed else self.plain, content_type=JSON)
        response.vary.add("Accept-Encoding")
        if is_compressed:
            response.content_encoding = "gzip"
        return response


def build_cacheable_response(value: msgspec.Struct | msgspec.Raw) -> Response:
    """Return a JSON response that clients and proxies may cache but must revalidate; 304 if unchanged.

    The entity tag is weak, because it does not depend on the compression.
    """
    body = msgspec.json.encode(value)
    tag = sha256(body).hexdigest()[:32]
    is_known = request.if_none_match.contains_weak(tag)
    response = Response(status=304) if is_known else Response(body, content_type=JSON)
    response.set_etag(tag, weak=True)
    response.headers["Cache-Control"] = "public, no-cache"
    _compress(response)
    return response


def _compress(response: Response) -> None:
    response.vary.add("Accept-Encoding")
    if len(response.data) >= _COMPRESSED_FROM_BYTES and request.accept_encodings.quality("gzip"):
        response.data = gzip.compress(response.data, _COMPRESSION_LEVEL, mtime=0)
        response.content_encoding = "gzip"


@cache
def has_version(response_type: Any) -> bool:
    """Return whether a response type has a version, which serves as its entity tag."""
    return isinstance(response_type, type) and get_type_hints(response_type).get("version") is int
