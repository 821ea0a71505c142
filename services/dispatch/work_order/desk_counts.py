"""Counts of work orders waiting at the caller's desks, and open in each grid and department."""

from typing import Any

import sqlalchemy as sa

from chassis.data.engine import Database
from chassis.principal import Principal
from chassis.processing.queries import answer
from chassis.refusal import Forbidden
from contracts.desks import Desk, DeskCount, DeskCounts
from contracts.dispatch.queries import (
    CountDepartmentOrders,
    CountDesks,
    CountOpenOrders,
    DepartmentOrders,
    OpenOrders,
)
from contracts.vocabulary import Role
from services.dispatch.work_order.party import Waiting

# Since something was asked, since the order ended without another, or since an unsigned one was offered.
_APPROVALS = sa.text("""
SELECT count(*), min(coalesce((request ->> 'asked_at')::timestamptz, ended_at, offered_at)), count(*) FILTER (
    WHERE id IN (SELECT order_id FROM work_order_part WHERE runs_to < (SELECT cell_now()))
) FROM work_order WHERE waits = ANY(:waits)
AND restriction ->> 'accused_role' IS DISTINCT FROM 'dispatcher'
""")
_ORDERS = sa.text("""
SELECT count(*), min(offered_at), count(*) FILTER (WHERE runs_to < (SELECT cell_now()))
FROM work_order_part WHERE department = :department AND open
""")
_OF_COMMUNITY = sa.text("""
SELECT count(*), min(offered_at), count(*) FILTER (WHERE runs_to < (SELECT cell_now()))
FROM work_order_part WHERE department = :department AND open
AND EXISTS (SELECT FROM work_order WHERE id = order_id AND community = :community)
""")
_OF_GRIDS = sa.text(
    "SELECT grid, count(*) FROM work_order WHERE state IN ('offered', 'signed', 'suspended') GROUP BY grid"
)
_OF_DEPARTMENTS = sa.text("""
SELECT p.department, count(*) FROM work_order_part p JOIN work_order o ON o.id = p.order_id
WHERE p.open AND NOT o.sandbox GROUP BY p.department
""")
_DECIDED_BY_THE_CENTRE = [Waiting.APPROVAL, Waiting.REDIRECT, Waiting.SIGNATURE]


def count_desks(database: Database, principal: Principal, _query: CountDesks) -> DeskCounts:
    """Return the number of orders waiting at each of the caller's desks."""
    statements: dict[Desk, tuple[sa.TextClause, dict[str, Any]]] = {}
    if principal.has(Role.DISPATCHER):
        statements[Desk.APPROVALS] = (_APPROVALS, {"waits": _DECIDED_BY_THE_CENTRE})
    if principal.department is not None:
        own = {"department": principal.department, "community": principal.working_community}
        statements[Desk.ORDERS] = (_ORDERS if own["community"] is None else _OF_COMMUNITY, own)
    with database.reading() as connection:
        counted = [connection.execute(*each).one() for each in statements.values()]
    return DeskCounts(
        items=tuple(
            DeskCount(desk=desk, waiting=waiting, oldest=oldest, late=late)
            for desk, (waiting, oldest, late) in zip(statements, counted, strict=True)
        )
    )


def count_open_orders(database: Database, principal: Principal, _query: CountOpenOrders) -> OpenOrders:
    """Return how many orders are open in each grid. Raises: Forbidden."""
    if not principal.has(Role.DISPATCHER, Role.INSPECTOR):
        raise Forbidden
    with database.reading() as connection:
        return OpenOrders(grids=dict(connection.execute(_OF_GRIDS).all()))


def count_department_orders(
    database: Database, principal: Principal, _query: CountDepartmentOrders
) -> DepartmentOrders:
    """Return on how many orders each department has work to do. Raises: Forbidden."""
    if not principal.has(Role.OPERATOR):
        raise Forbidden
    with database.reading() as connection:
        return DepartmentOrders(departments=dict(connection.execute(_OF_DEPARTMENTS).all()))


QUERIES = (
    answer(CountDesks, count_desks),
    answer(CountOpenOrders, count_open_orders),
    answer(CountDepartmentOrders, count_department_orders),
)
