"""Who the district is: its code, name, emblem and phone numbers."""

from flask import Response, request

from contracts.registry.commands.district import NameDistrict, RemoveEmblem, SetEmblem
from contracts.registry.queries.district import GetDistrict, GetEmblem
from contracts.registry.views.district import EMBLEM_BYTES, DistrictView
from contracts.vocabulary import Role
from gateway.app_services import principal, send_command, send_query
from gateway.auth.access import PUBLIC, only
from gateway.http.headers import command_id
from gateway.http.parsing import get_only_file
from gateway.http.responses import answer, build_cacheable_response
from gateway.routing.routes import Routes
from gateway.schemas.bodies import EmblemForm

routes = Routes("district", "The district's code, name, emblem and phone numbers.")

_OPERATOR = only(Role.OPERATOR)
_PNG = "image/png"

routes.command(
    "/district",
    NameDistrict,
    _OPERATOR,
    problems=("unfit_reference", "key_reused"),
    example={
        "code": "110101",
        "name_zh": "东城区",
        "phones": [{"label": "值班电话", "number": "010-12345678"}],
    },
)
routes.command("/district/emblem/removal", RemoveEmblem, _OPERATOR, problems=("key_reused",), example={})


@routes.view("GET", "/district", PUBLIC, public_api=True, answer=DistrictView, headers=("ETag",))
def district() -> Response:
    """Return the district's code, name, emblem and phone numbers; `code` is null until it is named."""
    return build_cacheable_response(send_query(GetDistrict()))


@routes.view("GET", "/district/emblem", PUBLIC, binary=(_PNG,), problems=("not_found",))
def emblem() -> Response:
    """Return the district's emblem."""
    response = Response(send_query(GetEmblem()).content, content_type=_PNG)
    response.headers["Cache-Control"] = "public, no-cache"
    response.add_etag()
    response.make_conditional(request)
    return response


@routes.view(
    "POST",
    "/district/emblem",
    _OPERATOR,
    form=EmblemForm,
    answer=DistrictView,
    problems=("key_reused", "unsupported_media_type"),
)
def set_emblem(form: dict[str, object]) -> Response:  # noqa: ARG001 - it has nothing but the file
    """Give the district an emblem, sent as the part `file`: a PNG of at most 512 by 512 pixels and 512 KB."""
    command = command_id(principal().subject)
    content = get_only_file(request).stream.read(EMBLEM_BYTES + 1)
    return answer(send_command(SetEmblem(command_id=command, content=content)))
