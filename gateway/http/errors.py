"""Translates all refusals and errors into problem documents (RFC 9457)."""

import traceback
from collections.abc import Mapping
from typing import get_args

import msgspec
import structlog
from flask import Flask, Response, g, has_request_context, request
from sqlalchemy.exc import SQLAlchemyError
from werkzeug.exceptions import HTTPException, MethodNotAllowed, RequestedRangeNotSatisfiable

from chassis.refusal import Field, Refusal
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.details import format_detail
from contracts.errors import CODES

log = structlog.get_logger()

CONTENT_TYPE = "application/problem+json"
TYPE_PREFIX = "urn:qiaotou:problem:"
LANGUAGES = ("zh-CN", "zh", "en")
RETRY_AFTER_S = {"unavailable": 2, "too_many_requests": 30}
_FRAMES = 8

# The codes of errors that Flask and Werkzeug raise. Other client errors are malformed requests.
_BY_STATUS = {
    401: "unauthenticated",
    403: "forbidden",
    404: "not_found",
    405: "method_not_allowed",
    412: "stale_version",
    413: "payload_too_large",
    415: "unsupported_media_type",
    416: "range_not_satisfiable",
    422: "invalid",
    429: "too_many_requests",
    503: "unavailable",
}
_UNAUTHORIZED, _SERVER_ERROR = 401, 500

# The expected errors of a request that is not carried out.
Refused = Refusal | RemoteRefusal | ServiceUnavailable | NoAnswer


class ProblemDocument(msgspec.Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The reason why a request failed. `code` is stable; `title` and `detail` are for display."""

    type: str
    title: str
    status: int
    code: str
    detail: str = ""
    fields: dict[str, Field] = {}


def document(
    code: str, *, detail: str = "", fields: Mapping[str, Field] | None = None, chinese: bool = True
) -> ProblemDocument:
    """Build the problem document for a public error code, in one language."""
    cause = CODES[code]
    fields = dict(fields or {})
    return ProblemDocument(
        type=f"{TYPE_PREFIX}{code}",
        title=cause.title_zh if chinese else cause.title,
        status=cause.status,
        code=code,
        detail=format_detail(code, detail, fields, chinese=chinese),
        fields=fields,
    )


def problem(
    code: str,
    *,
    detail: str = "",
    fields: Mapping[str, Field] | None = None,
    headers: Mapping[str, str] | None = None,
) -> Response:
    """Return a problem document as a response, in the language of the caller."""
    response = _to_response(document(code, detail=detail, fields=fields, chinese=wants_chinese()))
    response.headers.extend(headers or {})
    return response


def _to_response(problem: ProblemDocument) -> Response:
    response = Response(msgspec.json.encode(problem), status=problem.status, content_type=CONTENT_TYPE)
    response.headers["Content-Language"] = "zh-CN" if wants_chinese() else "en"
    if problem.code in RETRY_AFTER_S:
        response.headers["Retry-After"] = str(RETRY_AFTER_S[problem.code])
    if problem.status == _UNAUTHORIZED:
        response.headers["WWW-Authenticate"] = "Bearer"
    return response


def register(app: Flask) -> None:
    """Register handlers that turn every exception into a problem document, without a stack trace."""
    for expected in get_args(Refused):
        app.register_error_handler(expected, _handle_refusal)
    app.register_error_handler(HTTPException, _handle_http_error)
    app.register_error_handler(SQLAlchemyError, _handle_database_error)
    app.register_error_handler(Exception, _handle_unexpected_error)


def build_refusal_document(error: Refused) -> ProblemDocument:
    """Return the problem document of a refusal, in the language of the caller."""
    match error:
        case RemoteRefusal() if error.code not in CODES:
            log.error("rpc.unknown_code", code=error.code)
            return document("internal", chinese=wants_chinese())
        case Refusal() | RemoteRefusal():
            # A refusal's default wording is its code, which the document has already.
            return document(error.code, detail=error.detail, fields=error.fields, chinese=wants_chinese())
        case ServiceUnavailable():
            return document("unavailable", chinese=wants_chinese())
        case NoAnswer():
            # A query can be repeated; the outcome of a command is unknown.
            is_query = request.method in ("GET", "HEAD")
            return document("unavailable" if is_query else "unknown_outcome", chinese=wants_chinese())


def _handle_refusal(error: Refused) -> Response:
    return _to_response(build_refusal_document(error))


def _handle_http_error(error: HTTPException) -> Response:
    status = error.code or _SERVER_ERROR
    fallback = "internal" if status >= _SERVER_ERROR else "malformed_request"
    return problem(_BY_STATUS.get(status, fallback), headers=_get_required_headers(error))


def _get_required_headers(error: HTTPException) -> dict[str, str]:
    """Return the headers that HTTP requires with a status."""
    if isinstance(error, MethodNotAllowed) and error.valid_methods:
        return {"Allow": ", ".join(sorted(error.valid_methods))}
    if isinstance(error, RequestedRangeNotSatisfiable) and error.length is not None:
        return {"Content-Range": f"bytes */{error.length}"}
    return {}


def _handle_database_error(error: SQLAlchemyError) -> Response:
    log_exception("database.failed", error)
    return problem("unavailable")


def _handle_unexpected_error(error: Exception) -> Response:
    log_exception("request.failed", error)
    return problem("internal")


def log_exception(event: str, error: Exception) -> None:
    """Log an exception's type and origin. The message is left out, because it may quote the request."""
    frames = traceback.extract_tb(error.__traceback__)[-_FRAMES:]
    log.error(
        event,
        error=type(error).__name__,
        trace=[f"{frame.filename}:{frame.lineno} {frame.name}" for frame in frames],
        request_id=g.get("request_id") if has_request_context() else None,
    )


def wants_chinese() -> bool:
    """Return whether the caller prefers Chinese, which is the default."""
    if not has_request_context():
        return True
    best = request.accept_languages.best_match(LANGUAGES, default="zh-CN")
    return best != "en"
