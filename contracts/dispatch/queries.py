"""Queries about work orders, their deadlines and the responsibility matrix."""

from datetime import datetime
from enum import StrEnum
from typing import Annotated, ClassVar
from uuid import UUID

import msgspec

from contracts.dispatch.views import AnswerView, Ledger, OrderPage, OrderView
from contracts.intake.erasure import FilesInOrders, Wording
from contracts.intake.views.cases import PageOrder
from contracts.intake.views.erasure import Mark
from contracts.limits import Code, Cursor, PageSize, described
from contracts.rpc import Query, WritingQuery


class Waiting(StrEnum):
    """The step that an order waits for."""

    APPROVAL = "approval"  # 待审批
    REDIRECT = "redirect"  # 待改派
    SIGNATURE = "signature"  # 待签收


class DispatchQuery[A](Query[A]):
    """A query that dispatch answers."""

    service: ClassVar[str] = "dispatch"


class GetOrder(DispatchQuery[OrderView]):
    """An order that the caller may see."""

    method: ClassVar[str] = "get_order"
    order_id: UUID


class ListOrders(DispatchQuery[OrderPage]):
    """A page of the orders that a department leads or co-handles; the guidance centre may list all.

    `case_ids` restricts the list to the cases that the gateway's text search has found. `or_number` adds the
    cases whose number contains this value, because the text search misses cases that a department has given
    up. `communities` restricts the list to these communities; when the caller filters by a street office, the
    gateway fills in its communities.
    """

    method: ClassVar[str] = "list_orders"
    state: Code | None = None
    department: Code | None = None
    waiting: Waiting | None = None
    overdue: Annotated[bool, described("Past the due time and still open.")] = False
    due_before: datetime | None = None
    case_id: UUID | None = None
    number: Annotated[Code, described("The number of the case.")] | None = None
    category: Code | None = None
    community: Code | None = None
    case_ids: tuple[UUID, ...] | None = None
    order: PageOrder | None = None
    cursor: Cursor | None = None
    limit: PageSize = 20
    or_number: Code | None = None
    communities: tuple[Code, ...] | None = None
    mine: Annotated[bool, described("Only those that are assigned to the caller.")] = False
    supervised: Annotated[bool, described("Only the latest order of each case under supervision.")] = False
    assignee: Annotated[UUID, described("Only those of this colleague in your department.")] | None = None


class ListOrdersOfCase(DispatchQuery[OrderPage]):
    """The orders of a case that the caller may see, newest first."""

    method: ClassVar[str] = "orders_of_case"
    case_id: UUID


class FindOrderToConclude(DispatchQuery[UUID | None]):
    """The id of the order that the caller's conclusion of a case would complete, if there is one.

    The query is refused if that order cannot be completed yet.
    """

    method: ClassVar[str] = "order_to_conclude"
    case_id: UUID


class ResultTexts(msgspec.Struct, frozen=True, kw_only=True):
    """The lead departments' results, by the id of the case."""

    texts: dict[UUID, str]


class OrderOutcome(msgspec.Struct, frozen=True, kw_only=True):
    """When an order was signed for and answered, and its result if the caller may read it."""

    signed_at: datetime | None
    answered_at: datetime | None
    result: str | None


class ListOrderOutcomes(DispatchQuery[dict[UUID, OrderOutcome]]):
    """The outcomes of the given orders. Orders that the caller may not see are left out."""

    method: ClassVar[str] = "order_outcomes"
    order_ids: tuple[UUID, ...]


class ListLatestResults(DispatchQuery[ResultTexts]):
    """The latest result of each of these cases that the caller may read, as `ListOrdersOfCase` shows it."""

    method: ClassVar[str] = "latest_results"
    case_ids: tuple[UUID, ...]


class GetAnswer(DispatchQuery[AnswerView]):
    """The result of a message that the caller's department has sent over the bus."""

    method: ClassVar[str] = "answer_to_department"
    message_id: UUID


class GetLedger(DispatchQuery[Ledger]):
    """The deadlines of a case that the caller may see, oldest first."""

    method: ClassVar[str] = "deadlines_of_case"
    case_id: UUID


class ReferenceCounts(msgspec.Struct, frozen=True, kw_only=True):
    """The numbers of mirrored records. A new cell is ready once all are above zero."""

    categories: int
    departments: int
    years: int


class CountReferences(DispatchQuery[ReferenceCounts]):
    """Count the mirrored categories, departments and calendar years."""

    method: ClassVar[str] = "reference_counts"


class OpenOrders(msgspec.Struct, frozen=True, kw_only=True):
    """The number of open orders by grid; grids without any are omitted."""

    grids: dict[str, int]


class CountOpenOrders(DispatchQuery[OpenOrders]):
    """Count the open orders that a reorganisation would affect."""

    method: ClassVar[str] = "open_orders"


class DepartmentOrders(msgspec.Struct, frozen=True, kw_only=True):
    """The number of open orders by department; departments without any are omitted."""

    departments: dict[str, int]


class CountDepartmentOrders(DispatchQuery[DepartmentOrders]):
    """Count each department's open orders; a department that has any cannot be removed."""

    method: ClassVar[str] = "department_orders"


class EraseInOrders(DispatchQuery[tuple[Mark, ...]], WritingQuery[tuple[Mark, ...]]):
    """Black out a wording and marked spans in the texts of a case's orders.

    The answer lists all blacked-out spans of these orders.
    """

    method: ClassVar[str] = "erase_in_orders"
    case_id: UUID
    wording: Wording
    marks: tuple[Mark, ...]


class FindFilesInOrders(DispatchQuery[FilesInOrders]):
    """Find the results and supervisions in dispatch that may keep these files from expiring."""

    method: ClassVar[str] = "files_in_orders"
    media_ids: tuple[UUID, ...]
