"""Read-only queries about work orders."""

from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

import msgspec
import sqlalchemy as sa
from sqlalchemy import Connection

from chassis.data import direct
from chassis.data.table_store import columns
from contracts.intake.views.cases import PageOrder
from contracts.vocabulary import Evidence
from services.dispatch.work_order.lifecycle import State
from services.dispatch.work_order.models import work_order
from services.dispatch.work_order.party import Waiting
from services.dispatch.work_order.work_order import WorkOrder

_VIEW = f"""
SELECT {columns(work_order, "o")}, c.reporter_id,
       coalesce(c.returned_by, '[]') AS returned_by, coalesce(c.merged, false) AS is_merged,
       coalesce(c.order_id = o.id, false) AS is_current,
       r.text AS result_text, coalesce(r.evidence, '[]') AS evidence,
       asked.text AS asked_text, ended.text AS ending_text, ended.legal_basis, coalesce((
           SELECT jsonb_object_agg(own.id, jsonb_build_object('text', own.text, 'evidence', own.evidence))
           FROM jsonb_to_recordset(o.parties) AS party(result_id uuid)
           JOIN work_order_result own ON own.id = party.result_id
       ), '{{}}') AS parts
FROM work_order o
LEFT JOIN work_order_result r ON r.id = o.result_id
LEFT JOIN work_order_case c ON c.case_id = o.case_id
LEFT JOIN work_order_statement asked ON asked.id = (o.request ->> 'statement_id')::uuid
LEFT JOIN work_order_statement ended ON ended.id = (o.ending ->> 'statement_id')::uuid
"""  # noqa: S608 - the model's names
_ORDER = f"{_VIEW} WHERE o.id = %(order_id)s"
_OF_CASE = f"{_VIEW} WHERE o.case_id = %(case_id)s ORDER BY o.cycle DESC, o.redirect DESC"
_OPEN = sa.text(
    "SELECT state, count(*) AS number FROM work_order WHERE ended_at IS NULL AND NOT sandbox GROUP BY state"
)
_WAITING = sa.text("SELECT waits, count(*) AS number FROM work_order WHERE waits IS NOT NULL GROUP BY waits")


class Place(NamedTuple):
    """The end of a page, where the next one begins; with `danger` and `due_at` in a list by due time."""

    offered_at: datetime
    order_id: UUID
    danger: bool | None = None
    due_at: datetime | None = None


class Wanted(NamedTuple):
    """The filters of a list; None matches everything.

    `due_before` and `overdue` apply to the running clock of `department`, or of any party. `drills` adds
    sandbox orders. `case` has columns of the order that describe its case, which is one of `case_ids`.
    """

    department: str | None
    state: State | None
    waiting: Waiting | None
    overdue: bool
    due_before: datetime | None
    case: dict[str, object]
    case_ids: tuple[UUID, ...] | None
    drills: bool
    order: PageOrder
    after: Place | None
    limit: int


class _Sorting(NamedTuple):
    """What a list is sorted by, and the place in it where a page begins."""

    joins: str
    keys: tuple[str, ...]
    place: tuple[str, ...] = ("%(offered_at)s", "%(order_id)s")
    conditions: tuple[str, ...] = ()


