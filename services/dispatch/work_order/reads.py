"""Read-only queries about work orders."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection
from sqlalchemy.dialects.postgresql import JSONB, array

from chassis.data.sql import Condition, Expression, Query, equals_any, fetch_values, inline, json_at, text_at
from chassis.principal import Principal
from contracts.dispatch.commands import ContactRecord
from contracts.dispatch.views import SupervisionView
from contracts.intake.views.cases import PageOrder
from contracts.procedures import CaseAudience, Procedure
from contracts.vocabulary import Evidence
from services.danger_order import build_rank
from services.dispatch.responsibility.repository import department as departments
from services.dispatch.responsibility.repository import select_categories_in
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.models import (
    supervision,
    work_order,
    work_order_case,
    work_order_part,
    work_order_result,
    work_order_statement,
)
from services.dispatch.work_order.party import Waiting
from services.dispatch.work_order.unattended import is_unattended, lacks_account
from services.dispatch.work_order.work_order import WorkOrder
from services.visibility import RestrictionColumns, get_visibility, is_not_hidden_from

_order, _case, _part = work_order.alias("o"), work_order_case.alias("c"), work_order_part.alias("p")
_latest = work_order.alias("latest")
# A case's restriction is that of its latest order.
_RESTRICTION = sa.case(
    (
        _case.c.order_id != _order.c.id,
        sa.select(_latest.c.restriction).where(_latest.c.id == _case.c.order_id).scalar_subquery(),
    ),
    else_=_order.c.restriction,
)
# Written with `=`, the join for a few hundred open orders is planned as a scan of every case there is.
_IS_OWN_CASE = _case.c.case_id == sa.any_(array([_order.c.case_id]))


def _select_part_results() -> Expression:
    """Build the subquery for the co-handlers' results and all drafts, as a JSON object by result id."""
    own = work_order_result.alias("own")
    parties = sa.func.jsonb_to_recordset(_order.c.parties).table_valued(
        sa.column("result_id", sa.UUID), sa.column("draft", JSONB)
    )
    party = parties.render_derived(name="party", with_types=True)
    by_id = sa.func.jsonb_object_agg(own.c.id, _build_object(own.c.text, own.c.evidence, own.c.contact))
    result_id = sa.func.coalesce(party.c.result_id, sa.cast(text_at(party.c.draft, "result_id"), sa.UUID))
    return sa.select(by_id).select_from(party.join(own, own.c.id == result_id)).scalar_subquery()


def _build_object(*columns: sa.ColumnElement[Any]) -> Expression:
    """Build a JSON object of these columns, by their names."""
    return sa.func.jsonb_build_object(*(each for column in columns for each in (inline(column.name), column)))


def _select_details() -> Query:
    """Build the query for orders with the columns of `OrderDetails`."""
    result = work_order_result.alias("r")
    asked = work_order_statement.alias("asked")
    ended = work_order_statement.alias("ended")
    is_current = _case.c.order_id == _order.c.id
    is_supervised = sa.and_(
        supervision.c.case_id == _order.c.case_id, supervision.c.ended_at.is_(None), is_current
    )
    streets = sa.select(departments.c.code).where(departments.c.streets != inline("[]"))
    supervision_view = _build_object(*supervision.c["text", "instructed_by", "due_on", "at"])
    return (
        sa.select(
            _order,
            _case.c.reporter_id,
            _RESTRICTION.label("latest_restriction"),
            sa.func.coalesce(_case.c.returned_by, inline("[]")).label("returned_by"),
            sa.func.coalesce(_case.c.merged, sa.false()).label("is_merged"),
            sa.func.coalesce(is_current, sa.false()).label("is_current"),
            is_unattended(_order.c.lead, _order.c.community).label("is_unattended"),
            _order.c.lead.in_(streets).label("is_street"),
            lacks_account(text_at(json_at(_order.c.parties, 0), "passing", "community")).label(
                "is_passed_to_nobody"
            ),
            result.c.text.label("result_text"),
            sa.func.coalesce(result.c.evidence, inline("[]")).label("evidence"),
            asked.c.text.label("asked_text"),
            ended.c.text.label("ending_text"),
            ended.c.legal_basis,
            sa.func.coalesce(_select_part_results(), inline("{}")).label("parts"),
            sa.case((supervision.c.case_id.is_not(None), supervision_view)).label("supervision"),
        )
        .select_from(_order)
        .outerjoin(result, result.c.id == _order.c.result_id)
        .outerjoin(_case, _IS_OWN_CASE)
        .outerjoin(supervision, is_supervised)
        .outerjoin(asked, asked.c.id == sa.cast(text_at(_order.c.request, "statement_id"), sa.UUID))
        .outerjoin(ended, ended.c.id == sa.cast(text_at(_order.c.ending, "statement_id"), sa.UUID))
    )


