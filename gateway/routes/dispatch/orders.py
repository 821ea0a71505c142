"""The orders of the district, and the decisions of the dispatcher."""

from typing import Any

from flask import Response

from contracts.dispatch import commands
from contracts.dispatch.queries import GetOrder
from contracts.dispatch.views import OrderPage
from gateway.auth.access import CENTRE, DISTRICT
from gateway.routes import lists
from gateway.routes.common import WORDS
from gateway.routes.dispatch.listing import answer_with_orders
from gateway.routes.dispatch.results import RESULT
from gateway.routing.routes import Routes
from gateway.schemas.derived import query_of
from gateway.schemas.orders import WORKED_OUT, OrdersOfStreet

routes = Routes("orders", "The district's work orders, and the dispatcher's decisions on them.")

_ORDER = "/orders/<uuid:order_id>"
_STEP = ("unknown_order", "illegal_transition", "stale_version", "key_reused", "not_the_sandbox")


@routes.view(
    "GET",
    "/orders",
    DISTRICT,
    public_api=True,
    answer=OrderPage,
    query=query_of(OrdersOfStreet, without=("assignee", *WORKED_OUT)),
    problems=("malformed_cursor", "unknown_department", "department_accused"),
)
def list_district_orders(query: dict[str, Any]) -> Response:
    """Return a page of the district's orders, newest first unless `order` says otherwise."""
    return answer_with_orders(query)


routes.query(
    _ORDER,
    GetOrder,
    DISTRICT,
    public_api=True,
    name="get_district_order",
    finish=lists.enrich_order,
    problems=("unknown_order",),
)
routes.command(
    f"{_ORDER}/redirection",
    commands.RedirectOrder,
    CENTRE,
    public_api=True,
    status=201,
    location="/orders/{order_id}",
    problems=(*_STEP, *WORDS, "unknown_department", "department_accused", "not_current", "conflict"),
    example={"department": "GDS"},
)
routes.command(
    f"{_ORDER}/recall",
    commands.RecallOrder,
    CENTRE,
    public_api=True,
    problems=(*_STEP, *WORDS),
    example={"reason": "经核实属供电公司职责, 现收回另派。"},
)
routes.command(
    f"{_ORDER}/answer",
    commands.AnswerForUnit,
    CENTRE,
    problems=(*_STEP, *WORDS, "unknown_media", "evidence_missing", "parts_open", "person_absent", "conflict"),
    example=RESULT,
)
routes.command(
    f"{_ORDER}/extension/grant",
    commands.GrantExtension,
    CENTRE,
    public_api=True,
    problems=(*_STEP, "not_asked"),
)
routes.command(
    f"{_ORDER}/extension/denial",
    commands.DenyExtension,
    CENTRE,
    public_api=True,
    problems=(*_STEP, *WORDS, "not_asked"),
    example={"reason": "配件本市有售, 请按原时限办理。"},
)
routes.command(
    f"{_ORDER}/suspension/grant",
    commands.GrantSuspension,
    CENTRE,
    public_api=True,
    problems=(*_STEP, *WORDS, "not_asked", "review_too_far"),
    example={"review_on": "2026-03-20"},
)
routes.command(
    f"{_ORDER}/suspension/denial",
    commands.DenySuspension,
    CENTRE,
    public_api=True,
    problems=(*_STEP, *WORDS, "not_asked"),
    example={"reason": "不影响当前施工, 请继续办理。"},
)
routes.command(f"{_ORDER}/resumption", commands.ResumeOrder, CENTRE, public_api=True, problems=_STEP)
routes.command(
    f"{_ORDER}/parts/<department>/excuse",
    commands.ExcusePart,
    CENTRE,
    problems=(*_STEP, *WORDS, "not_found", "part_not_open"),
    example={"reason": "现场已断电, 无须供电部门配合。"},
)
