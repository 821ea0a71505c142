"""待办: one list of everything that waits for the caller, composed of each service's part."""

from collections.abc import Sequence
from functools import partial
from typing import Any

from flask import Response
from msgspec import UNSET
from msgspec.structs import replace

from chassis.context import Context
from chassis.cursors import Cursors
from chassis.refusal import Invalid
from chassis.rpc_client import NoAnswer, RemoteRefusal, ServiceUnavailable
from contracts.dispatch.queries import ListOrders, Waiting
from contracts.intake.views.cases import CaseExcerpt
from contracts.registry.queries.accounts import ListHandlers
from contracts.rpc import Query
from contracts.todo_queries import (
    TODO_QUERIES,
    ListDispatchTodos,
    ListIntakeTodos,
    ListTodos,
    TodoPosition,
)
from contracts.todos import Todo, TodoFilter, TodoKind, TodoPage
from gateway.app_services import Rpc, app_services, context, principal
from gateway.auth.access import SIGNED_IN
from gateway.http.responses import answer
from gateway.routes import lists
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of
from gateway.todos import merge

routes = Routes("todos", "Everything that waits for a member of staff.")

# The other services' to-dos must not wait long for one that is down.
_TIMEOUT_S = 2.0
_CURSORS = Cursors(TodoPosition)
# These services may list the same case.
_OF_CASES = {ListIntakeTodos, ListDispatchTodos}


@routes.view(
    "GET",
    "/desks/todos",
    SIGNED_IN,
    query=query_of(TodoFilter),
    answer=TodoPage,
    problems=("malformed_cursor",),
)
def todos(query: dict[str, Any]) -> Response:
    """待办: return everything that waits for you, each matter once and the most urgent first.

    A page can have fewer than `limit` items although another follows.
    """
    wanted = TodoFilter(**query)
    queries = _build_queries(wanted)
    parts = app_services().thread_pool.map(partial(_ask, app_services().rpc, context(_TIMEOUT_S)), queries)
    missing = tuple(each.service for each, part in zip(queries, parts, strict=True) if part is None)
    found = merge([each for each in parts if each is not None], wanted.limit)
    items = found.items if ListIntakeTodos.service in missing else _add_cases(found.items)
    items = items if ListDispatchTodos.service in missing else _add_returned_orders(items)
    items = _add_assignees(items)
    codes = (
        code
        for each in items
        for code in (each.community, each.grid, each.department, each.category, each.passed_to)
    )
    return answer(
        TodoPage(
            items=items,
            counts=found.counts,
            missing=missing,
            next_cursor=found.end and _CURSORS.encode(found.end),
            names=lists.get_names_by_code(codes),
        )
    )


def _build_queries(wanted: TodoFilter) -> list[ListTodos]:
    """Return a query for each service that has to-dos for the caller. Raises: Invalid, MalformedCursor."""
    kinds = _parse_kinds(wanted.kind)
    after = _CURSORS.decode(wanted.cursor)
    asked = [each for each in TODO_QUERIES if principal().has(*each.roles)]
    sharing = _OF_CASES if _OF_CASES.issubset(asked) else set()
    return [each(kinds=kinds, after=after, limit=wanted.limit, with_keys=each in sharing) for each in asked]


def _parse_kinds(text: str | None) -> tuple[TodoKind, ...]:
    try:
        return () if text is None else tuple(map(TodoKind, text.split(",")))
    except ValueError as error:
        raise Invalid("not one of the choices", field="kind") from error


def _ask[A](rpc: Rpc, request_context: Context, query: Query[A]) -> A | None:
    try:
        return rpc.query(query, context=request_context, timeout_s=_TIMEOUT_S)
    except RemoteRefusal, ServiceUnavailable, NoAnswer:
        return None


def _add_cases(items: Sequence[Todo]) -> tuple[Todo, ...]:
    """Add what the caller may read of each case, and the colleague who is working on a report."""
    excerpts = lists.fetch_excerpts({each.case_id for each in items if each.case_id})
    reports = [each.case_id for each in items if each.case_id and each.kind is TodoKind.TRIAGE]
    held = lists.find_colleagues(reports) if reports else {}
    return tuple(
        replace(_add_excerpt(each, excerpts[each.case_id]), held_by=held.get(each.case_id))
        if each.case_id in excerpts
        else each
        for each in items
    )


def _add_assignees(items: tuple[Todo, ...]) -> tuple[Todo, ...]:
    """Add the name of the colleague to whom an order is assigned."""
    if not any(each.assignee for each in items):
        return items
    found = _ask(app_services().rpc, context(_TIMEOUT_S), ListHandlers())
    names = {each.account_id: each.name for each in found.items} if found else {}
    return tuple(replace(each, held_by=names.get(each.assignee)) if each.assignee else each for each in items)


def _add_excerpt(todo: Todo, case: CaseExcerpt) -> Todo:
    category = todo.category or case.category or None
    meaning = case.meaning if category == case.category else UNSET
    return replace(
        todo,
        title=case.excerpt,
        address=case.address or None,
        category=category,
        meaning=meaning,
        is_incident=case.is_incident is True,
        case_due_at=case.due_at or None,
    )


def _add_returned_orders(items: tuple[Todo, ...]) -> tuple[Todo, ...]:
    """Add its order to each case that waits for a redirect."""
    ids = tuple(each.case_id for each in items if each.case_id and each.kind is TodoKind.REDIRECT)
    if not ids:
        return items
    query = ListOrders(waiting=Waiting.REDIRECT, case_ids=ids, limit=len(ids))
    page = _ask(app_services().rpc, context(_TIMEOUT_S), query)
    orders = {each.case_id: each for each in page.items} if page else {}
    return tuple(
        replace(
            each,
            subject_id=str(order.order_id),
            order_id=order.order_id,
            state=order.state,
            department=order.department,
        )
        if each.case_id and (order := orders.get(each.case_id))
        else each
        for each in items
    )
