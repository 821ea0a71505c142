"""Read-only queries about work orders."""

from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.table_store import columns
from chassis.principal import Principal
from contracts.dispatch.views import SupervisionView
from contracts.intake.views.cases import PageOrder
from contracts.procedures import PROCEDURES, CaseAudience, Procedure
from contracts.vocabulary import WRONGDOING, Evidence, Role
from services.danger_order import rank_sql
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.models import work_order
from services.dispatch.work_order.party import Waiting
from services.dispatch.work_order.work_order import WorkOrder

# A case's restriction is that of its latest order.
_RESTRICTION = """CASE WHEN c.order_id <> o.id
    THEN (SELECT restriction FROM work_order WHERE id = c.order_id) ELSE o.restriction END"""
# As `visibility.may_see` says it.
_IS_COMPLAINT = f"coalesce(c.category, o.category) = '{WRONGDOING}'"
_IS_HIDDEN = f"({_IS_COMPLAINT} OR {_RESTRICTION} ->> 'audience' = '{CaseAudience.HIDDEN}')"
_NOT_KEPT = f"""({_IS_HIDDEN} IS NOT TRUE
OR (%(is_party)s AND ({_RESTRICTION} -> 'rescue' = 'true') IS TRUE) OR (
    (%(sees_complaints)s OR (%(is_party)s AND (o.category = '{WRONGDOING}' OR NOT {_IS_COMPLAINT})))
    AND ({_RESTRICTION} ->> 'accused_role' = ANY(%(held)s::text[])) IS NOT TRUE
    AND ({_RESTRICTION} ->> 'accused_department' = %(own)s::text) IS NOT TRUE
))"""
_VIEW = f"""
SELECT {columns(work_order, "o")}, c.reporter_id, {_RESTRICTION} AS latest_restriction,
       coalesce(c.returned_by, '[]') AS returned_by, coalesce(c.merged, false) AS is_merged,
       coalesce(c.order_id = o.id, false) AS is_current,
       r.text AS result_text, coalesce(r.evidence, '[]') AS evidence,
       asked.text AS asked_text, ended.text AS ending_text, ended.legal_basis, coalesce((
           SELECT jsonb_object_agg(own.id, jsonb_build_object('text', own.text, 'evidence', own.evidence))
           FROM jsonb_to_recordset(o.parties) AS party(result_id uuid)
           JOIN work_order_result own ON own.id = party.result_id
       ), '{{}}') AS parts,
       CASE WHEN s.case_id IS NOT NULL
           THEN jsonb_build_object('text', s.text, 'due_on', s.due_on, 'at', s.at) END AS supervision
FROM work_order o
LEFT JOIN work_order_result r ON r.id = o.result_id
LEFT JOIN work_order_case c ON c.case_id = o.case_id
LEFT JOIN supervision s ON s.case_id = o.case_id AND s.ended_at IS NULL AND c.order_id = o.id
LEFT JOIN work_order_statement asked ON asked.id = (o.request ->> 'statement_id')::uuid
LEFT JOIN work_order_statement ended ON ended.id = (o.ending ->> 'statement_id')::uuid
"""  # noqa: S608 - the model's names
_ORDER = f"{_VIEW} WHERE o.id = %(order_id)s"
_WITH_RESULTS = f"{_VIEW} WHERE o.id = ANY(%(order_ids)s::uuid[]) AND o.result_id IS NOT NULL"
_OF_CASE = f"{_VIEW} WHERE o.case_id = %(case_id)s ORDER BY o.cycle DESC, o.redirect DESC"
_ASSIGNED = "o.parties @> jsonb_build_array(jsonb_build_object('assignee', %(assignee)s::uuid))"
_ASSIGNED_INSIDE = """o.parties @> jsonb_build_array(
    jsonb_build_object('assignee', %(assignee)s::uuid, 'department', %(department)s::text))"""
_OPEN = sa.text(
    "SELECT state, count(*) AS number FROM work_order WHERE ended_at IS NULL AND NOT sandbox GROUP BY state"
)
_BACKLOG = sa.text(
    "SELECT lead, count(*) AS number FROM work_order WHERE ended_at IS NULL AND NOT sandbox GROUP BY lead"
)
_WAITING = sa.text("SELECT waits, count(*) AS number FROM work_order WHERE waits IS NOT NULL GROUP BY waits")


