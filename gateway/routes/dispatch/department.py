"""The orders of a department, and sandbox orders."""

import re
from typing import Any
from uuid import UUID

import msgspec
from flask import Response

from chassis.folding import fold_width
from chassis.refusal import NotFound
from chassis.rpc_client import RemoteRefusal
from contracts.dispatch import commands, views
from contracts.dispatch.queries import GetAnswer, GetOrder
from contracts.dispatch.views import AnswerView, OrderPage
from contracts.intake.queries import FindHandledCases, GetCaseForDepartment
from contracts.intake.views.cases import CaseView
from contracts.limits import Search
from contracts.states import OPEN_ORDER_STATES
from gateway.answers import DepartmentOrder
from gateway.app_services import principal, send_query
from gateway.auth.access import DEPARTMENT, HANDLERS
from gateway.http.refusals import UnknownOrder
from gateway.http.responses import answer
from gateway.media.serving import SHOWN_TYPES
from gateway.routes import decided, evidence, lists
from gateway.routes.dispatch.listing import answer_with_orders
from gateway.routes.sandbox import build_example_case
from gateway.routing.routes import Routes
from gateway.schemas.derived import body_of, query_of
from gateway.schemas.orders import WORKED_OUT, OrdersOfStreet

routes = Routes("department", "A department's work orders.")

ORDER = "/department/orders/<uuid:order_id>"
# A case's number or a part of it, also as messages write it: 尾号0007.
_NUMBER = re.compile("(?:尾号)?([0-9][0-9-]{2,21})")


class OrdersAsked(OrdersOfStreet):
    """The query parameters of a department's list of orders."""

    q: Search | None = None


routes.command(
    "/department/sandbox/orders",
    commands.MakeSandboxOrder,
    DEPARTMENT,
    public_api=True,
    makes="order",
    status=201,
    location="/department/orders/{order_id}",
    problems=("not_the_sandbox", "unknown_category", "key_reused", "conflict"),
    example={"category": "0202"},
)


@routes.view(
    "GET",
    "/department/orders",
    HANDLERS,
    public_api=True,
    answer=OrderPage,
    query=query_of(OrdersAsked, without=("q", "department", "waiting", *WORKED_OUT)),
    problems=("invalid", "malformed_cursor"),
)
def list_orders(query: dict[str, Any]) -> Response:
    """List the orders that your department leads or co-handles; for community staff, the community's own."""
    return _find_orders(query)


@routes.view(
    "POST",
    "/department/orders/search",
    HANDLERS,
    public_api=True,
    answer=OrderPage,
    body=body_of(OrdersAsked, without=("department", "waiting", *WORKED_OUT)),
    keyed=False,
    problems=("invalid", "malformed_cursor"),
    example={"q": "路灯"},
)
def search_orders(body: dict[str, Any]) -> Response:
    """Search the orders of `GET /department/orders` for words, which stay out of the URL.

    `q` finds the orders of the newest thousand cases that contain the search terms. If `state` is the state
    of an open order, only open cases are searched. To find an order that was returned or recalled, search for
    its number.
    """
    return _find_orders(body)


def _find_orders(query: dict[str, Any]) -> Response:
    """Answer with a page of orders. If there are search terms, intake first finds the matching cases."""
    if (words := query.pop("q", None)) is not None:
        found = send_query(FindHandledCases(q=words, unfinished=query.get("state") in OPEN_ORDER_STATES))
        query["case_ids"] = found.case_ids
        if number := _NUMBER.fullmatch(fold_width(words).strip()):
            query["or_number"] = number[1]
    return answer_with_orders(query)


@routes.view("GET", ORDER, HANDLERS, public_api=True, answer=DepartmentOrder, problems=("unknown_order",))
def get_order(order_id: UUID) -> Response:
    """Return one of your orders with its case; a sandbox order has an example case."""
    order = lists.enrich_order(fetch_own_order(order_id))
    case = build_example_case(order) if order.sandbox else _get_case(order.case_id)
    return answer(DepartmentOrder(**msgspec.structs.asdict(order), case=case))


@routes.view(
    "GET",
    f"{ORDER}/media/<uuid:media_id>",
    HANDLERS,
    public_api=True,
    binary=SHOWN_TYPES,
    problems=("unknown_order", "not_found"),
)
def order_media(order_id: UUID, media_id: UUID) -> Response:
    """Return a file of one of your orders: of its case, or of its result."""
    order = fetch_own_order(order_id)
    held = next((each for each in evidence.list_result_files(order) if each.media_id == media_id), None)
    held = held or evidence.find_in_case(order.case_id, media_id)
    if held is None:
        raise NotFound
    return evidence.send(held)


@routes.view("GET", "/department/answers/<uuid:message_id>", DEPARTMENT, public_api=True, answer=AnswerView)
def get_answer(message_id: UUID) -> Response:
    """Return the outcome of a message that your software has sent over the queue.

    The same answer is also in your queue, but it may be waiting there behind many orders. The status is
    200 even if there is no answer yet, so read `answered` first.
    """
    return answer(send_query(GetAnswer(message_id=message_id)))


def fetch_own_order(order_id: UUID) -> views.OrderView:
    """Return an order that the caller's department or community handles. Raises: UnknownOrder."""
    order = send_query(GetOrder(order_id=order_id))
    is_own = principal().department_at(order.community) in (order.department, *order.co_handlers)
    if principal().working_community is not None and not (is_own or order.passing):
        raise UnknownOrder
    return order


def _get_case(case_id: UUID) -> CaseView | None:
    """Return the case of an order, None once another department has it."""
    try:
        return decided.add_decision(send_query(GetCaseForDepartment(case_id=case_id)))
    except RemoteRefusal as refusal:
        if refusal.code != NotFound.code:
            raise
        return None
