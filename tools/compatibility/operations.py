"""The operations of an OpenAPI document, reduced to the parts that clients depend on."""

import re
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any, NamedTuple

from tools.compatibility.schemas import Reader, Schema

Document = Mapping[str, Any]

_METHODS = frozenset({"delete", "get", "head", "options", "patch", "post", "put"})
_NAME = re.compile(r"{(\w+)}")


class Operation(NamedTuple):
    """One method of one path.

    `parameters` are keyed by location and name, path parameters by position. `sessions` lists the
    authentication schemes, and is empty for a public operation. `refusals` lists the public codes, each
    prefixed with its status.
    """

    id: str
    parameters: dict[str, Schema]
    body: Schema
    answers: dict[str, Schema]
    refusals: set[str]
    sessions: set[str]


def parse_operations(document: Document) -> dict[str, Operation]:
    """Return every operation by method and path, ignoring the names of path parameters."""
    reader = Reader(document)
    return {
        f"{method.upper()} {_NAME.sub('{}', path)}": _parse_operation(reader, path, item, item[method])
        for path, item in document["paths"].items()
        for method in item.keys() & _METHODS
    }


def _parse_operation(reader: Reader, path: str, item: Schema, operation: Schema) -> Operation:
    """Return one operation; `item` is the path's entry in the document, whose parameters it shares."""
    answers = {status: reader.resolve(each) for status, each in operation["responses"].items()}
    refusals = {status for status in answers if int(status) >= HTTPStatus.BAD_REQUEST}
    parameters = [reader.resolve(each) for each in (*item.get("parameters", ()), *operation["parameters"])]
    return Operation(
        id=operation.get("operationId", ""),
        parameters={_make_parameter_key(each, _NAME.findall(path)): each for each in parameters},
        body=reader.resolve(operation.get("requestBody", {})),
        answers={status: each for status, each in answers.items() if status not in refusals},
        refusals={f"{status} {code}" for status in refusals for code in _list_refusal_codes(answers[status])},
        sessions={way for each in operation.get("security", ()) for way in each},
    )


def _make_parameter_key(parameter: Schema, names_in_path: list[str]) -> str:
    """Return a key such as `query limit`, or `path 1`: renaming a path parameter breaks no client."""
    name = parameter["name"]
    if parameter["in"] == "path":
        return f"path {names_in_path.index(name) + 1}"
    return f"{parameter['in']} {name.lower()}"


def _list_refusal_codes(refusal: Schema) -> set[str]:
    """Return the error codes of a response, which the document gives as the names of its examples."""
    return {code for content in refusal.get("content", {}).values() for code in content.get("examples", ())}
