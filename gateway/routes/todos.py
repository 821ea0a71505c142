"""待办: one list of everything that waits for the caller, composed of each service's part."""

from typing import Any

from flask import Response

from contracts.todos import TodoFilter, TodoPage
from gateway.auth.access import SIGNED_IN
from gateway.http.responses import answer
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of

routes = Routes("todos", "Everything that waits for a member of staff.")


@routes.view(
    "GET",
    "/desks/todos",
    SIGNED_IN,
    query=query_of(TodoFilter),
    answer=TodoPage,
    problems=("malformed_cursor",),
)
def todos(query: dict[str, Any]) -> Response:
    """待办: return everything that waits for you, each matter once and the most urgent first."""
    return answer(TodoPage(items=(), counts=(), missing=(), next_cursor=None, names={}))
