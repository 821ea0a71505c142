"""The parts of the OpenAPI document that flask-smorest does not generate: answers, headers and refusals.

Answers are described by the types of the contracts, refusals by the public error codes.
"""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date, datetime
from http import HTTPStatus
from inspect import cleandoc
from typing import Any, get_args, get_type_hints

import msgspec

from contracts.errors import CODES
from gateway.http import tus
from gateway.http.errors import CONTENT_TYPE as PROBLEM
from gateway.http.errors import RETRY_AFTER_S, ProblemDocument, document
from gateway.http.headers import IDEMPOTENCY_KEY, REQUEST_ID
from gateway.http.responses import FORM, JSON
from gateway.routing.routes import Operation

Document = dict[str, Any]

_REF = "#/components/schemas/{name}"
_ALWAYS = ("malformed_request", "internal")
_SIGNED_IN = ("unauthenticated", "forbidden")
_READING = ("unavailable",)
# Python has the names of RFC 9110, but generated clients take their names from the released ones.
_OLDER_PHRASES = {
    413: "Request Entity Too Large",
    414: "Request-URI Too Long",
    416: "Requested Range Not Satisfiable",
    422: "Unprocessable Entity",
}
_WRITING = ("unavailable", "expired", "unknown_outcome", "payload_too_large")
_REQUEST_ID: Document = {
    "in": "header",
    "name": REQUEST_ID,
    "required": False,
    "description": "An id of your own for this request; it is returned and logged.",
    "schema": {"type": "string", "pattern": "^[A-Za-z0-9._-]{1,64}$"},
}
_HEADERS: dict[str, Document] = {
    "ETag": {
        "description": 'The version, as `"v3"`; a hash for reference data.',
        "schema": {"type": "string"},
    },
    "Location": {
        "description": "The address of what was made.",
        "schema": {"type": "string", "format": "uri-reference"},
    },
    "Set-Cookie": {
        "description": "A browser's session: HttpOnly, SameSite=Strict.",
        "schema": {"type": "string"},
    },
    "Retry-After": {"description": "Seconds to wait.", "schema": {"type": "integer"}},
    tus.RESUMABLE: {
        "description": "The version of tus.",
        "schema": {"type": "string", "enum": [tus.VERSION]},
    },
    tus.OFFSET: {"description": "The number of bytes that are stored.", "schema": {"type": "integer"}},
    tus.LENGTH: {"description": "The size of the file in bytes.", "schema": {"type": "integer"}},
    tus.METADATA: {"description": "The metadata that the client has sent.", "schema": {"type": "string"}},
    tus.EXPIRES: {"description": "When an unfinished upload is deleted.", "schema": {"type": "string"}},
    "Media-Id": {
        "description": "The id of the file, once it is complete and accepted.",
        "schema": {"type": "string", "format": "uuid"},
    },
    "Tus-Version": {"description": "The supported versions of tus.", "schema": {"type": "string"}},
    "Tus-Extension": {"description": "The supported extensions of tus.", "schema": {"type": "string"}},
    "Tus-Max-Size": {"description": "The size of the largest file in bytes.", "schema": {"type": "integer"}},
}
_CHECKSUM: Document = {
    "description": "Algorithm and digest (Base64) of the body, which is only stored if they match.",
    "schema": {"type": "string"},
    "example": "sha1 Kq5sNclPz7QV2+lfQIuc6R7oRu0=",
}
_PIECE: Document = {"content": {tus.PIECES: {"schema": {"type": "string", "format": "binary"}}}}


def describe_security_schemes() -> Document:
    """Return the two ways to authenticate."""
    return {
        "bearer": {
            "type": "http",
            "scheme": "bearer",
            "description": "The token from signing in, or the token of a department.",
        },
        "cookie": {
            "type": "apiKey",
            "in": "cookie",
            "name": "qiaotou_session",
            "description": "The session of a browser, for the pages of the cell only.",
        },
    }