_DETAILS = _select_details()
_ORDER = _DETAILS.where(_order.c.id == sa.bindparam("order_id"))
_OF_CASE = _DETAILS.where(_order.c.case_id == sa.bindparam("case_id")).order_by(
    _order.c.cycle.desc(), _order.c.redirect.desc()
)
_COMPLETED = _DETAILS.where(_order.c.result_id.is_not(None))
_BY_ID = _DETAILS.where(equals_any(_order.c.id, "order_ids"))
_COMPLETED_OF_CASES = _COMPLETED.where(equals_any(_order.c.case_id, "case_ids")).order_by(
    _order.c.cycle, _order.c.redirect
)
_OPEN = sa.text(
    "SELECT state, count(*) AS number FROM work_order WHERE ended_at IS NULL AND NOT sandbox GROUP BY state"
)
_BACKLOG = sa.text(
    "SELECT lead, count(*) AS number FROM work_order WHERE ended_at IS NULL AND NOT sandbox GROUP BY lead"
)
_WAITING = sa.text("SELECT waits, count(*) AS number FROM work_order WHERE waits IS NOT NULL GROUP BY waits")


class PagePosition(NamedTuple):
    """The sort key after which a page starts.

    `rank` is the rank of the order's danger. `rank` and `due_at` are used only when the list is sorted by due
    time.
    """

    offered_at: datetime
    order_id: UUID
    rank: int | None = None
    due_at: datetime | None = None


class OrderFilters(NamedTuple):
    """The filters of an order list; a filter that is None matches everything.

    `due_before` and `overdue` test the running deadline of `department`, or of any party if no department is
    given. `drills` is true if sandbox orders are included. `case` holds required values of the columns copied
    from the case. `case_ids` restricts the list to those cases, and those whose number contains `or_number`.
    `for_community` restricts it to the work of the reader's community.
    """

    department: str | None
    state: State | None
    waiting: Waiting | None
    overdue: bool
    due_before: datetime | None
    case: dict[str, object]
    case_ids: tuple[UUID, ...] | None
    or_number: str | None
    drills: bool
    order: PageOrder
    after: PagePosition | None
    limit: int
    communities: tuple[str, ...] | None = None
    assignee: UUID | None = None
    supervised: bool = False
    reader: Principal | None = None
    for_community: bool = False


class _Sorting(NamedTuple):
    """A sort order of the list: the query with its joins and conditions, and the sort keys."""

    query: Query
    keys: tuple[Expression, ...]


_OF_ORDER = _part.c.order_id == _order.c.id
_BY_ORDER = _Sorting(_DETAILS, (_order.c.offered_at, _order.c.id))
# `work_order_part` repeats the order's time and id, and has an index on them.
_BY_PART = _Sorting(_DETAILS.join(_part, _OF_ORDER), (_part.c.offered_at, _part.c.order_id))
_DUE_KEYS = (
    build_rank(danger=_order.c.danger, possible=_order.c.possible),
    sa.func.coalesce(_part.c.runs_to, inline("infinity")),
    *_BY_PART.keys,
)
_DUE_TO_DEPARTMENT = _Sorting(_BY_PART.query.where(_part.c.open), _DUE_KEYS)
_DUE_TO_CENTRE = _Sorting(
    _DETAILS.join(_part, _OF_ORDER & (_part.c.department == _order.c.lead)).where(
        _order.c.ended_at.is_(None) | _order.c.waits.is_not(None)
    ),
    _DUE_KEYS,
)


class PartResult(msgspec.Struct, frozen=True):
    """The result of a co-handling department, or a draft."""

    text: str
    evidence: tuple[Evidence, ...]
    contact: ContactRecord


class OrderDocuments(msgspec.Struct, frozen=True, kw_only=True):
    """The current results and statements submitted for an order."""

    result_text: str | None
    evidence: tuple[Evidence, ...]
    asked_text: str | None
    ending_text: str | None
    legal_basis: str | None
    parts: dict[UUID, PartResult]
    supervision: SupervisionView | None = None


