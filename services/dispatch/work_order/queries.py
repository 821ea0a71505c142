"""Query handlers for work orders."""

from datetime import datetime
from enum import StrEnum
from typing import NamedTuple
from uuid import UUID

import msgspec
from sqlalchemy import Connection

from chassis.cursors import Cursors
from chassis.data.clock import cell_now
from chassis.data.engine import Database
from chassis.principal import COMMUNITY_WORK, Principal, require_account_id
from chassis.processing.queries import answer
from chassis.refusal import Forbidden, Invalid
from contracts.dispatch.queries import (
    FindOrderToConclude,
    GetOrder,
    ListLatestResults,
    ListOrderOutcomes,
    ListOrders,
    ListOrdersOfCase,
    OrderOutcome,
    ResultTexts,
)
from contracts.dispatch.views import OrderPage, OrderView
from contracts.intake.views.cases import PageOrder
from contracts.states import OPEN_ORDER_STATES
from contracts.vocabulary import Role
from services.danger_order import DangerRank, rank_danger
from services.dispatch import history
from services.dispatch.responsibility.matrix import SANDBOX
from services.dispatch.responsibility.repository import department_exists
from services.dispatch.work_order import proceedings, reads
from services.dispatch.work_order.actions import list_actions
from services.dispatch.work_order.decision import get_due_time
from services.dispatch.work_order.drafts.approvers import list_approvers, require_unit
from services.dispatch.work_order.drafts.steps import needs_approval
from services.dispatch.work_order.errors import UnknownOrder
from services.dispatch.work_order.lifecycle import State, Step
from services.dispatch.work_order.offering import is_designated_after
from services.dispatch.work_order.party import Waiting
from services.dispatch.work_order.visibility import build_view, filter_history, may_follow, may_read, may_see
from services.dispatch.work_order.work_order import WorkOrder, find_answering_party
from services.refusals import UnknownDepartment
from services.visibility import SEES_DISTRICT

MAX_PAGE_SIZE = 100


class _Cursor(NamedTuple):
    """The sort key of the previous page's last order, and the list's sort order.

    `due_at` and `rank` are set only when the list is ordered by due time.
    """

    offered_at: datetime
    order_id: UUID
    order: PageOrder = PageOrder.NEWEST
    due_at: datetime | None = None
    rank: DangerRank = DangerRank.NONE


_CURSORS = Cursors(_Cursor)


def get_order(database: Database, principal: Principal, query: GetOrder) -> OrderView:
    """Return an order as the caller may see it. Raises: UnknownOrder."""
    with database.reading() as connection:
        found = reads.find_order(connection, query.order_id)
        now = cell_now(connection)
        if found is None or not may_see(principal, found):
            raise UnknownOrder
        return _build_views_with_history(connection, principal, [found], now)[0]


def list_orders(database: Database, principal: Principal, query: ListOrders) -> OrderPage:
    """Return a page of orders.

    A department sees the orders that it leads or co-handles, a community's staff the community's own, and
    district staff all. Raises: Forbidden, Invalid, MalformedCursor, UnknownDepartment.
    """
    department = _choose_department_to_list(principal, query.department)
    behind = _CURSORS.decode(query.cursor)
    order = _choose_page_order(_parse_enum(PageOrder, query.order, field="order"), behind)
    filters = reads.OrderFilters(
        department=department,
        state=_parse_enum(State, query.state, field="state"),
        waiting=_parse_enum(Waiting, query.waiting, field="waiting"),
        overdue=query.overdue,
        due_before=_check_time(query.due_before),
        case=_build_case_filters(query),
        for_community=_is_limited_to_community(principal, query),
        case_ids=query.case_ids,
        or_number=query.or_number,
        communities=query.communities,
        assignee=_choose_assignee_to_list(principal, query, department),
        supervised=query.supervised,
        reader=principal,
        drills=department == SANDBOX and principal.has(Role.DISPATCHER, Role.DEPARTMENT),
        order=order,
        after=behind and _decode_position(behind),
        limit=_check_page_size(query.limit),
    )
    with database.reading() as connection:
        # A district need not leave any work to its communities.
        is_named = department is not None and department != COMMUNITY_WORK
        if is_named and not department_exists(connection, str(department)):
            raise UnknownDepartment(department=department)
        found = reads.list_page(connection, filters)
        now = cell_now(connection)
        approvers = _list_own_approvers(connection, principal)
    page, next_cursor = _CURSORS.page(
        found, filters.limit, lambda last: _build_cursor_after(last.order, filters)
    )
    return OrderPage(
        items=tuple(_build_order_view(principal, each, approvers, now) for each in page),
        next_cursor=next_cursor,
    )