def describe_shared_components(codes: Iterable[str]) -> Document:
    """Return the components that operations refer to, except schemas."""
    return {
        "securitySchemes": describe_security_schemes(),
        "parameters": {REQUEST_ID: _REQUEST_ID},
        "examples": {code: {"value": msgspec.to_builtins(document(code))} for code in sorted(codes)},
    }


def answer_schemas(answers: Iterable[Any]) -> Document:
    """Return the schemas of all answers by their names."""
    structs = {each for each in answers if _is_struct(each)} | {ProblemDocument}
    ordered = sorted(structs, key=lambda struct: struct.__name__)
    _, schemas = msgspec.json.schema_components(ordered, ref_template=_REF)
    for struct in _list_nested_structs(ordered):
        _mark_times(struct, schemas[struct.__name__])
    for schema in schemas.values():
        schema["description"] = cleandoc(schema.get("description", ""))
    _remove_boolean_items(schemas)
    return schemas


def _remove_boolean_items(node: object) -> None:
    """Remove `"items": false` from tuples: `maxItems` says the same, and client generators refuse it."""
    if isinstance(node, dict):
        if node.get("items") is False:
            del node["items"]
        node = list(node.values())
    if isinstance(node, list):
        for each in node:
            _remove_boolean_items(each)


def complete_operation(entry: Document, operation: Operation, *, schemas: Document) -> None:
    """Complete the description of an operation that flask-smorest has generated."""
    entry["operationId"] = operation.name
    entry["security"] = [{"bearer": []}, {"cookie": []}] if operation.access.signed_in else []
    if operation.access.roles is not None:
        roles = ", ".join(f"`{role}`" for role in sorted(operation.access.roles))
        entry["description"] = f"{entry.get('description', '')}\n\nRoles: {roles}.".strip()
    parameters = entry.setdefault("parameters", [])
    parameters.extend(_describe_request_headers(operation))
    if operation.multipart:
        _add_file(entry, schemas)
    if operation.pieces:
        entry["requestBody"] = {**_PIECE, "required": operation.pieces == "required"}
    entry["responses"] = {
        **_describe_success_responses(operation),
        **_describe_error_responses(_list_error_codes(entry, operation)),
    }


def _describe_request_headers(operation: Operation) -> Iterable[Document]:
    for name in operation.required_headers:
        yield {"in": "header", "name": name, "required": True, **_HEADERS[name]}
    if operation.pieces:
        yield {"in": "header", "name": tus.CHECKSUM, "required": False, **_CHECKSUM}
    if operation.keyed:
        yield {
            "in": "header",
            "name": IDEMPOTENCY_KEY,
            "required": True,
            "description": "A repeat with the same key gets the same answer and changes nothing.",
            "schema": {"type": "string", "minLength": 1, "maxLength": 255, "pattern": "^[\\x21-\\x7e]+$"},
            "example": "5e0b6f0a-5f3c-4a57-9d0e-3f2f6f1c9a10",
        }
    if operation.versioned:
        yield {
            "in": "header",
            "name": "If-Match",
            "required": False,
            "description": "The version that you have read; a newer one refuses the request.",
            "schema": {"type": "string", "pattern": '^"v[1-9][0-9]{0,8}"$'},
            "example": '"v3"',
        }
    if operation.binary:
        yield {
            "in": "header",
            "name": "Range",
            "required": False,
            "description": "A part of the file, for example for seeking in a video.",
            "schema": {"type": "string"},
            "example": "bytes=0-65535",
        }
    yield {"$ref": f"#/components/parameters/{REQUEST_ID}"}


def _add_file(entry: Document, schemas: Document) -> None:
    """Add the file to the other parts of the form. It is not read by the schema."""
    contents = entry["requestBody"]["content"]
    as_json = {JSON: contents.pop(JSON)} if JSON in contents else {}
    (content,) = contents.values()
    form = schemas.pop(content["schema"]["$ref"].rpartition("/")[2])
    file = {"type": "string", "format": "binary", "description": "The file."}
    # A request that undoes an import has no file.
    needed = [] if "undoes" in form["properties"] else ["file"]
    whole = {
        **form,
        "properties": {**form["properties"], "file": file},
        "required": [*needed, *form.get("required", [])],
    }
    entry["requestBody"] = {"required": True, "content": {FORM: {"schema": whole}, **as_json}}