_BY_ORDER = _Sorting("", ("o.offered_at", "o.id"))
# `work_order_part` repeats the order's time and id, and has an index on them.
_BY_PART = _Sorting("JOIN work_order_part p ON p.order_id = o.id", ("p.offered_at", "p.order_id"))
_DUE_TO_DEPARTMENT = _Sorting(
    joins=_BY_PART.joins,
    keys=("NOT o.danger", "coalesce(p.runs_to, 'infinity')", *_BY_PART.keys),
    place=("NOT %(danger)s::boolean", "coalesce(%(due_at)s::timestamptz, 'infinity')", *_BY_PART.place),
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


class Papers(msgspec.Struct, frozen=True, kw_only=True):
    """The documents that were submitted for an order and are current."""

    result_text: str | None
    evidence: tuple[Evidence, ...]
    asked_text: str | None
    ending_text: str | None
    legal_basis: str | None
    parts: dict[UUID, PartResult]


class Found(NamedTuple):
    """An order with its documents, and what is remembered of its case.

    The reporter is never shown. `returned_by` has the departments that have returned the case.
    """

    order: WorkOrder
    papers: Papers
    reporter_id: UUID | None
    returned_by: tuple[str, ...] = ()
    is_merged: bool = False
    is_current: bool = True


def order(connection: Connection, order_id: UUID) -> Found | None:
    """Return an order, or None."""
    return next(map(_found, direct.records(connection, _ORDER, {"order_id": order_id})), None)


def of_case(connection: Connection, case_id: UUID) -> list[Found]:
    """Return a case's orders, newest first."""
    return list(map(_found, direct.records(connection, _OF_CASE, {"case_id": case_id})))


def page(connection: Connection, wanted: Wanted) -> list[Found]:
    """Return the wanted orders, sorted, and one more if there is a next page."""
    sorting = _sorting(wanted)
    conditions = [*_conditions(wanted), *sorting.conditions]
    if wanted.after is not None:
        further = "<" if wanted.order is PageOrder.NEWEST else ">"
        conditions.append(f"({', '.join(sorting.keys)}) {further} ({', '.join(sorting.place)})")
    where = f"WHERE {' AND '.join(conditions)}" if conditions else ""
    direction = "DESC" if wanted.order is PageOrder.NEWEST else "ASC"
    keys = ", ".join(f"{key} {direction}" for key in sorting.keys)
    statement = f"{_VIEW} {sorting.joins} {where} ORDER BY {keys} LIMIT %(limit)s"
    return list(map(_found, direct.records(connection, statement, _parameters(wanted))))


def count_open(connection: Connection) -> dict[str, int]:
    """Return the number of orders in each state that is not final."""
    return {row.state: row.number for row in connection.execute(_OPEN)}


def count_waiting(connection: Connection) -> dict[str, int]:
    """Return how many orders wait for the dispatcher, by what they need."""
    return {row.waits: row.number for row in connection.execute(_WAITING)}


def _sorting(wanted: Wanted) -> _Sorting:
    if wanted.order is PageOrder.DUE:
        return _DUE_TO_CENTRE if wanted.department is None else _DUE_TO_DEPARTMENT
    return _BY_ORDER if wanted.department is None else _BY_PART


def _conditions(wanted: Wanted) -> list[str]:
    chosen = {
        "p.department = %(department)s": wanted.department is not None,
        "o.state = %(state)s": wanted.state is not None,
        "o.waits = %(waiting)s": wanted.waiting is not None,
        "o.case_id = ANY(%(case_ids)s)": wanted.case_ids is not None,
        "NOT o.sandbox": not wanted.drills,
        _running("(SELECT cell_now())", wanted): wanted.overdue,
        _running("%(due_before)s", wanted): wanted.due_before is not None,
    }
    of_case = [f"o.{name} = %({name})s" for name in wanted.case]
    return [*of_case, *(condition for condition, is_wanted in chosen.items() if is_wanted)]


def _running(to: str, wanted: Wanted) -> str:
    if wanted.department is not None:
        return f"p.runs_to < {to}"
    return f"o.id IN (SELECT order_id FROM work_order_part WHERE runs_to < {to})"  # noqa: S608 - our own words


def _parameters(wanted: Wanted) -> dict[str, Any]:
    given = {
        "department": wanted.department,
        "state": wanted.state and wanted.state.value,
        "waiting": wanted.waiting and wanted.waiting.value,
        "due_before": wanted.due_before,
        "case_ids": None if wanted.case_ids is None else list(wanted.case_ids),
        **wanted.case,
    }
    place = {} if wanted.after is None else wanted.after._asdict()
    given = {name: value for name, value in given.items() if value is not None}
    return {**given, **place, "limit": wanted.limit + 1}


def _found(row: dict[str, Any]) -> Found:
    return Found(
        order=msgspec.convert(row, WorkOrder),
        papers=msgspec.convert(row, Papers),
        reporter_id=row["reporter_id"],
        returned_by=tuple(row["returned_by"]),
        is_merged=row["is_merged"],
        is_current=row["is_current"],
    )
