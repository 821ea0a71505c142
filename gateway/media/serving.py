"""HTTP responses that serve uploaded files."""

from enum import StrEnum
from typing import cast

from flask import Response, request, send_file
from werkzeug.exceptions import RequestedRangeNotSatisfiable

from chassis.refusal import NotFound
from contracts.vocabulary import MediaKind
from gateway.media.inspection import DOC, DOCX
from gateway.media.storage import Storage
from gateway.media.upload import Upload

_EXTENSIONS = {
    "image/jpeg": "jpg",
    "application/pdf": "pdf",
    DOCX.mime: "docx",
    DOC.mime: "doc",
    "video/mp4": "mp4",
    "video/3gpp": "3gp",
    "video/webm": "webm",
    "audio/mp4": "m4a",
}
SHOWN_TYPES = tuple(_EXTENSIONS)
# The file of an id never changes, so the client may cache it.
CACHED_S = 3600


class Variant(StrEnum):
    """A version of an upload that can be served. The original file is never served."""

    SHOWN = "shown"
    POSTER = "poster"


def send(
    upload: Upload, storage: Storage, *, variant: Variant = Variant.SHOWN, cached_s: int = CACHED_S
) -> Response:
    """Return a variant of a file, or the requested range of it. Raises: NotFound."""
    shown = variant is Variant.SHOWN
    path = upload.shown_path if shown else upload.poster_path
    if path is None or not (file := storage.locate(path)).is_file():
        raise NotFound
    mime = upload.mime if shown else "image/jpeg"
    response = send_file(
        file,
        mimetype=mime,
        as_attachment=upload.kind == MediaKind.DOCUMENT,
        download_name=f"{upload.media_id}.{_EXTENSIONS.get(mime, 'bin')}",
        etag=False,
        conditional=False,
    )
    response.set_etag(upload.sha256 if shown else f"{upload.sha256}-{variant}")
    response.headers["Cache-Control"] = f"private, max-age={cached_s}, immutable"
    response.headers["Content-Security-Policy"] = "default-src 'none'; sandbox"
    length = response.content_length
    try:
        made = response.make_conditional(request.environ, accept_ranges=True, complete_length=length)
    except RequestedRangeNotSatisfiable:
        # The response is not sent, so Flask does not close its file.
        response.close()
        raise
    return cast("Response", made)