class OrderDetails(NamedTuple):
    """An order with its documents and the related fields of its case.

    The reporter is never shown. `returned_by` lists the departments that have returned the case.
    """

    order: WorkOrder
    papers: OrderDocuments
    reporter_id: UUID | None
    returned_by: tuple[str, ...] = ()
    is_merged: bool = False
    is_current: bool = True
    is_unattended: bool = False
    is_street: bool = False
    is_passed_to_nobody: bool = False


def find_order(connection: Connection, order_id: UUID) -> OrderDetails | None:
    """Return an order, or None."""
    return next(iter(_fetch_details(connection, _ORDER, order_id=order_id)), None)


def list_of_case(connection: Connection, case_id: UUID) -> list[OrderDetails]:
    """Return a case's orders, newest first."""
    return _fetch_details(connection, _OF_CASE, case_id=case_id)


def list_by_id(connection: Connection, order_ids: tuple[UUID, ...]) -> list[OrderDetails]:
    """Return the orders with these ids."""
    return _fetch_details(connection, _BY_ID, order_ids=list(order_ids))


def list_completed_of_cases(connection: Connection, case_ids: tuple[UUID, ...]) -> list[OrderDetails]:
    """Return the orders of these cases that have a result, each case's oldest first."""
    return _fetch_details(connection, _COMPLETED_OF_CASES, case_ids=list(case_ids))


def list_page(connection: Connection, filters: OrderFilters) -> list[OrderDetails]:
    """Return the matching orders, sorted, plus one more if another page follows."""
    query, keys = _choose_sorting(filters)
    is_descending = filters.order is PageOrder.NEWEST
    query = query.where(*_build_filters(filters))
    if filters.after is not None:
        key = sa.tuple_(*keys)
        last = _build_sort_key(filters.after, filters.order)
        query = query.where(key < last if is_descending else key > last)
    query = query.order_by(*(each.desc() if is_descending else each for each in keys))
    return _fetch_details(connection, query.limit(filters.limit + 1))


def select_visible(reader: Principal, department: str | None = None, *, drills: bool = False) -> sa.Subquery:
    """Select the orders that are not hidden from a reader. `department` is the one whose list is read."""
    query = sa.select(_order).outerjoin(_case, _IS_OWN_CASE).where(_is_visible_to(reader, department))
    return (query if drills else query.where(~_order.c.sandbox)).subquery()


def is_work_of(reader: Principal, order: sa.FromClause, part: sa.FromClause) -> Condition:
    """Build the condition that a part belongs to the reader's unit, or was passed down to their community."""
    is_own = part.c.department == reader.department
    if reader.working_community is None:
        return is_own
    # All communities share one department code, so the order's community must match too.
    is_own_community = is_own & (order.c.community == reader.working_community)
    is_passed = equals_any(part.c.passed_to, reader.communities) & is_public(order.c.restriction)
    return is_own_community | is_passed


def is_public(restriction: Expression) -> Condition:
    """Build the opposite of `Restriction.is_private`."""
    return sa.and_(
        text_at(restriction, "procedure") == inline(Procedure.REPAIR),
        json_at(restriction, "confidential") == inline("false"),
        sa.func.coalesce(text_at(restriction, "audience"), inline(CaseAudience.COMMUNITY))
        == inline(CaseAudience.COMMUNITY),
    )


def count_open(connection: Connection) -> dict[str, int]:
    """Return the number of orders in each state that is not final."""
    return {row.state: row.number for row in connection.execute(_OPEN)}


def count_backlog(connection: Connection) -> dict[str, int]:
    """Return the number of open orders by lead department."""
    return {row.lead: row.number for row in connection.execute(_BACKLOG)}


def count_waiting(connection: Connection) -> dict[str, int]:
    """Return how many orders wait for the dispatcher, by what they need."""
    return {row.waits: row.number for row in connection.execute(_WAITING)}


def _choose_sorting(filters: OrderFilters) -> _Sorting:
    if filters.order is PageOrder.DUE:
        return _DUE_TO_CENTRE if filters.department is None else _DUE_TO_DEPARTMENT
    return _BY_ORDER if filters.department is None else _BY_PART


