"""The routes that newer ones have superseded. They keep working, but the OpenAPI document deprecates them."""

from typing import Any

from gateway.http.responses import PREFIX

# The successor of each, as `METHOD path`.
SUCCESSORS = {
    "GET /desks": "GET /desks/todos",
    "GET /figures/overview/cases": "POST /cases/table",
    "POST /people/imports": "POST /people/import-jobs",
}


def mark_deprecated(paths: dict[str, Any]) -> None:
    """Mark the superseded operations among a document's `paths`, and name their successors."""
    for route, successor in SUCCESSORS.items():
        entry = _get_operation(paths, route)
        entry["deprecated"] = True
        entry["x-successor"] = _get_operation(paths, successor)["operationId"]
        entry["description"] = f"Deprecated: use `{successor}`.\n\n{entry['description']}"


def _get_operation(paths: dict[str, Any], route: str) -> dict[str, Any]:
    method, path = route.split()
    operation: dict[str, Any] = paths[f"{PREFIX}{path}"][method.lower()]
    return operation
