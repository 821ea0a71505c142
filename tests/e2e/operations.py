"""The writing operations of the HTTP API, as its OpenAPI document has them."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from gateway.openapi import describe_all_routes
from tools.generate import forms

API = describe_all_routes()
_WRITING = ("post", "put", "patch", "delete")


class Operation(NamedTuple):
    """An operation, with the schema of its body."""

    name: str
    method: str
    path: str
    body: dict[str, Any]


def _writing_operations() -> Iterator[Operation]:
    for path, operations in API["paths"].items():
        for method in _WRITING:
            if each := operations.get(method):
                body = each.get("requestBody", {}).get("content", {}).get("application/json", {})
                short = path.removeprefix(forms.PREFIX)
                yield Operation(each["operationId"], method, short, body.get("schema", {}))


OPERATIONS = {each.name: each for each in _writing_operations()}