class PagePosition(NamedTuple):
    """The sort key after which a page starts.

    `rank`, that of its danger, and `due_at` count only when the list is sorted by due time.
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


class _Sorting(NamedTuple):
    """The SQL for one sort order: its joins, sort keys, cursor parameters and extra conditions."""

    joins: str
    keys: tuple[str, ...]
    place: tuple[str, ...] = ("%(offered_at)s", "%(order_id)s")
    conditions: tuple[str, ...] = ()


_DANGER_RANK = rank_sql(danger="o.danger", possible="o.possible")
_BY_ORDER = _Sorting("", ("o.offered_at", "o.id"))
# `work_order_part` repeats the order's time and id, and has an index on them.
_BY_PART = _Sorting("JOIN work_order_part p ON p.order_id = o.id", ("p.offered_at", "p.order_id"))
_DUE_TO_DEPARTMENT = _Sorting(
    joins=_BY_PART.joins,
    keys=(_DANGER_RANK, "coalesce(p.runs_to, 'infinity')", *_BY_PART.keys),
    place=("%(rank)s", "coalesce(%(due_at)s::timestamptz, 'infinity')", *_BY_PART.place),
    conditions=("p.open",),
)
_DUE_TO_CENTRE = _DUE_TO_DEPARTMENT._replace(
    joins=f"{_BY_PART.joins} AND p.department = o.lead",
    conditions=("(o.ended_at IS NULL OR o.waits IS NOT NULL)",),
)


class PartResult(msgspec.Struct, frozen=True):
    """The result of a co-handling department."""

    text: str
    evidence: tuple[Evidence, ...]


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


def order(connection: Connection, order_id: UUID) -> OrderDetails | None:
    """Return an order, or None."""
    return next(map(_to_details, direct.records(connection, _ORDER, {"order_id": order_id})), None)


def of_case(connection: Connection, case_id: UUID) -> list[OrderDetails]:
    """Return a case's orders, newest first."""
    return list(map(_to_details, direct.records(connection, _OF_CASE, {"case_id": case_id})))


def with_results(connection: Connection, order_ids: tuple[UUID, ...]) -> list[OrderDetails]:
    """Return those of the given orders that have a result."""
    return list(map(_to_details, direct.records(connection, _WITH_RESULTS, {"order_ids": list(order_ids)})))


def page(connection: Connection, filters: OrderFilters) -> list[OrderDetails]:
    """Return the matching orders, sorted, plus one more if another page follows."""
    sorting = _choose_sorting(filters)
    conditions = [*_filter_conditions(filters), *sorting.conditions]
    if filters.after is not None:
        further = "<" if filters.order is PageOrder.NEWEST else ">"
        conditions.append(f"({', '.join(sorting.keys)}) {further} ({', '.join(sorting.place)})")
    where = f"WHERE {' AND '.join(conditions)}" if conditions else ""
    direction = "DESC" if filters.order is PageOrder.NEWEST else "ASC"
    keys = ", ".join(f"{key} {direction}" for key in sorting.keys)
    statement = f"{_VIEW} {sorting.joins} {where} ORDER BY {keys} LIMIT %(limit)s"
    return list(map(_to_details, direct.records(connection, statement, _sql_parameters(filters))))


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


def _filter_conditions(filters: OrderFilters) -> list[str]:
    chosen = {
        "p.department = %(department)s": filters.department is not None,
        "o.state = %(state)s": filters.state is not None,
        "o.waits = %(waiting)s": filters.waiting is not None,
        _found_condition(filters): filters.case_ids is not None,
        "o.community = ANY(%(communities)s)": filters.communities is not None,
        _ASSIGNED_INSIDE if filters.department else _ASSIGNED: filters.assignee is not None,
        "s.case_id IS NOT NULL": filters.supervised,
        _NOT_KEPT: filters.reader is not None,
        "NOT o.sandbox": not filters.drills,
        _due_before_condition("(SELECT cell_now())", filters): filters.overdue,
        _due_before_condition("%(due_before)s", filters): filters.due_before is not None,
    }
    of_case = [f"o.{name} = %({name})s" for name in filters.case]
    return [*of_case, *(condition for condition, is_wanted in chosen.items() if is_wanted)]


def _found_condition(filters: OrderFilters) -> str:
    found = "o.case_id = ANY(%(case_ids)s)"
    return found if filters.or_number is None else f"({found} OR strpos(o.number, %(or_number)s) > 0)"


def _due_before_condition(to: str, filters: OrderFilters) -> str:
    if filters.department is not None:
        return f"p.runs_to < {to}"
    return f"o.id IN (SELECT order_id FROM work_order_part WHERE runs_to < {to})"  # noqa: S608 - our own words


def _sql_parameters(filters: OrderFilters) -> dict[str, Any]:
    given = {
        "department": filters.department,
        "state": filters.state and filters.state.value,
        "waiting": filters.waiting and filters.waiting.value,
        "due_before": filters.due_before,
        "case_ids": None if filters.case_ids is None else list(filters.case_ids),
        "communities": None if filters.communities is None else list(filters.communities),
        "assignee": filters.assignee,
        "or_number": filters.or_number,
        **filters.case,
    }
    place = {} if filters.after is None else filters.after._asdict()
    given = {name: value for name, value in given.items() if value is not None}
    if (reader := filters.reader) is not None:
        given |= {
            "sees_complaints": reader.has(*PROCEDURES[Procedure.COMPLAINT].sees - {Role.HOTLINE}),
            "is_party": filters.department is not None and filters.department == reader.department,
            "held": sorted(reader.roles),
            "own": reader.department,
        }
    return {**given, **place, "limit": filters.limit + 1}


def _to_details(row: dict[str, Any]) -> OrderDetails:
    return OrderDetails(
        order=msgspec.convert(row | {"restriction": row["latest_restriction"]}, WorkOrder),
        papers=msgspec.convert(row, OrderDocuments),
        reporter_id=row["reporter_id"],
        returned_by=tuple(row["returned_by"]),
        is_merged=row["is_merged"],
        is_current=row["is_current"],
    )