def _build_sort_key(position: PagePosition, order: PageOrder) -> sa.Tuple:
    """Build the values of the sort keys at a cursor's position."""
    time = _order.c.offered_at.type
    values = [sa.literal(position.offered_at, time), sa.literal(position.order_id)]
    if order is not PageOrder.DUE:
        return sa.tuple_(*values)
    due_at = sa.func.coalesce(sa.literal(position.due_at, time), inline("infinity"))
    return sa.tuple_(sa.literal(position.rank), due_at, *values)


def _build_filters(filters: OrderFilters) -> Iterator[Condition]:
    """Yield a condition for each filter that is set."""
    equal = {_order.c[name]: value for name, value in filters.case.items() if name != "category"}
    if isinstance(category := filters.case.get("category"), str):
        yield (_order.c.category == category) | _order.c.category.in_(select_categories_in(category))
    equal |= {
        _part.c.department: None if filters.for_community else filters.department,
        _order.c.state: filters.state,
        _order.c.waits: filters.waiting,
    }
    yield from (column == value for column, value in equal.items() if value is not None)
    if filters.case_ids is not None:
        found = equals_any(_order.c.case_id, filters.case_ids)
        number = filters.or_number
        yield found if number is None else found | (sa.func.strpos(_order.c.number, number) > 0)
    if filters.communities is not None:
        yield equals_any(_order.c.community, filters.communities)
    if filters.assignee is not None:
        inside = {"department": filters.department} if filters.department else {}
        yield _order.c.parties.contains([{"assignee": str(filters.assignee), **inside}])
    if filters.supervised:
        yield supervision.c.case_id.is_not(None)
    if filters.reader is not None:
        yield _is_visible_to(filters.reader, filters.department)
        yield is_work_of(filters.reader, _order, _part) if filters.for_community else sa.true()
    if not filters.drills:
        yield ~_order.c.sandbox
    if filters.overdue:
        yield _is_due_before(sa.select(sa.func.cell_now()).scalar_subquery(), filters.department)
    if filters.due_before is not None:
        yield _is_due_before(filters.due_before, filters.department)


def _is_due_before(moment: Expression | datetime, department: str | None) -> Condition:
    """Build the condition that the department's running deadline, or any party's, is before a moment."""
    if department is not None:
        return _part.c.runs_to < moment
    return _order.c.id.in_(sa.select(work_order_part.c.order_id).where(work_order_part.c.runs_to < moment))


_WAS_GIVEN_AS_COMPLAINT = _order.c.procedure == inline(Procedure.COMPLAINT)
_IS_COMPLAINT = sa.func.coalesce(_case.c.is_complaint, _WAS_GIVEN_AS_COMPLAINT) | (
    text_at(_RESTRICTION, "procedure") == inline(Procedure.COMPLAINT)
).is_(sa.true())
_RESTRICTION_COLUMNS = RestrictionColumns(
    (_IS_COMPLAINT | (text_at(_RESTRICTION, "audience") == inline(CaseAudience.HIDDEN))).is_(sa.true()),
    text_at(_RESTRICTION, "rescue") == inline("true"),
    text_at(_RESTRICTION, "accused_role"),
    text_at(_RESTRICTION, "accused_department"),
)
# A department that had the case before it turned out to be a complaint may be the accused.
_WAS_GIVEN_AS_IT_IS = _WAS_GIVEN_AS_COMPLAINT | ~_IS_COMPLAINT


def _is_visible_to(reader: Principal, department: str | None) -> Condition:
    """Build the condition that leaves out hidden orders, as `visibility.may_see` does."""
    is_party = (
        _WAS_GIVEN_AS_IT_IS if department is not None and department == reader.department else sa.false()
    )
    visibility = msgspec.structs.replace(get_visibility(reader), department=reader.department)
    return is_not_hidden_from(visibility, _RESTRICTION_COLUMNS, is_call=sa.false(), is_handler=is_party)


def _fetch_details(connection: Connection, query: Query, **params: object) -> list[OrderDetails]:
    return [_to_details(row) for row in fetch_values(connection, dict[str, Any], query, params)]


def _to_details(row: dict[str, Any]) -> OrderDetails:
    return OrderDetails(
        order=msgspec.convert(row | {"restriction": row["latest_restriction"]}, WorkOrder),
        papers=msgspec.convert(row, OrderDocuments),
        reporter_id=row["reporter_id"],
        returned_by=tuple(row["returned_by"]),
        is_merged=row["is_merged"],
        is_current=row["is_current"],
        is_unattended=row["is_unattended"],
        is_street=row["is_street"],
        is_passed_to_nobody=row["is_passed_to_nobody"],
    )