def _describe_success_responses(operation: Operation) -> Document:
    response: Document = {"description": HTTPStatus(operation.status).phrase}
    if operation.binary:
        schema = {"type": "string", "format": "binary"}
        response["content"] = {mime: {"schema": schema} for mime in operation.binary}
    elif operation.answer is not None:
        response["content"] = {JSON: {"schema": _describe_answer(operation.answer)}}
    if operation.headers:
        response["headers"] = {name: _HEADERS[name] for name in operation.headers}
    answers = {str(operation.status): response}
    if operation.binary:
        answers["206"] = {**response, "description": HTTPStatus.PARTIAL_CONTENT.phrase}
    for status in operation.other_statuses:
        answers[str(status)] = {**response, "description": HTTPStatus(status).phrase}
    return answers


def _describe_answer(answer_type: Any) -> Document:
    if _is_struct(answer_type):
        return {"$ref": _REF.format(name=answer_type.__name__)}
    return {"type": "object"}


def _list_error_codes(entry: Document, operation: Operation) -> list[str]:
    """Return every error code of a route: those that it declares, and those of all similar routes."""
    codes = [*_ALWAYS, *operation.problems]
    codes += _SIGNED_IN if operation.access.signed_in else ()
    codes += _WRITING if "requestBody" in entry else _READING
    if operation.binary:
        codes.append("range_not_satisfiable")
    if operation.keyed:
        codes += ("missing_key", "key_reused")
    if operation.pieces:
        codes.append("unsupported_media_type")
    elif "requestBody" in entry:
        codes += ("invalid", "unsupported_media_type")
    if any(each.get("in") == "query" for each in entry["parameters"]):
        codes += ("invalid",)
    return list(dict.fromkeys(codes))


def _describe_error_responses(codes: Iterable[str]) -> Document:
    by_status: dict[int, list[str]] = defaultdict(list)
    for code in codes:
        by_status[CODES[code].status].append(code)
    return {
        str(status): _describe_error_response(status, named) for status, named in sorted(by_status.items())
    }


def _describe_error_response(status: int, codes: list[str]) -> Document:
    words = "; ".join(f"`{code}`: {CODES[code].title}" for code in codes)
    response: Document = {
        "description": f"{_get_status_phrase(status)}. {words}.",
        "content": {
            PROBLEM: {
                "schema": {"$ref": _REF.format(name=ProblemDocument.__name__)},
                "examples": {code: {"$ref": f"#/components/examples/{code}"} for code in codes},
            }
        },
    }
    if any(code in RETRY_AFTER_S for code in codes):
        response["headers"] = {"Retry-After": _HEADERS["Retry-After"]}
    return response


def _get_status_phrase(status: int) -> str:
    """Return the phrase of a status, the same with every version of Python. Status 460 of tus has none."""
    if status in _OLDER_PHRASES:
        return _OLDER_PHRASES[status]
    try:
        return HTTPStatus(status).phrase
    except ValueError:
        return f"Status {status}"


def _is_struct(answer_type: Any) -> bool:
    return isinstance(answer_type, type) and issubclass(answer_type, msgspec.Struct)


def _list_nested_structs(structs: Iterable[Any]) -> set[Any]:
    """Return the structs and all structs in their fields."""
    found: set[Any] = set()
    waiting = list(structs)
    while waiting:
        each = waiting.pop()
        if _is_struct(each) and each not in found:
            found.add(each)
            waiting.extend(get_type_hints(each).values())
        waiting.extend(get_args(each))
    return found


def _mark_times(struct: Any, schema: Document) -> None:
    """Add the format of times and dates, which msgspec leaves out."""
    for field, hint in get_type_hints(struct).items():
        kinds = {hint, *get_args(hint)}
        for kind, form in ((datetime, "date-time"), (date, "date")):
            if kind in kinds:
                shapes = schema["properties"][field].get("anyOf", [schema["properties"][field]])
                for shape in shapes:
                    if shape.get("type") == "string":
                        shape["format"] = form
