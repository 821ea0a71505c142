"""The Open311 routes, under /open311."""

from collections.abc import Callable

import msgspec
from flask import Blueprint, Response, g, request

from chassis.refusal import Invalid, NotFound
from chassis.rpc_client import RemoteRefusal
from contracts.intake.queries import ListPublishedCases
from contracts.vocabulary import Name
from gateway.auth import limits
from gateway.http import errors
from gateway.http.errors import ProblemDocument
from gateway.http.parsing import check_path_code
from gateway.open311 import published, reporting
from gateway.open311.discovery import build_discovery_document
from gateway.open311.rendering import TYPES, answer, encode
from gateway.open311.services import get_current_services

PREFIX = "/open311"
_VERSION = f"{PREFIX}/v2"
_FORM = ".<any(xml, json):form>"
_TAKEN_AS_DANGER = Name(
    zh="可能有生命危险，已提醒调度员。地点、电话或其他内容有误，未能全部记下，请立即拨打119、120或110。",
    en="A life may be in danger, and the dispatcher has been alerted. The place, the phone or another field "
    "could not be used: ring 119, 120 or 110 now.",
)
_REQUESTS = "service_requests"
# A key in the address would be logged.
_KEY_HEADER = "X-API-Key"
# Any other refusal is 400, except that programs wait and try again after 429 and 503.
_KEPT = frozenset({403, 404, 413, 429})
_BAD_REQUEST, _SERVER_ERROR = 400, 500

blueprint = Blueprint("open311", __name__)
# Who may report is decided by `api_key`, which is part of the form.
ROUTES: set[tuple[str, str]] = set()

View = Callable[..., Response]


def _route(method: str, *paths: str) -> Callable[[View], View]:
    """Return a decorator that registers a view at these paths."""

    def declare(view: View) -> View:
        for path in paths:
            ROUTES.add((method, path))
            blueprint.add_url_rule(path, view_func=view, methods=[method], provide_automatic_options=False)
        return view

    return declare


@blueprint.before_request
def identify_program() -> None:
    """Sign in a program that reads with its key, so that it finds its own reports. Raises: Forbidden."""
    if request.method == "GET" and (key := request.headers.get(_KEY_HEADER)):
        g.caller = reporting.authenticate_program(key)


@_route("GET", f"{PREFIX}/discovery{_FORM}", f"{_VERSION}/discovery{_FORM}")
def get_discovery(form: str) -> Response:
    """Return the discovery document: the API's URL and how to get a key."""
    return answer("discovery", build_discovery_document(), form)


@_route("GET", f"{_VERSION}/services{_FORM}")
def list_services(form: str) -> Response:
    """Return the categories that can be reported."""
    return answer("services", get_current_services().all(), form)


@_route("GET", f"{_VERSION}/services/<code>{_FORM}")
def get_service(code: str, form: str) -> Response:
    """Return a service's definition, which has no additional attributes."""
    found = get_current_services().find(code)
    return answer("service_definition", {"service_code": found.code, "attributes": []}, form)


@_route("GET", f"{_VERSION}/requests{_FORM}")
def list_requests(form: str) -> Response:
    """Return the cases of a period."""
    return answer(_REQUESTS, published.fetch_requests(published.build_query(request.args)), form)


@_route("GET", f"{_VERSION}/requests/<number>{_FORM}")
def get_request(number: str, form: str) -> Response:
    """Return one case, wrapped in a list as Open311 requires."""
    found = published.fetch_requests(ListPublishedCases(numbers=(check_path_code(number),)))
    if not found:
        raise NotFound("there is no request with this service_request_id")
    return answer(_REQUESTS, found, form)


@_route("GET", f"{_VERSION}/tokens/<token>{_FORM}")
def resolve_token(token: str, form: str) -> Response:
    """Resolve a token to a case number. Cases are numbered at once, so the token is the number."""
    if not published.case_exists(token):
        raise NotFound("there is no request with this token")
    return answer(_REQUESTS, [{"service_request_id": token, "token": token}], form)


@_route("POST", f"{_VERSION}/requests{_FORM}")
@limits.reporting
def report(form: str) -> Response:
    """Report a case. A danger to life is accepted even if the report's other fields are invalid."""
    g.caller = reporting.authenticate_program(request.form.get("api_key", ""))
    try:
        number, notice = _report_as_sent()
    except Invalid, NotFound, RemoteRefusal:
        if (taken := reporting.report_danger(request.form)) is None:
            raise
        number = taken
        notice = _TAKEN_AS_DANGER.zh if errors.wants_chinese() else _TAKEN_AS_DANGER.en
    made = {"service_request_id": number, "service_notice": notice, "account_id": None}
    return answer(_REQUESTS, [made], form)


def _report_as_sent() -> tuple[str, str]:
    """Return the number and the notice of the request's new case. Raises: Invalid, NotFound."""
    code = request.form.get("service_code", "").strip()
    if not code:
        raise Invalid("send the service_code of one of the services")
    if request.files:
        raise Invalid("files cannot be sent here; name their address in media_url")
    found = get_current_services()
    category = found.find(code)
    return reporting.report(request.form, category), found.notice(category)


@_route("GET", f"{PREFIX}/<path:other>")
def refuse_unknown_path(other: str) -> Response:  # noqa: ARG001 - the rest of the address
    """Return an Open311 error for any other path."""
    raise NotFound("addresses end with the format, xml or json")


@blueprint.after_request
def convert_error(response: Response) -> Response:
    """Convert a problem document to the Open311 error format."""
    if response.content_type != errors.CONTENT_TYPE:
        return response
    problem = msgspec.json.decode(response.data, type=ProblemDocument)
    if response.status_code not in _KEPT and response.status_code < _SERVER_ERROR:
        response.status_code = _BAD_REQUEST
    colon = "：" if errors.wants_chinese() else ": "
    said = colon.join(part for part in (problem.title, problem.detail) if part)
    form = (request.view_args or {}).get("form", "xml")
    response.data = encode("errors", [{"code": response.status_code, "description": said}], form)
    response.content_type = f"{TYPES[form]}; charset=utf-8"
    return response
