"""Uploads in one request, and the caller's own uploads."""

from typing import Any
from uuid import UUID

from flask import Response, request

from chassis.refusal import NotFound
from contracts.vocabulary import Role
from gateway import metrics
from gateway.answers import MediaStored
from gateway.app_services import app_services, principal
from gateway.auth.access import only
from gateway.http.headers import command_id, derived_id
from gateway.http.parsing import get_only_file
from gateway.http.responses import answer
from gateway.media.serving import SHOWN_TYPES, send
from gateway.media.upload import Upload
from gateway.routing.guests import reserve_file_quota
from gateway.routing.routes import Routes
from gateway.schemas.bodies import UploadForm

routes = Routes("media", "Photos, videos, sound recordings and documents.")

UPLOADERS = only(
    Role.RESIDENT,
    Role.GRID_WORKER,
    Role.CLERK,
    Role.HOTLINE,
    Role.DISPATCHER,
    Role.INSPECTOR,
    Role.DEPARTMENT,
    Role.COMMITTEE,
)
# The refusals of any upload.
FILE_PROBLEMS = ("media_type_refused", "video_too_long", "resolution_too_high", "video_unavailable")


@routes.view(
    "POST",
    "/media",
    UPLOADERS,
    public_api=True,
    form=UploadForm,
    answer=MediaStored,
    status=201,
    problems=(
        *FILE_PROBLEMS,
        "unsupported_media_type",
        "key_reused",
        "guest_file_limit",
    ),
    headers=("Location",),
)
def upload(form: dict[str, Any]) -> Response:
    """Upload a photo (JPEG, HEIC, PNG, WebP; 30 MB), PDF or Word (20 MB), a video or a recording as `file`.

    A video is MP4, 3GP or WebM with at most 100 MB, two minutes and 4096 pixels on the longer side; one
    audio stream is kept. A recording is M4A, MP3, AAC, WAV, Ogg, AMR, FLAC or WebM with at most 60 MB and
    five minutes, and is served as AAC.

    Photos are reduced to 1600 pixels on the longer side; long screenshots keep 800 on the shorter one. All
    but a document is served without metadata, and videos have a poster. `sha256` is that of the served file.
    """
    file = get_only_file(request)
    owner = principal().subject
    media_id = derived_id(command_id(owner), "media")
    with app_services().storage.receiving(file.stream) as received:
        kept = app_services().uploads.store(
            received, media_id=media_id, owner=owner, declared=form["kind"], quota=reserve_file_quota
        )
    metrics.UPLOADS.labels(kept.kind).inc()
    return answer(build_upload_response(kept), status=201, location=f"/media/{kept.media_id}")


@routes.view(
    "GET", "/media/<uuid:media_id>", UPLOADERS, public_api=True, binary=SHOWN_TYPES, problems=("not_found",)
)
def own_media(media_id: UUID) -> Response:
    """Return the file of one of your uploads. With a shared phone number, get it from its case instead."""
    kept = app_services().uploads.find([media_id]).get(media_id)
    if kept is None or kept.owner != principal().subject or principal().shares_number:
        raise NotFound
    return send(kept, app_services().storage)


def build_upload_response(stored: Upload) -> MediaStored:
    """Return the response body for a stored upload."""
    return MediaStored(
        media_id=stored.media_id,
        sha256=stored.sha256,
        kind=stored.kind,
        mime=stored.mime,
        size_bytes=stored.size_bytes,
        width=stored.width,
        height=stored.height,
        duration_ms=stored.duration_ms,
    )
