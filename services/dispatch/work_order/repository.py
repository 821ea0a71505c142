"""The SQL with which handlers load and save work orders, their cases, results and statements."""

from datetime import date, datetime
from uuid import UUID

import msgspec

from chassis.data import bulk, direct
from chassis.data.store import Change, Store
from chassis.data.table_store import TableStore
from services.dispatch.work_order.decision import get_due_time, is_open_to
from services.dispatch.work_order.models import (
    staff_unit,
    work_order,
    work_order_case,
    work_order_part,
    work_order_result,
    work_order_statement,
    work_order_told,
)
from services.dispatch.work_order.result import Result, Statement
from services.dispatch.work_order.work_order import CaseRecord, WorkOrder

# Locking the orders is enough: their timers in `due` are only written together with them.
_DUE = (
    "WHERE id IN (SELECT order_id FROM due WHERE at < %(before)s ORDER BY at LIMIT %(limit)s) "
    "ORDER BY id FOR UPDATE SKIP LOCKED"
)
_OPEN_TO = (
    "JOIN work_order_part p ON p.order_id = id WHERE p.department = %(department)s AND p.open "
    "ORDER BY p.offered_at, p.order_id"
)
_PLANNED = "WHERE case_id = %(case_id)s AND plan IS NOT NULL"
_ASSIGNED_TO = (
    "WHERE ended_at IS NULL "
    "AND parties @> jsonb_build_array(jsonb_build_object('assignee', %(account)s::uuid)) "
    "ORDER BY id FOR UPDATE"
)
_TOLD = (
    "SELECT case_id, emitted FROM work_order_told WHERE case_id = ANY(%(keys)s) ORDER BY case_id FOR UPDATE"
)
_COUNT = "ON CONFLICT (case_id) DO UPDATE SET emitted = EXCLUDED.emitted"


class Orders(TableStore[UUID, WorkOrder], table=work_order, lock="UPDATE"):
    """The work orders of one unit of work, locked."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, WorkOrder]:
        """Read and lock orders, and then the event counts of their cases."""
        orders = super().load_many(keys)
        self._uow.store(EventCounts).prefetch(order.case_id for order in orders.values())
        return orders

    def lock_due(self, *, before: datetime, limit: int) -> list[WorkOrder]:
        """Lock and read orders that have a timer due; skip those locked elsewhere."""
        orders = self.lock_where(_DUE, {"before": before, "limit": limit})
        self._uow.store(EventCounts).prefetch(order.case_id for order in orders)
        return orders

    def lock_assigned_to(self, account: UUID) -> list[WorkOrder]:
        """Lock and read the open orders of which a part is assigned to somebody."""
        self.lock_where(_ASSIGNED_TO, {"account": account})
        # Those of this batch count too.
        held = (self._loaded | self._kept | self._staged).values()
        return [each for each in held if each and any(party.assignee == account for party in each.parties)]

    def find_plan_end(self, case_id: UUID) -> date | None:
        """Return the day on which a case's plan 列入计划 ends, or None if none of its orders has a plan."""
        orders = self.read(self.connection, _PLANNED, {"case_id": case_id})
        return max((each.plan.until for each in orders if each.plan), default=None)

    def peek(self, order_id: UUID) -> WorkOrder | None:
        """Return an order as it is stored, without locking."""
        return self.find(self.connection, [order_id]).get(order_id)

    def open_to(self, department: str) -> list[WorkOrder]:
        """Return the orders on which a department has work to do, oldest first, without locking."""
        found = self.read(self.connection, _OPEN_TO, {"department": department})
        moved = self._kept | self._staged
        orders = [moved.get(order.id, order) for order in found]
        return [order for order in orders if is_open_to(order, department)]

    def save_many(self, changes: list[Change[UUID, WorkOrder]]) -> None:
        """Write the orders, then the rows of their departments."""
        super().save_many(changes)
        made = [row for change in changes if change.old is None for row in _build_party_rows(change.new)]
        bulk.insert(self.connection, work_order_part, made)
        # Most steps change none of them.
        moved = [
            row
            for change in changes
            if change.old is not None
            for row, before in zip(_build_party_rows(change.new), _build_party_rows(change.old), strict=True)
            if row != before
        ]
        bulk.update(self.connection, work_order_part, moved, key=("order_id", "department"))


def _build_party_rows(order: WorkOrder) -> list[dict[str, object]]:
    return [
        {
            "order_id": order.id,
            "department": party.department,
            "part": party.part.value,
            "offered_at": order.offered_at,
            "open": is_open_to(order, party.department),
            "runs_to": get_due_time(order, party.department),
            "passed_to": party.passing and party.passing.community,
        }
        for party in order.parties
    ]


class EventCounts(Store[UUID, int]):
    """The number of events emitted for each case's orders; locked after the orders."""

    def load_many(self, keys: list[UUID]) -> dict[UUID, int]:
        """Read and lock the counts."""
        return dict(direct.rows(self.connection, _TOLD, {"keys": keys}))

    def save_many(self, changes: list[Change[UUID, int]]) -> None:
        """Write the counts."""
        rows = [{"case_id": change.key, "emitted": change.new} for change in changes]
        bulk.insert(self.connection, work_order_told, rows, on_conflict=_COUNT)

    def take_next(self, case_id: UUID) -> int:
        """Return the sequence number of a case's next event, starting at 1."""
        sequence = (self.get(case_id) or 0) + 1
        self.put(case_id, sequence)
        return sequence


class Results(TableStore[UUID, Result], table=work_order_result):
    """The submitted results; they never change."""


class Statements(TableStore[UUID, Statement], table=work_order_statement):
    """The submitted statements; they never change."""


class Cases(TableStore[UUID, CaseRecord], table=work_order_case, lock="UPDATE", upsert=True):
    """Dispatch's records of cases, locked."""


class StaffUnit(msgspec.Struct, frozen=True):
    """The department or community whose orders an account handles, if any."""

    account_id: UUID
    unit: str | None


class StaffUnits(TableStore[UUID, StaffUnit], table=staff_unit, upsert=True):
    """The mirror of where staff work."""

    def has_left(self, account: UUID | None, unit: str) -> bool:
        """Return whether an account is known to work elsewhere, or nowhere."""
        found = None if account is None else self.get(account)
        return found is not None and found.unit != unit