def list_orders_of_case(database: Database, principal: Principal, query: ListOrdersOfCase) -> OrderPage:
    """Return every order of a case that the caller may see, newest first.

    The hotline sees the orders as a reporter does. Only intake knows which cases the hotline may see, so the
    gateway asks intake first.
    """
    is_hotline = principal.has(Role.HOTLINE)
    with database.reading() as connection:
        found = reads.list_of_case(connection, query.case_id)
        now = cell_now(connection)
        views = _build_views_with_history(
            connection, principal, [each for each in found if is_hotline or may_follow(principal, each)], now
        )
    return OrderPage(items=views, next_cursor=None)


def list_order_outcomes(
    database: Database, principal: Principal, query: ListOrderOutcomes
) -> dict[UUID, OrderOutcome]:
    """Return the outcomes of the given orders that the caller may see."""
    with database.reading() as connection:
        found = reads.list_by_id(connection, query.order_ids)
    return {
        each.order.id: OrderOutcome(
            signed_at=each.order.signed_at,
            answered_at=each.order.completed_at,
            result=each.papers.result_text if may_read(principal, each) else None,
        )
        for each in found
        if may_follow(principal, each)
    }


def list_latest_results(database: Database, principal: Principal, query: ListLatestResults) -> ResultTexts:
    """Return the latest result of each case. The gateway asks intake first which cases the hotline sees."""
    is_hotline = principal.has(Role.HOTLINE)
    with database.reading() as connection:
        found = reads.list_completed_of_cases(connection, query.case_ids)
    readable = (
        each for each in found if (is_hotline or may_see(principal, each)) and may_read(principal, each)
    )
    return ResultTexts(texts={each.order.case_id: each.papers.result_text or "" for each in readable})


def count_open(database: Database) -> dict[str, int]:
    """Return how many orders are in each open state."""
    with database.reading() as connection:
        counts = reads.count_open(connection)
    return {state.value: counts.get(state.value, 0) for state in OPEN_ORDER_STATES}


def count_backlog(database: Database) -> dict[str, int]:
    """Return how many open orders each department has."""
    with database.reading() as connection:
        return reads.count_backlog(connection)


def count_waiting(database: Database) -> dict[str, int]:
    """Return how many orders wait for the dispatcher, by what they need."""
    with database.reading() as connection:
        counts = reads.count_waiting(connection)
    return {waiting.value: counts.get(waiting.value, 0) for waiting in Waiting}


def _list_own_approvers(connection: Connection, principal: Principal) -> tuple[UUID, ...]:
    return () if principal.department is None else list_approvers(connection, require_unit(principal))


def _build_order_view(
    principal: Principal, found: reads.OrderDetails, approvers: tuple[UUID, ...], now: datetime
) -> OrderView:
    """Return an order as the caller sees it, with the steps that the caller may take."""
    is_answering = find_answering_party(principal, found.order) is not None
    is_reviewed = is_answering and needs_approval(found.order, principal, approvers)
    actions = list_actions(found, principal, now=now, needs_approval=is_reviewed)
    may_redirect = any(each.step == Step.REDIRECT for each in actions)
    return msgspec.structs.replace(
        build_view(principal, found),
        actions=actions,
        needs_approval=is_reviewed or msgspec.UNSET,
        designates=may_redirect and is_designated_after(found.returned_by),
    )


