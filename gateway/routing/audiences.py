"""The parts of the OpenAPI document that different readers get. Pure."""

from collections.abc import Collection, Iterator
from enum import Enum
from typing import Any

from contracts.vocabulary import Role
from gateway.http.responses import PREFIX
from gateway.routing.description import Document
from gateway.routing.routes import Operation
from gateway.routing.tag_groups import group_tags

# Many routes are open to everybody who is signed in. A department's software needs only these.
_SHARED = tuple(
    PREFIX + each
    for each in (
        *("/healthz", "/restores", "/uploads", "/files/", "/reference/", "/calendar/"),
        *("/cases/{case_id}/timeline", "/incidents/{incident_id}/public"),
    )
)


class Audience(Enum):
    """Who reads a document; the value is its title. The web client's has every route, and is not served."""

    WEB_CLIENT = "Qiaotou with its private routes"
    PUBLIC = "Qiaotou"
    DEPARTMENT = "Qiaotou for departments"

    def includes(self, path: str, operation: Operation) -> bool:
        """Return whether a route belongs in this audience's document."""
        if self is Audience.WEB_CLIENT:
            return True
        if not operation.public_api:
            return False
        if self is Audience.PUBLIC:
            return True
        roles = operation.access.roles
        return path.startswith(_SHARED) if roles is None else Role.DEPARTMENT in roles


def select_operations(whole: Document, wanted: Collection[tuple[str, str]], audience: Audience) -> Document:
    """Return a document with these pairs of path and method, and only the tags and components they use."""
    paths = {
        path: {key: part for key, part in item.items() if key == "parameters" or (path, key) in wanted}
        for path, item in whole["paths"].items()
        if any((path, method) in wanted for method in item)
    }
    tags = {tag for path, method in wanted for tag in paths[path][method]["tags"]}
    return {
        **whole,
        "info": {**whole["info"], "title": audience.value},
        "paths": paths,
        "tags": [each for each in whole["tags"] if each["name"] in tags],
        "x-tagGroups": group_tags(tags),
        "components": _select_components(whole["components"], paths),
    }


def _select_components(components: Document, paths: Document) -> Document:
    """Return the components to which the paths refer, directly or through others."""
    used: Document = {kind: {} for kind in components} | {"securitySchemes": components["securitySchemes"]}
    waiting = list(_iter_references(paths))
    while waiting:
        kind, name = waiting.pop().split("/")[-2:]
        if name not in used[kind]:
            used[kind][name] = components[kind][name]
            waiting.extend(_iter_references(used[kind][name]))
    return used


def _iter_references(part: Any) -> Iterator[str]:
    if isinstance(part, dict):
        if "$ref" in part:
            yield part["$ref"]
        part = list(part.values())
    if isinstance(part, list | tuple):
        for each in part:
            yield from _iter_references(each)
