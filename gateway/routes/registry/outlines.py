"""Files of outlines, for the district's operators."""

from typing import Any

import msgspec
from flask import Response, request

from contracts.registry.commands.outlines import LoadOutlines
from contracts.registry.queries.outlines import CheckOutlines
from contracts.registry.views.outlines import MERIDIANS_DEG, Coordinates, OutlinePreview
from contracts.registry.views.reference import ReferenceChanges
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import only
from gateway.http.headers import command_id
from gateway.http.parsing import get_only_file
from gateway.http.refusals import invalid
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.fields import OneOf, QueryFlag, Strict, Text

routes = Routes("outlines", "Files with the outlines of communities and grids.")

_OPERATOR = only(Role.OPERATOR)
_PROBLEMS = ("unfit_reference", "unsupported_media_type")
_TIMEOUT_S = 30.0


class OutlinePreviewForm(Strict):
    """What a file of outlines does not state: its coordinate system, and the places of some features."""

    coordinates = OneOf(
        Coordinates,
        load_default=Coordinates.WGS_84,
        metadata={"description": "Those of degrees: `gcj-02` if they come from a Chinese map service."},
    )
    meridian_deg = OneOf(
        map(str, MERIDIANS_DEG),
        load_default=None,
        metadata={"description": "The central meridian of Gauss-Krüger metres that do not name their zone."},
    )
    assigned = Text(
        load_default="{}",
        metadata={"description": "A JSON object that maps labels of unmatched features to codes of places."},
    )


class OutlineForm(OutlinePreviewForm):
    """The options for loading outlines: the coordinate system, and which problems in the file to accept."""

    leave_unmatched = QueryFlag(
        load_default=False, metadata={"description": "Leave out the features of no known place."}
    )
    allow_far = QueryFlag(
        load_default=False, metadata={"description": "Accept positions far from the district's others."}
    )


@routes.view(
    "POST",
    "/reference/outlines/preview",
    _OPERATOR,
    form=OutlinePreviewForm,
    answer=OutlinePreview,
    problems=_PROBLEMS,
)
def preview_outlines(form: dict[str, Any]) -> Response:
    """Return the outlines in a file, sent as the part `file`, with the places that they belong to.

    It is a zipped shapefile, KML, KMZ or GeoJSON. Nothing is changed.
    """
    return answer(send_query(CheckOutlines(**_read_fields(form)), timeout_s=_TIMEOUT_S))


@routes.view(
    "POST",
    "/reference/outlines",
    _OPERATOR,
    form=OutlineForm,
    answer=ReferenceChanges,
    problems=(*_PROBLEMS, "key_reused"),
)
def load_outlines(form: dict[str, Any]) -> Response:
    """Store the outlines in a file, sent as the part `file`, and return those that change."""
    message = LoadOutlines(command_id=command_id(principal().subject), **_read_fields(form))
    return answer(send_command(message, timeout_s=_TIMEOUT_S))


def _read_fields(form: dict[str, Any]) -> dict[str, Any]:
    """Return the fields of a command from the form and its file of outlines."""
    meridian_deg = form["meridian_deg"] and int(form["meridian_deg"])
    try:
        assigned = msgspec.json.decode(form["assigned"], type=dict[str, str])
    except msgspec.DecodeError as error:
        raise invalid("", {"assigned": "not_an_object"}) from error
    content = get_only_file(request).stream.read()
    return form | {"meridian_deg": meridian_deg, "assigned": assigned, "content": content}