def _build_views_with_history(
    connection: Connection, principal: Principal, found: list[reads.OrderDetails], now: datetime
) -> tuple[OrderView, ...]:
    steps = history.load_steps(connection, [each.order.id for each in found])
    approvers = _list_own_approvers(connection, principal)
    return tuple(
        msgspec.structs.replace(
            _build_order_view(principal, each, approvers, now),
            history=filter_history(principal, each.order, steps[each.order.id])
            if may_read(principal, each)
            else (),
        )
        for each in found
    )


def _choose_department_to_list(principal: Principal, requested: str | None) -> str | None:
    """Return the department whose orders to list, or None for all. Raises: Forbidden."""
    if principal.has(*SEES_DISTRICT):
        return requested
    own = principal.department
    if own is None or requested not in (None, own):
        raise Forbidden("a department can only list its own orders")
    return own


def _choose_assignee_to_list(principal: Principal, query: ListOrders, department: str | None) -> UUID | None:
    """Return the assignee whose orders to list, or None for any assignee. Raises: Forbidden.

    Only a department's own staff may filter its orders by assignee.
    """
    if query.mine:
        return require_account_id(principal)
    if query.assignee is not None and (department is None or department != principal.department):
        raise Forbidden("only a department can list the orders of its people")
    return query.assignee


def _is_limited_to_community(principal: Principal, query: ListOrders) -> bool:
    """Return whether the caller may list only the orders of their community.

    Raises: Forbidden if such a caller asks for another community's.
    """
    own = None if principal.has(*SEES_DISTRICT) else principal.working_community
    if own is not None and query.community not in (None, own):
        raise Forbidden("a department can only list its own orders")
    return own is not None


def _parse_enum[E: StrEnum](words: type[E], text: str | None, *, field: str) -> E | None:
    try:
        return None if text is None else words(text)
    except ValueError as error:
        raise Invalid(f"there is no such {field}", field=field) from error


def _build_case_filters(query: ListOrders) -> dict[str, object]:
    """Return the filters on an order's case fields. Raises: Invalid."""
    params = {name: getattr(query, name) for name in ("case_id", "number", "category", "community")}
    for name, value in params.items():
        if isinstance(value, str) and "\0" in value:
            raise Invalid("contains a null character", field=name)
    return {name: value for name, value in params.items() if value is not None}


def _check_time(at: datetime | None) -> datetime | None:
    if at is not None and at.tzinfo is None:
        raise Invalid("a time needs a time zone", field="due_before")
    return at


def _check_page_size(limit: int) -> int:
    if not 1 <= limit <= MAX_PAGE_SIZE:
        raise Invalid(f"from 1 to {MAX_PAGE_SIZE}", field="limit")
    return limit


def _build_cursor_after(last: WorkOrder, filters: reads.OrderFilters) -> _Cursor:
    if filters.order is not PageOrder.DUE:
        return _Cursor(last.offered_at, last.id, filters.order)
    due_at = get_due_time(last, filters.department if filters.department in last.departments else last.lead)
    rank = rank_danger(danger=last.danger, certain=not last.possible)
    return _Cursor(last.offered_at, last.id, filters.order, due_at, rank)


def _decode_position(cursor: _Cursor) -> reads.PagePosition:
    return reads.PagePosition(cursor.offered_at, cursor.order_id, int(cursor.rank), cursor.due_at)


def _choose_page_order(requested: PageOrder | None, behind: _Cursor | None) -> PageOrder:
    """Return the sort order of a page, which must match the cursor's sort order. Raises: Invalid."""
    if behind is None:
        return requested or PageOrder.NEWEST
    if requested is not None and requested is not behind.order:
        raise Invalid("use the same order for every page of a list", field="order")
    return behind.order


QUERIES = (
    answer(GetOrder, get_order),
    answer(ListOrders, list_orders),
    answer(ListOrdersOfCase, list_orders_of_case),
    answer(FindOrderToConclude, proceedings.find_order_to_conclude),
    answer(ListLatestResults, list_latest_results),
    answer(ListOrderOutcomes, list_order_outcomes),
)
