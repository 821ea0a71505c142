"""The operationIds and schema names of an OpenAPI document, which become identifiers in generated clients."""

from collections.abc import Iterator, Mapping
from typing import Any

from devtools.compatibility.breaks import Break, find_removed_names
from devtools.compatibility.operations import Document, parse_operations

# The names at each place of a document, such as `POST /api/v1/cases body` or `CasePage.items`.
Names = dict[str, list[str]]

_SCHEMA = "#/components/schemas/"
_ALL_SCHEMAS = "schemas"


def collect_names(document: Document) -> Names:
    """Return the id of every operation, and the schemas that requests, answers and fields refer to."""
    schemas = document["components"]["schemas"]
    found: Names = {_ALL_SCHEMAS: sorted(schemas)}
    for where, operation in parse_operations(document).items():
        found[f"{where} operationId"] = [operation.id]
        for part, content in {"body": operation.body, **operation.answers}.items():
            found[f"{where} {part}"] = list(_iter_referenced_names(content))
    for name, schema in schemas.items():
        for field, content in schema.get("properties", {}).items():
            found[f"{name}.{field}"] = list(_iter_referenced_names(content))
    return {place: used for place, used in found.items() if used}


def find_breaks(frozen: Names, today: Names) -> Iterator[Break]:
    """Yield a breaking change for each frozen name that was changed or removed. New names are allowed."""
    lost = set(frozen[_ALL_SCHEMAS]) - set(today[_ALL_SCHEMAS])
    for place, used in frozen.items():
        # A renamed schema is reported itself, not each of its fields.
        if place.partition(".")[0] not in lost:
            yield from find_removed_names("name", used, today.get(place, ()), "Restore it", where=place)


def _iter_referenced_names(node: Any) -> Iterator[str]:
    if isinstance(node, Mapping):
        for key, value in node.items():
            if key == "$ref" and value.startswith(_SCHEMA):
                yield value.removeprefix(_SCHEMA)
            else:
                yield from _iter_referenced_names(value)
    elif isinstance(node, list):
        for each in node:
            yield from _iter_referenced_names(each)
